package ha.fencing.watchdog;

import ha.fencing.device.Target;
import java.time.Duration;
import java.util.Optional;

/** The watchdogs of other nodes, as recorded in the cluster state. Thread-safe. */
@FunctionalInterface
public interface RecordedWatchdogs {
  /**
   * The maximum time from the target's lease expiry to its reset; empty if no watchdog is recorded.
   * A node without running resources is not reset. An unknown incarnation selects the current one.
   */
  Optional<Duration> resetWithin(Target target);
}
