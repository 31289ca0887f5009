/**
 * Scheduler stage 1: derives the nodes, the resources, their current state and their failures from
 * the configuration and the operation histories. Later stages keep their results in their own
 * types.
 */
@NullMarked
package ha.policy.facts;

import org.jspecify.annotations.NullMarked;
