/**
 * Scheduler stage 3: creates the actions that may be needed to reach the placement. The ordering
 * stage then determines which of them are required and possible.
 */
@NullMarked
package ha.policy.actions;

import org.jspecify.annotations.NullMarked;
