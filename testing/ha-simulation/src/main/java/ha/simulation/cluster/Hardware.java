package ha.simulation.cluster;

import java.time.Duration;
import java.util.Optional;

/**
 * The properties of a simulated cluster that are not in its configuration.
 *
 * @param bmcLatency the longest time that a healthy BMC takes from accepting a power-off to cutting
 *     the power
 * @param watchdog the timeout of each node's watchdog; empty if the nodes have none
 * @param migrationNetwork whether live migrations have a network of their own, which link faults do
 *     not affect
 */
public record Hardware(Duration bmcLatency, Optional<Duration> watchdog, boolean migrationNetwork) {
  /** Instant BMCs, no watchdog and one network. */
  public static final Hardware PLAIN = new Hardware(Duration.ZERO, Optional.empty(), false);
}
