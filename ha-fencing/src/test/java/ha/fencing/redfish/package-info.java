/** Tests of the Redfish client against the simulated controller. */
@NullMarked
package ha.fencing.redfish;

import org.jspecify.annotations.NullMarked;
