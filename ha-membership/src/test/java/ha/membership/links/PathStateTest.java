package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the link state that is derived from the peer's receipts. */
final class PathStateTest {
  private static final int WHOLE = 1413;
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void probesThatWentToADeadPeerSayNothingOfSizes() {
    PathState state = new PathState(WHOLE, 0);
    state.told(new LinkReport.Entry(10, WHOLE, 0), 10, 0);
    for (int second = 1; second <= 30; second++) {
      state.probe(second * SECOND);
    }
    state.told(new LinkReport.Entry(11, 200, 0), 50, 31 * SECOND);

    assertThat(state.carries()).isEqualTo(WHOLE);
  }

  @Test
  void anOutageIsNoPacketLoss() {
    PathState state = new PathState(WHOLE, 0);
    long received = 0;
    for (int second = 1; second <= 60; second++) {
      received += second < 15 || second > 45 ? 10 : 0;
      state.told(new LinkReport.Entry(received, WHOLE, 0), 10L * second, second * SECOND);
      assertThat(state.lostPercent()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "8972, 8972, 8972",
    "8972, 1472, 1472",
    "1472, 8972, 1472",
    "1252, 1252, 1413",
    "8972, 0, 1413"
  })
  void theProbeHasTheSizeOfTheSmallerInterface(int own, int peer, int probe) {
    PathState state = new PathState(1413, 0);
    state.setOwnInterface(own);
    state.told(new LinkReport.Entry(10, 100, peer), 10, 0);

    assertThat(state.probe(0)).isEqualTo(probe);
    assertThat(state.carries()).isEqualTo(1413);
  }

  @Test
  void theReportsOfVersion12HaveNoInterfaceSize() {
    byte[] old = HexFormat.of().parseHex("01" + "0000000000000005" + "00000578");
    for (byte[] body : List.of(old, Arrays.copyOf(old, 1360))) {
      assertThat(LinkReport.decode(body, 0, body.length))
          .contains(new LinkReport(List.of(new LinkReport.Entry(5, 1400, 0))));
    }
    assertThat(new LinkReport(List.of(new LinkReport.Entry(5, 1400, 8972))).encode(0))
        .startsWith(old);
  }
}
