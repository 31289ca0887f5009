/**
 * Simulated clusters: real cores, real engine, real ledger, in virtual time, from one seed.
 *
 * <p>{@link ha.simulation.SimulateMain} is the command, {@link ha.simulation.Simulation} one run: a
 * lasting outage with a deadline for the takeover, random faults during which only safety is
 * checked, and a complete recovery after the repair.
 */
@NullMarked
package ha.simulation;

import org.jspecify.annotations.NullMarked;
