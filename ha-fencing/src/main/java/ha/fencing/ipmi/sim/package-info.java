/**
 * A simulated BMC for tests and the demo: an IPMI 2.0 server over UDP, with faults that can be
 * injected at run time. The entry point is {@link ha.fencing.ipmi.sim.SimulatedBmc}.
 */
@NullMarked
package ha.fencing.ipmi.sim;

import org.jspecify.annotations.NullMarked;
