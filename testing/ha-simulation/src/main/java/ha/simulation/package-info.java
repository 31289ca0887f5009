/**
 * Runs the product's core, scheduler and replicated log in simulated clusters. Time is virtual, and
 * each run is determined by its seed.
 *
 * <p>{@link ha.simulation.SimulateMain} is the command, and {@link ha.simulation.Simulation} is one
 * run. A run has a persistent fault with a deadline for the takeover, then random faults during
 * which only safety is checked, and finally a repair and a complete recovery.
 */
@NullMarked
package ha.simulation;

import org.jspecify.annotations.NullMarked;
