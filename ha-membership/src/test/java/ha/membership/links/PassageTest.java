package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What is concluded of a link from the peer's receipts. */
final class PassageTest {
  private static final int WHOLE = 1413;
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void probesThatWentToADeadPeerSayNothingOfSizes() {
    Passage passage = new Passage(WHOLE, 0);
    passage.told(new Receipt.Entry(10, WHOLE), 10, 0);
    for (int second = 1; second <= 30; second++) {
      passage.probe(second * SECOND);
    }
    passage.told(new Receipt.Entry(11, 200), 50, 31 * SECOND);

    assertThat(passage.carries()).isEqualTo(WHOLE);
  }
}
