package ha.fencing;

import ha.fencing.device.FenceDevice;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;

/** Consecutive readings of "off". BMCs have reported off for running hosts, so one is no proof. */
final class OffReadings {
  private static final int MIN_READINGS = 3;

  private MonoTime first = new MonoTime(0);
  private MonoTime last = first;
  private int count;

  /** Any reading other than off, including a failed one, restarts the count. */
  void add(boolean off, MonoTime now) {
    count = off ? count + 1 : 0;
    first = count == 1 ? now : first;
    last = now;
  }

  void clear() {
    count = 0;
  }

  /** Whether the latest reading was off. */
  boolean haveStarted() {
    return count > 0;
  }

  /** Whether off has lasted for that time, and for the settle time of each device. */
  boolean areSustained(Duration time, List<FenceDevice> devices) {
    Duration required = devices.stream().map(FenceDevice::settle).reduce(time, Durations::max);
    return count >= MIN_READINGS && last.since(first).compareTo(required) >= 0;
  }
}
