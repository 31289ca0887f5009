package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VmLinesTest extends CommandTest {
  @Test
  void aVmHasOneLineUnlessItsVolumeHasFailed() {
    volumeIs(State.PROMOTED);
    assertThat(run().hactl("status").out())
        .containsPattern("web +started on bob +in sync +no backup")
        .doesNotContain("web-disk", "Resources");
    assertThat(run().hactl("status", "-o", "wide").out()).contains("web-disk");

    volumeIs(State.FAILED);
    assertThat(run().hactl("status").out()).containsPattern("web-disk +failed on bob");
  }

  @Test
  void theHelpIsGroupedByTask() {
    assertThat(run().hactl("--help").out())
        .containsPattern("Run VMs:\n +vm ")
        .containsOnlyOnce("  migrate, move ")
        .containsSubsequence("Other commands:", "  help ");
  }

  private void volumeIs(State state) {
    ResourceStatus disk = Samples.primitive("web-disk", "drbd", state, Samples.BOB);
    var vm =
        new ResourceStatus.VmStatus(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(
                new ResourceStatus.VmReplication(ResourceStatus.Redundancy.IN_SYNC, "in sync")),
            List.of(disk.id()));
    var web = Samples.webOnBob(Optional.of(vm));
    ClusterStatus s = Samples.healthy();
    clusterIs(
        Samples.cluster(
            s.quorum(), s.leader(), s.nodes(), List.of(disk, web), List.of(), List.of()));
  }
}
