/** Sample: one half of a package cycle. */
@NullMarked
package ha.checks.modules.samples.left;

import org.jspecify.annotations.NullMarked;
