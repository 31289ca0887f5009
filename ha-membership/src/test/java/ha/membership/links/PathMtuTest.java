package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the discovery of the maximum packet size, with a fake path and clock. */
class PathMtuTest {
  private static final int WHOLE = 1413;
  private static final long TICK = 200_000_000L;
  private static final int TICKS_PER_SECOND = 5;

  private final Random random = new Random(3);
  private final PathMtu size = new PathMtu(WHOLE, 0);
  private int carries = WHOLE;
  private double loss;
  private long ticks;
  private int probes;
  private int longest;

  /** Sends one probe per second, or one per tick while searching. The peer responds each tick. */
  private void run(int seconds) {
    for (int i = 0; i < TICKS_PER_SECOND * seconds; i++) {
      ticks++;
      if (ticks % 15 == 0) {
        longest = 0;
      }
      if (ticks % TICKS_PER_SECOND == 0 || size.isSearching()) {
        probes++;
        int probe = size.probe(ticks * TICK);
        if (probe <= carries && random.nextDouble() >= loss) {
          longest = Math.max(longest, probe);
        }
      }
      size.arrived(longest);
    }
  }

  @Test
  void aNarrowPathIsMeasuredToTheByte() {
    for (int path : new int[] {1252, WHOLE - 1, 1000, PathMtu.MIN_MTU, 1392}) {
      carries = path;
      run(40);
      assertThat(size.passes()).isEqualTo(path);
      assertThat(size.isMeasured()).isTrue();
    }
  }

  @Test
  void aHealthyPathCostsOneProbeEachSecond() {
    run(1000);
    assertThat(size.isWhole()).isTrue();
    assertThat(probes).isEqualTo(1000);
  }

  @Test
  void detectsARepairedPath() {
    carries = 1252;
    run(40);
    carries = WHOLE;
    run(40);
    assertThat(size.isWhole()).isTrue();
    assertThat(size.isMeasured()).isFalse();
  }

  @Test
  void lostJumboFramesAreNoticedBeforeDrbdTimesOut() {
    size.resize(8972);
    carries = 8972;
    run(10);
    carries = 1472;
    run(8);
    assertThat(size.isWhole()).isFalse();
    run(30);
    assertThat(size.passes()).isEqualTo(1472);
    assertThat(size.isMeasured()).isTrue();

    size.resize(4000);
    assertThat(size.isWhole()).isFalse();
    size.resize(1472);
    assertThat(size.isWhole()).isTrue();
  }

  @Test
  void lossAloneDoesNotMakeAPathNarrow() {
    loss = 0.3;
    run(3600);
    assertThat(size.isWhole()).isTrue();
  }

  @Test
  void aPathThatCarriesNothingAtAllIsNotCalledNarrow() {
    for (int i = 0; i < 100; i++) {
      size.probe(i * TICK);
      size.silent();
    }
    assertThat(size.isWhole()).isTrue();
  }

  @Test
  void aPathThatCarriesLessThanAnyShouldIsSearchedNoFurther() {
    carries = 100;
    run(100);
    assertThat(size.passes()).isEqualTo(PathMtu.MIN_MTU);
  }
}
