package ha.fencing.redfish;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.redfish.https.RedfishFailure;
import ha.model.Durations;
import java.time.Duration;

/** The growing pauses between the requests of one operation. Some BMCs fail under many requests. */
final class PollBackoff {
  static final Duration MAX_PAUSE = Duration.ofMillis(250);

  private Duration pause = Duration.ofMillis(50);

  /** Waits for the next attempt. Returns false immediately if there is no time for one. */
  boolean awaitNext(Deadline deadline) throws RedfishFailure {
    if (deadline.remaining().compareTo(pause) <= 0) {
      return false;
    }
    sleep(pause);
    pause = Durations.min(pause.plus(pause.dividedBy(2)), MAX_PAUSE);
    return true;
  }

  static void sleep(Duration time) throws RedfishFailure {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RedfishFailure(Cause.CANCELLED, "interrupted");
    }
  }
}
