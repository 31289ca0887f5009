/** A simulated Redfish controller with the known quirks of real ones, for tests and the warm-up. */
@NullMarked
package ha.fencing.redfish.sim;

import org.jspecify.annotations.NullMarked;
