/**
 * {@code hactl demo}, which starts a cluster of real daemons on loopback and shows a failover.
 *
 * <p>Only the servers are simulated. Each node is a group of processes with a simulated BMC, which
 * speaks IPMI 2.0 and kills the processes on power-off.
 */
@NullMarked
package ha.demo;

import org.jspecify.annotations.NullMarked;
