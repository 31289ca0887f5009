/** Sample: the other half of the package cycle. */
@NullMarked
package ha.checks.modules.samples.right;

import org.jspecify.annotations.NullMarked;
