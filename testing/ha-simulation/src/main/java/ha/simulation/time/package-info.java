/** The virtual clock with its event queue, and repeatable random numbers. */
@NullMarked
package ha.simulation.time;

import org.jspecify.annotations.NullMarked;
