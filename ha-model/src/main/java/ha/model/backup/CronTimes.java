package ha.model.backup;

import java.time.Instant;
import java.util.Optional;

/** Evaluates Quartz expressions. Implemented in the module that has the scheduler library. */
@FunctionalInterface
public interface CronTimes {
  /** The first time after {@code after} at which the expression fires; empty if there is none. */
  Optional<Instant> next(String cron, String zone, Instant after);
}
