package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for a resource whose two disks are in different states. */
class SeveralDisksTest {
  private static final NodeName ALICE = DrbdCluster.ALICE;
  private static final NodeName BOB = DrbdCluster.BOB;
  private static final DrbdPeers PEERS =
      new DrbdPeers(
          new TreeMap<>(Map.of(ALICE, Standing.MEMBER, BOB, Standing.MEMBER)),
          Set.of(ALICE, BOB),
          ALICE,
          DrbdConf.UNKNOWN,
          false);

  /** Disk 1 is always in sync. */
  private static String events(String peerRole, String disk, String peerDisk) {
    return """
    exists resource name:r0 role:Secondary suspended:no
    exists connection name:r0 conn-name:peer connection:Connected role:%s
    exists device name:r0 volume:0 minor:100 disk:%s
    exists peer-device name:r0 conn-name:peer volume:0 replication:Established peer-disk:%s
    exists device name:r0 volume:1 minor:101 disk:UpToDate
    exists peer-device name:r0 conn-name:peer volume:1 replication:Established peer-disk:UpToDate
    exists -
    """
        .formatted(peerRole, disk, peerDisk);
  }

  private static DrbdState state(String events) {
    return ((Drbd.Found.There) Drbd.Found.in("r0", events, _ -> true)).state();
  }

  @ParameterizedTest
  @CsvSource({
    "Primary,   UpToDate,     Diskless,     [alice]",
    "Secondary, UpToDate,     Diskless,     []",
    "Secondary, UpToDate,     Inconsistent, [alice]",
    "Secondary, Inconsistent, UpToDate,     [bob]",
    "Primary,   UpToDate,     DUnknown,     []",
    "Primary,   Diskless,     UpToDate,     []"
  })
  void aMarkIsLiftedOnlyIfEveryDiskIsCurrent(
      String peerRole, String disk, String peerDisk, String current) {
    assertThat(
            new MarkingRule(state(events(peerRole, disk, peerDisk)), PEERS, Set.of(ALICE, BOB))
                .current())
        .hasToString(current);
  }

  @Test
  void aHealthyDiskDoesNotHideAFailedOne() {
    String events = events("Primary", "UpToDate", "Diskless");

    assertThat(new MarkingRule(state(events), PEERS, Set.of()).outdatedPeers(false))
        .containsOnlyKeys(BOB);
    assertThat(DrbdStatistics.parse("r0", events).orElseThrow().isInSync()).isFalse();
    assertThat(DrbdStatistics.parse("r0", events, disk -> disk == 1).orElseThrow().isInSync())
        .isTrue();
  }
}
