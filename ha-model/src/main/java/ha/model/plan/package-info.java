/**
 * The scheduler's output: the placement, the actions and their order, and the reason for each
 * decision.
 */
@NullMarked
package ha.model.plan;

import org.jspecify.annotations.NullMarked;
