/** Sample: a higher-level module. */
@NullMarked
package ha.checks.modules.samples.high;

import org.jspecify.annotations.NullMarked;
