/**
 * Scheduler stage 2: chooses the node and role of each resource from its location scores, bans and
 * colocation constraints.
 */
@NullMarked
package ha.policy.placement;

import org.jspecify.annotations.NullMarked;
