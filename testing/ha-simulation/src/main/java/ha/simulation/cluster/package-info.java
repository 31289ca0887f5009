/** Generates a random cluster and its configuration file from a seed. */
@NullMarked
package ha.simulation.cluster;

import org.jspecify.annotations.NullMarked;
