/** Runs fences and device checks, and verifies that each device controls the right node. */
@NullMarked
package ha.daemon.runtime.fence;

import org.jspecify.annotations.NullMarked;
