package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.storage.host.ReplicaComparison.SectorRange;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicaComparisonTest {
  private static final String START =
      "[  61.2] block drbd100: Starting Online Verify from sector 0\n";
  private static final String DONE =
      "[  62.9] block drbd100: Online verify done (total 1 sec; paused 0 sec; 20444 K/sec)\n";

  private static String differs(int minor, int start) {
    return "[  61.5] block drbd"
        + minor
        + ": Out of sync: start="
        + start
        + ", size=24 (sectors)\n";
  }

  @Test
  void readsOnlyTheLatestRunOfThisDevice() {
    String log =
        START + differs(100, 8) + DONE + START + differs(1000, 16) + differs(100, 800) + DONE;
    assertThat(ReplicaComparison.lastRun(log, 100, false))
        .contains(List.of(new SectorRange(800, 824)));
  }

  @Test
  void anUnfinishedRunHasNoResult() {
    assertThat(ReplicaComparison.lastRun(START + DONE + START + differs(100, 8), 100, true))
        .isEmpty();
  }

  @Test
  void aLogThatHasLostTheStartProvesNothing() {
    assertThat(ReplicaComparison.lastRun(DONE, 100, false)).isEmpty();
    assertThat(ReplicaComparison.lastRun(DONE, 100, true)).contains(List.of());
  }

  @Test
  void countsOnlySectorsThatDifferTwice() {
    List<SectorRange> first = List.of(new SectorRange(0, 8), new SectorRange(100, 200));
    assertThat(ReplicaComparison.overlap(first, List.of(new SectorRange(8, 16)))).isZero();
    assertThat(
            ReplicaComparison.overlap(
                first, List.of(new SectorRange(96, 104), new SectorRange(192, 400))))
        .isEqualTo(12);
  }

  @Test
  void theSecondRunSkipsTheSpaceBetweenDistantDifferences() {
    SectorRange distant = new SectorRange(1L << 32, (1L << 32) + 8);
    assertThat(
            ReplicaComparison.spans(
                List.of(new SectorRange(8, 16), new SectorRange(800, 824), distant)))
        .containsExactly(new SectorRange(8, 824), distant);
  }
}
