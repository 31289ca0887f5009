package ha.core.controller.state;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.Samples;
import ha.core.controller.Stage;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.ControllerMessage.Report;
import ha.model.Incarnation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cluster state has the latest watchdog report of a member's incarnation. */
final class WatchdogReportTest {
  private static final Duration COUNTDOWN = Duration.ofSeconds(10);

  private final Stage alice = new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), ""));

  private void bobSays(long version, Optional<String> value) {
    Change change = new Change.AttributeSet(version, WatchdogReport.ATTRIBUTE, value);
    alice.hear(BOB, new Report(alice.term(), new Incarnation(1), List.of(change)));
  }

  private Optional<Duration> recorded() {
    return alice.controller().record().node(BOB).resetWithin();
  }

  @Test
  void reportIsRecordedAndCanBeWithdrawn() {
    alice.lead(ALICE, BOB);
    assertThat(recorded()).isEmpty();

    bobSays(1, Optional.of(WatchdogReport.write(COUNTDOWN)));
    assertThat(recorded()).contains(COUNTDOWN);
    assertThat(
            alice
                .controller()
                .record()
                .attributes()
                .getOrDefault(BOB, Collections.emptySortedMap()))
        .isEmpty();

    bobSays(2, Optional.empty());
    assertThat(recorded()).isEmpty();
  }

  /** The watchdog was disabled while there was no leader. */
  @Test
  void reportIsClearedWhenATermStartsWithoutIt() {
    alice.lead(ALICE, BOB);
    bobSays(1, Optional.of(WatchdogReport.write(COUNTDOWN)));

    alice.lead(ALICE, BOB);

    assertThat(recorded()).isEmpty();
  }
}
