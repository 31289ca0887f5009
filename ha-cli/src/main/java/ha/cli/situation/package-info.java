/**
 * Situations: where one comes from (the cluster as it is, a saved one, a file of definitions, or
 * Pacemaker's), what the policy engine would do in it ({@code hactl simulate}) and why ({@code
 * hactl explain}). Nothing here changes anything.
 */
@NullMarked
package ha.cli.situation;

import org.jspecify.annotations.NullMarked;
