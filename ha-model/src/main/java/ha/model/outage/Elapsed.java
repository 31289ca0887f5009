package ha.model.outage;

import ha.model.Durations;
import java.time.Duration;

/** Formats the length of an outage, or of one of its phases, as human-readable text. */
public final class Elapsed {
  private Elapsed() {}

  /** Rounded down to two units: {@code 250 ms}, {@code 3.2 s}, {@code 12 s}, {@code 4 min 5 s}. */
  public static String text(Duration time) {
    if (time.toSeconds() < 10) {
      return Durations.rounded(time);
    }
    if (time.toMinutes() < 2) {
      return time.toSeconds() + " s";
    }
    if (time.toHours() < 1) {
      return time.toMinutes() + " min " + time.toSecondsPart() + " s";
    }
    return time.toDays() < 1
        ? time.toHours() + " h " + time.toMinutesPart() + " min"
        : time.toDays() + " d " + time.toHoursPart() + " h";
  }
}
