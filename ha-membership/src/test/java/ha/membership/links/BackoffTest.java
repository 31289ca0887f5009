package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private static final long ASKED_EVERY = Duration.ofMillis(100).toNanos();

  private final Backoff backoff = new Backoff(Duration.ofSeconds(10));
  private long now;

  /** The number of allowed retransmissions if one is requested ten times a second. */
  private int repeats(Duration time, long reached) {
    int repeats = 0;
    for (long end = now + time.toNanos(); now < end; now += ASKED_EVERY) {
      repeats += backoff.allows(reached, now) ? 1 : 0;
    }
    return repeats;
  }

  @Test
  void retransmissionDelayGrows() {
    assertThat(repeats(Duration.ofSeconds(1), 7)).isEqualTo(4);
    assertThat(repeats(Duration.ofSeconds(9), 7)).isEqualTo(3);
    assertThat(repeats(Duration.ofHours(1), 7)).isBetween(350, 361);
  }

  @Test
  void progressMakesItPromptAgain() {
    repeats(Duration.ofHours(1), 7);
    assertThat(backoff.allows(8, now)).isTrue();
    assertThat(backoff.isFirst()).isTrue();
    assertThat(backoff.allows(8, now + ASKED_EVERY)).isTrue();
    assertThat(backoff.isFirst()).isFalse();
  }
}
