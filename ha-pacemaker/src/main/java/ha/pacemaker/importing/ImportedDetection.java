package ha.pacemaker.importing;

import ha.model.Durations;
import ha.model.definition.ClusterSettings;
import ha.model.definition.SourcePosition;
import java.time.Duration;
import java.util.Optional;

/** Imports the failure detection timeout of another cluster manager. */
final class ImportedDetection {
  private ImportedDetection() {}

  /**
   * The value for {@code detection}, if the imported timeout exceeds our default.
   *
   * @param said the setting as written
   * @param silence the timeout; empty if the value is not a duration
   */
  static Optional<String> of(
      Notes notes, SourcePosition at, String said, Optional<Duration> silence) {
    String usual = Durations.text(ClusterSettings.named("").detection());
    Optional<String> longer =
        silence
            .filter(s -> s.compareTo(ClusterSettings.named("").detection()) > 0)
            .map(Durations::text);
    longer.ifPresentOrElse(
        text ->
            notes.changed(
                at,
                said + " is detection: " + text + " now",
                "every failover waits for this failure detection timeout; "
                    + usual
                    + " is the default in ha"),
        () -> notes.leftOut(at, said + ": detection is " + usual));
    return longer;
  }
}
