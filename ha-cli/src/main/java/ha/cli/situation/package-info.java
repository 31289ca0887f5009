/**
 * The read-only commands {@code hactl simulate} and {@code hactl explain}, which show what the
 * scheduler would do and why. Their input is the live cluster, a saved cluster state, a
 * configuration file or a Pacemaker CIB.
 */
@NullMarked
package ha.cli.situation;

import org.jspecify.annotations.NullMarked;
