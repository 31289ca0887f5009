package ha.model;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.ClusterSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TurnsTest {
  private static final Duration STEP = Duration.ofMillis(50);

  /** Regardless of the request times, the gap between turns covers the BMC's latency. */
  @ParameterizedTest(name = "fence-delay {0} ms")
  @ValueSource(longs = {400, 1000, 2500, 20_000})
  void turnsOfDifferentRanksNeverOverlap(long fenceDelayMillis) {
    Duration fenceDelay = Duration.ofMillis(fenceDelayMillis);
    Turns lower = Turns.of(0, fenceDelay, Duration.ofSeconds(7));
    Turns higher = Turns.of(2, fenceDelay, Duration.ofSeconds(11));
    Duration apart = Turns.toleratedLatency(fenceDelay, Duration.ZERO).minus(STEP);
    int open = 0;
    for (Duration at = Duration.ofSeconds(11); at.toSeconds() < 120; at = at.plus(STEP)) {
      if (lower.until(at.minusSeconds(7)).isZero()) {
        open++;
        for (Duration near = apart.negated(); near.compareTo(apart) < 0; near = near.plus(STEP)) {
          assertThat(higher.until(at.plus(near).minusSeconds(11))).isPositive();
        }
      }
    }
    assertThat(open).isPositive();
  }

  @Test
  void theDefaultToleratesBmcsThatTakeTenSeconds() {
    for (String heartbeat : List.of("100ms", "1s", "4s")) {
      ClusterSettings settings =
          ClusterSettings.of(
              "a", key -> Optional.of(heartbeat).filter(_ -> key.equals("heartbeat")));
      assertThat(Turns.toleratedLatency(settings.fenceDelay(), settings.heartbeat()))
          .isGreaterThanOrEqualTo(Duration.ofSeconds(10));
    }
  }

  @Test
  void turnRecursAndLastsHalfTheFenceDelay() {
    Turns turns = Turns.of(1, Duration.ofSeconds(1), Duration.ZERO);
    assertThat(turns.until(Duration.ZERO)).isEqualTo(Duration.ofSeconds(1));
    assertThat(turns.until(Duration.ofMillis(1400))).isZero();
    assertThat(turns.until(Duration.ofMillis(1500))).isEqualTo(Duration.ofMillis(2500));
    assertThat(turns.until(Duration.ofSeconds(4))).isZero();
  }

  @Test
  void withoutADelayThereAreNoTurns() {
    assertThat(Turns.of(1, Duration.ZERO, Duration.ZERO).until(STEP)).isZero();
    assertThat(Turns.ANY_TIME.until(STEP)).isZero();
  }
}
