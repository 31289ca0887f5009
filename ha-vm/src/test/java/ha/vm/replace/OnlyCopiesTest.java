package ha.vm.replace;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Replica;
import ha.api.ReplicaSet;
import ha.storage.host.TestVolumes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bob is off and is to be replaced, so only alice's replica has a report. */
final class OnlyCopiesTest {
  private static Optional<String> obstacle(String replicaOfAlice) {
    Replica alice =
        Replica.read(
            ALICE, "role=Secondary peer=peer,Connecting,Unknown,DUnknown " + replicaOfAlice);
    return new OnlyCopies(BOB, List.of(TestVolumes.WEB), List.of())
        .currentData(Map.of("web", new ReplicaSet(List.of(alice))));
  }

  @Test
  void aCurrentReplicaAllowsTheReplacement() {
    assertThat(obstacle("disk=UpToDate")).isEmpty();
  }

  /** With the cluster's mark, DRBD itself still reports the replica as up to date. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "disk=UpToDate marked=yes",
        "disk=Outdated",
        "disk=Consistent",
        "disk=Inconsistent",
        "disk=Diskless",
        "disk=0:UpToDate,1:Outdated"
      })
  void aReplicaThatMayLackWritesKeepsTheOldServer(String replicaOfAlice) {
    assertThat(obstacle(replicaOfAlice))
        .get()
        .asString()
        .startsWith("bob may have the only current data of web");
  }
}
