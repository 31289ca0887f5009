package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class MetricCountersTest {
  private static final Instant BEGAN = Instant.parse("2026-01-01T00:00:00Z");

  private final MetricCounters counters = new MetricCounters(BEGAN);

  private static LedgerEntry lost(Instant at) {
    return new LedgerEntry.NodeLost(at, new NodeName("bob"), new Incarnation(1), "silence");
  }

  @Test
  void countsWhatHappensFromNowOn() {
    assertThat(counters.counts().history()).containsEntry("node-lost", 0L);

    counters.committed(lost(BEGAN.minusSeconds(1)));
    counters.committed(lost(BEGAN.plusSeconds(1)));

    assertThat(counters.counts().history())
        .containsEntry("node-lost", 1L)
        .containsEntry("fence-failed", 0L)
        .doesNotContainKey("attribute-changed");
  }

  @Test
  void measuresDecisionsThatCame() {
    MonoTime start = new MonoTime(0);
    counters.planRequested(1, start);
    counters.planRequested(2, start.plus(Duration.ofMillis(10)));

    counters.planComputed(2, start.plus(Duration.ofMillis(30)));
    counters.planComputed(1, start.plus(Duration.ofMillis(90)));

    assertThat(counters.counts().decisions()).isEqualTo(1);
    assertThat(counters.counts().deciding()).isEqualTo(Duration.ofMillis(20));
  }
}
