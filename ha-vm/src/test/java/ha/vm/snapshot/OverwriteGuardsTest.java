package ha.vm.snapshot;

import static ha.jobs.TestLeader.ALICE;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.SnapshotFindings;
import ha.model.volume.VolumeSnapshot;
import ha.vm.VmCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rollback writes only to a complete volume that is unused, and promoted on the writer. */
final class OverwriteGuardsTest {
  private static final VolumeRequest ROLLBACK =
      new VolumeRequest.RollBackSnapshot(WEB, "old", Optional.empty(), false);

  private final VmCluster cluster =
      new VmCluster(TestLeader.YAML + "vms:\n  web: {disks: {root: {size: 1G}}}\n");
  private final TestLeader leader = cluster.leader;

  @BeforeEach
  void takeSnapshot() throws Refusal {
    cluster.create(WEB);
    cluster.submit(new VolumeRequest.CreateSnapshot(WEB, "old"));
    cluster.runUntil(JobAction.CREATE_SNAPSHOT);
    var disks = List.of(new VolumeSnapshot.SnapshotDisk(0, 1 << 30));
    cluster.report(
        new StepOutcome.StepDone(
            JobResult.of(new SnapshotFindings.SnapshotCreated(leader.now, disks))));
    cluster.finish();
  }

  @Test
  void theOverwriteWaitsUntilTheVmHasStopped() throws Refusal {
    cluster.submit(ROLLBACK);
    cluster.runUntil(JobAction.BEGIN_OVERWRITE);
    leader.states.put(List.of(WEB, ALICE), ResourceStatus.State.STARTED);
    assertDoesNotBegin();

    leader.states.remove(List.of(WEB, ALICE));
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
  }

  @Test
  void theJobFailsWithoutDamageIfTheWriterIsNeverPromoted() throws Refusal {
    cluster.submit(ROLLBACK);
    cluster.runUntil(JobAction.BEGIN_OVERWRITE);
    leader.states.put(List.of(cluster.volume(WEB).name(), ALICE), ResourceStatus.State.UNPROMOTED);
    assertDoesNotBegin();

    leader.now = leader.now.plus(Duration.ofHours(1));
    assertThat(cluster.finish().cause()).contains("has not promoted");
    assertThat(cluster.volume(WEB).halfWritten()).isEmpty();
  }

  @Test
  void anIncompleteVolumeIsRefused() {
    leader.commit(List.of(leader.context().recorded(cluster.volume(WEB).withComplete(false))));
    assertThatThrownBy(() -> cluster.submit(ROLLBACK)).hasMessageContaining("is incomplete");
  }

  private void assertDoesNotBegin() {
    cluster.report(new StepOutcome.StepDone(JobResult.NONE));
    assertThat(leader.job().step()).map(JobStep::action).contains(JobAction.BEGIN_OVERWRITE);
    assertThat(cluster.volume(WEB).halfWritten()).isEmpty();
  }
}
