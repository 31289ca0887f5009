/**
 * Scheduler stage 5: builds the plan that the rest of the system reads, with a reason for every
 * decision.
 */
@NullMarked
package ha.policy.plan;

import org.jspecify.annotations.NullMarked;
