/** The parts of reading BMC sensors that IPMI and Redfish share. */
@NullMarked
package ha.fencing.sensors;

import org.jspecify.annotations.NullMarked;
