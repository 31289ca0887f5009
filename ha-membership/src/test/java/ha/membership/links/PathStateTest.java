package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the link state that is derived from the peer's receipts. */
final class PathStateTest {
  private static final int WHOLE = 1413;
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void probesThatWentToADeadPeerSayNothingOfSizes() {
    PathState state = new PathState(WHOLE, 0);
    state.told(new LinkReport.Entry(10, WHOLE), 10, 0);
    for (int second = 1; second <= 30; second++) {
      state.probe(second * SECOND);
    }
    state.told(new LinkReport.Entry(11, 200), 50, 31 * SECOND);

    assertThat(state.carries()).isEqualTo(WHOLE);
  }
}
