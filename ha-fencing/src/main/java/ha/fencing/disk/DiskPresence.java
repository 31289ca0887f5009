package ha.fencing.disk;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;

/**
 * A daemon's promise to act on the messages in its slot.
 *
 * @param first the first incarnation of the daemon process
 * @param life its current incarnation
 * @param watchdog the maximum time from the last watchdog feed to the reset
 */
public record DiskPresence(
    NodeName node, Incarnation first, Incarnation life, Duration watchdog, Instant at) {
  boolean covers(Incarnation wanted) {
    return !first.newerThan(wanted) && !wanted.newerThan(life);
  }
}
