/**
 * Explains a decision and how to change it, using the reasons that are recorded in the plan. This
 * package makes no decisions.
 */
@NullMarked
package ha.policy.explanation;

import org.jspecify.annotations.NullMarked;
