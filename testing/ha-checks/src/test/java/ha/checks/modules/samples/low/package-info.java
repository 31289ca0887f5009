/** Sample: a lower-level module that imports {@link ha.checks.modules.samples.high}. */
@NullMarked
package ha.checks.modules.samples.low;

import org.jspecify.annotations.NullMarked;
