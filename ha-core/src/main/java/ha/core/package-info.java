/**
 * Combines the membership protocol, the controller and the API handler into one deterministic state
 * machine per node. It uses no threads, clocks or I/O.
 *
 * <p>The daemon's main loop and the simulator both call {@link ha.core.NodeCore#step}. It delivers
 * each component's effects to the other components as events, and returns only the effects that
 * need I/O.
 */
@NullMarked
package ha.core;

import org.jspecify.annotations.NullMarked;
