/** Tests of the simulator, and tests that use it. */
@NullMarked
package ha.simulation;

import org.jspecify.annotations.NullMarked;
