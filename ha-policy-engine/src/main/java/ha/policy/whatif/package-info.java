/** What-if simulation: applies hypothetical events, such as a node failure, to a snapshot. */
@NullMarked
package ha.policy.whatif;

import org.jspecify.annotations.NullMarked;
