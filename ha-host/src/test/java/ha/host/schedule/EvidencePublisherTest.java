package ha.host.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ledger.ToolEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EvidencePublisherTest {
  private final VirtualTasks daemon = new VirtualTasks();
  private final List<String> values = new ArrayList<>();
  private Instant boot = Instant.ofEpochSecond(10_000);
  private final EvidencePublisher evidence =
      new EvidencePublisher(
          ToolEvidence.VM_START,
          daemon.scheduler,
          () -> boot.plusNanos(daemon.tasks.now().nanos()),
          (_, value) -> values.add(value.orElse("none")));

  @Test
  void isRenewedEveryTenMinutesAndExpiresWithoutResults() {
    for (int minute = 0; minute < 15; minute++) {
      evidence.completed();
      daemon.pass(Duration.ofMinutes(1));
    }
    assertThat(values).containsExactly("10000", "10600");
    daemon.pass(Duration.ofSeconds(61));
    evidence.completed();
    assertThat(values).containsExactly("10000", "10600", "none", "10961");
  }

  @Test
  void followsAClockThatJumps() {
    for (int step : List.of(0, 5, -305, 5000)) {
      boot = boot.plusSeconds(step);
      evidence.completed();
    }
    assertThat(values).containsExactly("10000", "9700", "14700");
  }
}
