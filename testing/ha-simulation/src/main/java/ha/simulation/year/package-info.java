/** A year of jobs in an installation of real size, without heartbeats or resource agents. */
@NullMarked
package ha.simulation.year;

import org.jspecify.annotations.NullMarked;
