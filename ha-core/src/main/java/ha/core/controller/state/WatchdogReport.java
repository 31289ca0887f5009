package ha.core.controller.state;

import ha.api.NodeAttributes;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Optional;

/** A member reports its watchdog as a pseudo attribute, which is recorded for its incarnation. */
public final class WatchdogReport {
  public static final String ATTRIBUTE = "#watchdog";

  /** An ordinary attribute with the timeout, which can be shorter than the time to the reset. */
  public static final String TIMEOUT = NodeAttributes.WATCHDOG_TIMEOUT;

  private WatchdogReport() {}

  /** The attribute value: the maximum time from the loss of the lease to the reset. */
  public static String write(Duration within) {
    return within.toString();
  }

  public static Optional<Duration> read(String value) {
    try {
      return Optional.of(Duration.parse(value));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
