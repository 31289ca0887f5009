/** The hypervisors of a {@link ha.storage.simulated.SimulatedHost}. */
@NullMarked
package ha.vm.simulated;

import org.jspecify.annotations.NullMarked;
