package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.ResultText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages and log lines stay short even with thousands of resources. */
final class MessageSizeTest {
  private final Stage alice = new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), ""));

  private List<ControllerMessage.Report> reports(List<ControllerEffect> effects) {
    return Stage.messages(ControllerMessage.Report.class, effects);
  }

  private List<ControllerMessage.Report> changes(int number) {
    return reports(alice.step(new CoreEvent.AttributeSet("a" + number, Optional.of("" + number))));
  }

  /** Otherwise, a slow leader would get ever larger reports and become even slower. */
  @Test
  void unacknowledgedChangesAreNotResentWithEachChange() {
    alice.follow(BOB);
    changes(1);
    assertThat(changes(2)).singleElement().extracting(r -> r.changes().size()).isEqualTo(2);
    IntStream.range(3, 1000).forEach(this::changes);
    assertThat(changes(1000)).singleElement().extracting(r -> r.changes().size()).isEqualTo(1);

    assertThat(reports(alice.pass(Duration.ofSeconds(1))))
        .singleElement()
        .satisfies(report -> {
          assertThat(report.changes()).hasSize(500);
          assertThat(report.changes().getFirst().version()).isEqualTo(1);
        });
  }

  @Test
  void reportIsNotResentWhileTheLeaderMakesProgress() {
    alice.follow(BOB);
    IntStream.range(1, 100).forEach(this::changes);

    for (int version = 1; version < 10; version++) {
      alice.hear(BOB, new ControllerMessage.ReportReceived(alice.term(), version));
      assertThat(reports(alice.pass(Duration.ofMillis(300)))).isEmpty();
    }
  }

  @Test
  void longListIsTruncatedAfterTwentyItems() {
    List<String> names = IntStream.range(0, 1000).mapToObj(i -> "d" + i).toList();
    assertThat(ResultText.few(names, ", ")).endsWith("d18, d19 and 980 more");
    assertThat(ResultText.few(List.of("d0", "d1"), ", ")).isEqualTo("d0, d1");
  }
}
