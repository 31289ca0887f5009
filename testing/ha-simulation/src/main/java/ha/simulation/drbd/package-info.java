/**
 * A model of one DRBD 8.4 resource on two hosts, with the settings of a managed volume. Its states
 * and rules follow the driver in Linux 6.1. It knows nothing about the cluster.
 */
@NullMarked
package ha.simulation.drbd;

import org.jspecify.annotations.NullMarked;
