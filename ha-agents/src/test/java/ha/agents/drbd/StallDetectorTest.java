package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.MonoClock;
import ha.agents.drbd.StallDetector.Stall;
import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A volume with a cluster file system, whose counters advance in every sample. */
final class StallDetectorTest {
  private final StallDetector detector = new StallDetector();
  private MonoTime now = MonoClock.SYSTEM.now();
  private long written;

  private Optional<Stall> sample(String suspended, int user, int disk) {
    now = now.plus(Duration.ofSeconds(10));
    written++;
    String output =
        """
        exists resource name:r0 role:Primary suspended:%s write-ordering:flush
        exists device name:r0 volume:0 minor:0 disk:UpToDate written:%d upper-pending:%d lower-pending:%d
        """
            .formatted(suspended, written, user, disk);
    detector.sample(DrbdStatistics.parse("r0", output).orElseThrow(), now);
    return detector.stall();
  }

  @Test
  void aFlushThatWasLostInASuspensionIsReportedWhileOtherVmsWrite() {
    assertThat(sample("fencing", 3, 0)).isEmpty();
    assertThat(sample("no", 1, 0)).isEmpty();
    assertThat(sample("no", 1, 0)).isEmpty();
    assertThat(sample("no", 1, 0)).contains(Stall.LOST_REQUEST);
    assertThat(sample("no", 5, 4)).contains(Stall.LOST_REQUEST);
    assertThat(sample("no", 0, 0)).isEmpty();
  }

  @Test
  void aVolumeThatWasIdleAfterItsSuspensionHasLostNothing() {
    sample("fencing", 3, 0);
    sample("no", 0, 0);
    for (int i = 0; i < 5; i++) {
      assertThat(sample("no", 1, 0)).isEmpty();
    }
  }

  @Test
  void aVolumeThatStaysBusyAfterItsSuspensionIsNotReported() {
    sample("fencing", 3, 0);
    for (int i = 0; i < 6; i++) {
      assertThat(sample("no", 4, i % 2 * 4)).isEmpty();
    }
  }
}
