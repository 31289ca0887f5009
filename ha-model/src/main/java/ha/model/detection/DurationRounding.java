package ha.model.detection;

import java.time.Duration;

/** Rounds durations to readable values, with coarser steps for longer ones. */
final class DurationRounding {
  private DurationRounding() {}

  static Duration up(Duration time) {
    long grain = grainMillis(time.toMillis());
    return Duration.ofMillis(Math.ceilDiv(time.toMillis(), grain) * grain);
  }

  static Duration down(Duration time) {
    long grain = grainMillis(time.toMillis());
    return Duration.ofMillis(time.toMillis() / grain * grain);
  }

  private static long grainMillis(long millis) {
    if (millis <= 2000) {
      return millis <= 1000 ? 100 : 200;
    }
    if (millis <= 10_000) {
      return millis <= 5000 ? 500 : 1000;
    }
    return 5000;
  }
}
