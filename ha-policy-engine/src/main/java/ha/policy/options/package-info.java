/** Evaluates option values: attribute sets, their rules, dates and durations. */
@NullMarked
package ha.policy.options;

import org.jspecify.annotations.NullMarked;
