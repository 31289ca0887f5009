/** Sample: a later stage that modifies an earlier one. */
@NullMarked
package ha.checks.modules.samples.later;

import org.jspecify.annotations.NullMarked;
