package ha.daemon.runtime.host;

import ha.model.Durations;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Divides the time that systemd gives a stopping daemon. The VMs migrate first. Those that remain
 * are then shut down, so that systemd does not kill them.
 */
public record StopDeadline(Duration limit) {
  /** {@code reboot.target} and {@code poweroff.target} are forced after this time. */
  private static final Duration HOST_LIMIT = Duration.ofMinutes(30);

  static final Duration MAX_FOR_LOGINS = Duration.ofMinutes(2);

  /**
   * @param stopTimeout the unit's {@code TimeoutStopUSec}, such as "1h 30min" or "infinity"
   * @return empty if nothing limits the stop
   */
  static Optional<StopDeadline> of(String stopTimeout, boolean hostShutsDown) {
    List<Optional<Duration>> parts =
        Stream.of(stopTimeout.split(" ")).map(Durations::readAny).toList();
    Stream<Duration> own =
        parts.contains(Optional.empty())
            ? Stream.empty()
            : parts.stream().flatMap(Optional::stream).reduce(Duration::plus).stream();
    return Stream.concat(own, Stream.of(HOST_LIMIT).filter(_ -> hostShutsDown))
        .min(Comparator.naturalOrder())
        .map(StopDeadline::new);
  }

  /** 2 of 30 minutes, for the check and the repair of the migration logins. */
  Duration forLogins() {
    return Durations.min(MAX_FOR_LOGINS, limit.dividedBy(15));
  }

  /** 19 of 30 minutes, so that the last VM can still migrate. */
  public Duration forResync() {
    return limit.multipliedBy(19).dividedBy(30);
  }

  /** 22 of 30 minutes. */
  public Duration forMigrations() {
    return limit.multipliedBy(22).dividedBy(30);
  }

  /** 28 of 30 minutes, counted from the same moment. The volumes are stopped afterward. */
  public Duration forGuests() {
    return limit.multipliedBy(28).dividedBy(30);
  }
}
