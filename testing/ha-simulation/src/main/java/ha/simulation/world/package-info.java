/**
 * The simulated environment: servers with their power, disks and running resources, the network,
 * and the fence devices.
 *
 * <p>Each simulated daemon runs a real {@link ha.core.NodeCore}, the real scheduler, and the real
 * log storage on a {@link ha.membership.ledger.MemoryDisk}. The true state of power and resources
 * is kept separate from the state that agents and devices report. A {@link
 * ha.simulation.world.WorldObserver} sees the true state.
 */
@NullMarked
package ha.simulation.world;

import org.jspecify.annotations.NullMarked;
