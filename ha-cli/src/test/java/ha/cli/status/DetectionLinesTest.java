package ha.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.DetectionStatus;
import ha.cli.text.Line;
import ha.model.NodeName;
import ha.model.detection.Detection.Proposal;
import ha.model.detection.Silence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class DetectionLinesTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LONGER = Duration.ofMillis(3500);
  private static final Silence PAUSE =
      new Silence(Instant.EPOCH, new NodeName("bob"), Duration.ofMillis(2200), Silence.Kind.PAUSED);

  private static List<String> lines(
      Duration inForce, Optional<Silence> cause, Optional<Proposal> proposal) {
    DetectionStatus status =
        new DetectionStatus(
            inForce, SECOND, SECOND, inForce, "as the definitions say", cause, proposal, List.of());
    return DetectionLines.of(status, Instant.EPOCH.plus(Duration.ofHours(3)), false).stream()
        .map(line -> line.spans().stream().map(Line.Span::text).collect(Collectors.joining()))
        .toList();
  }

  @Test
  void adaptiveTimeoutNamesTheHeartbeatGapThatRaisedIt() {
    assertThat(lines(LONGER, Optional.of(PAUSE), Optional.empty()))
        .containsExactly(
            "failure detection timeout 3500ms (1s to 3500ms): bob was paused and sent no heartbeat"
                + " for 2.2 s, 3 h ago");
  }

  @Test
  void fixedTimeoutIsShownOnlyWithASuggestion() {
    assertThat(lines(SECOND, Optional.empty(), Optional.empty())).isEmpty();
    Proposal proposal = new Proposal(LONGER, "detection: 3500ms", PAUSE);
    assertThat(lines(SECOND, Optional.empty(), Optional.of(proposal)))
        .containsExactly(
            "failure detection timeout 1s: as the definitions say",
            "bob was paused and sent no heartbeat for 2.2 s, 3 h ago; to tolerate this, set"
                + " 'detection: 3500ms' in the cluster section (a failover may then start only"
                + " after 3500ms)");
  }
}
