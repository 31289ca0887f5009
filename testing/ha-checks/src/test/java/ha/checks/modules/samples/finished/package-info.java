/** Sample: a finished stage. */
@NullMarked
package ha.checks.modules.samples.finished;

import org.jspecify.annotations.NullMarked;
