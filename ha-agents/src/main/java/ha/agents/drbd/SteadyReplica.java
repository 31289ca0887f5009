package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.model.MonoTime;
import java.time.Duration;

/** A replica that a monitor found in sync. Its generation cannot change without a DRBD event. */
record SteadyReplica(DrbdState state, String generation, MonoTime queried) {
  /** An administrator can change DRBD's options without an event. */
  private static final Duration MAX_AGE = Duration.ofMinutes(10);

  boolean isRecent(MonoTime now) {
    return now.before(queried.plus(MAX_AGE));
  }
}
