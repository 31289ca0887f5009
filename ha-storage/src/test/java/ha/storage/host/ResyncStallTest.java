package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.MonoClock;
import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResyncStallTest {
  @ParameterizedTest
  @CsvSource({
    "Connected, SyncTarget, no, 4, false",
    "Connected, SyncTarget, no, 0, true",
    "Connected, Established, no, 0, true",
    "Connected, PausedSyncT, peer, 4, true",
    "Connected, PausedSyncT, 'peer,dependency', 0, false",
    "Connecting, Off, no, 0, false"
  })
  void givesUpOnlyIfAConnectedReplicaMakesNoProgress(
      String connection, String replication, String paused, int kibPerMinute, boolean expected) {
    MonoTime start = MonoClock.SYSTEM.now();
    ResyncStall stall = new ResyncStall(start);
    for (int minute = 0; minute <= 6; minute++) {
      String output =
"""
exists resource name:web role:Secondary suspended:no
exists connection name:web connection:%s role:Primary
exists device name:web volume:0 minor:100 disk:Inconsistent size:20440
exists peer-device name:web replication:%s resync-suspended:%s out-of-sync:%d
"""
              .formatted(connection, replication, paused, 1000 - minute * kibPerMinute);
      assertThat(
              stall.isStalled(
                  DrbdStatistics.parse("web", output), start.plus(Duration.ofMinutes(minute))))
          .isEqualTo(expected && minute == 6);
    }
  }

  @Test
  void givesUpSoonAfterTheNewDiskHasFailed() {
    var state =
        DrbdStatistics.parse(
            "web",
"""
exists resource name:web role:Secondary suspended:no
exists connection name:web connection:Connected role:Primary
exists device name:web volume:0 minor:100 disk:Diskless size:20440
exists peer-device name:web volume:0 replication:Established peer-disk:UpToDate resync-suspended:no out-of-sync:0
""");
    MonoTime start = MonoClock.SYSTEM.now();
    ResyncStall stall = new ResyncStall(start);
    assertThat(stall.isStalled(state, start.plus(Duration.ofSeconds(5)))).isFalse();
    assertThat(stall.isStalled(state, start.plus(Duration.ofSeconds(20)))).isTrue();
  }
}
