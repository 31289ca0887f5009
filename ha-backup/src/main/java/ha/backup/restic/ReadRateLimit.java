package ha.backup.restic;

import ha.agents.command.MonoClock;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/** Limits a data rate. After a slow phase, the burst is at most one second's worth of data. */
public final class ReadRateLimit {
  private static final Duration MAX_BURST = Duration.ofSeconds(1);

  private final Optional<Long> bytesPerSecond;
  private final MonoTime start;
  private Duration used = Duration.ZERO;

  public ReadRateLimit(Optional<Long> bytesPerSecond, MonoTime start) {
    this.bytesPerSecond = bytesPerSecond;
    this.start = start;
  }

  /** Waits until these bytes may be passed on. */
  public void await(int bytes) throws InterruptedException {
    Thread.sleep(delay(bytes, MonoClock.SYSTEM.now()));
  }

  Duration delay(int bytes, MonoTime now) {
    if (bytesPerSecond.isEmpty()) {
      return Duration.ZERO;
    }
    Duration elapsed = now.since(start);
    if (used.plus(MAX_BURST).compareTo(elapsed) < 0) {
      used = elapsed.minus(MAX_BURST);
    }
    used = used.plusNanos(bytes * 1_000_000_000L / bytesPerSecond.get());
    return used.compareTo(elapsed) > 0 ? used.minus(elapsed) : Duration.ZERO;
  }
}
