package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.vm.VmCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rollback to a snapshot in which the disk {@code data} was detached. */
final class KeptDiskRollbackTest {
  private static final ResourceId WEB = new ResourceId("web");
  private final VmCluster cluster =
      new VmCluster(
          TestLeader.YAML + "vms:\n  web: {disks: {root: {size: 1G}, data: {size: 1G}}}\n");

  @BeforeEach
  void attachTheDiskAgainAfterTheSnapshot() throws Refusal {
    cluster.create(WEB);
    cluster.submit(ChangeVm.of(WEB, Map.of(), List.of("disks.data")));
    cluster.finish();
    cluster.submit(new CreateSnapshot(WEB, "old"));
    cluster.runUntil(JobAction.CREATE_SNAPSHOT);
    var disks = List.of(new SnapshotDisk(0, 1 << 30), new SnapshotDisk(1, 1 << 30));
    cluster.report(
        new StepOutcome.StepDone(JobResult.of(new SnapshotCreated(cluster.leader.now, disks))));
    cluster.finish();
    cluster.submit(ChangeVm.of(WEB, Map.of("disks.data.size", "1G"), List.of()));
    cluster.finish();
  }

  @ParameterizedTest
  @CsvSource({
    "false, is detached, alice, bob",
    "false, is detached, bob, alice",
    "true, stays attached, alice, bob"
  })
  void neitherReplicaWritesTheKeptDisk(
      boolean keepSettings, String state, NodeName writer, NodeName other) throws Refusal {
    ManagedVolume volume = cluster.volume(WEB);
    cluster.submit(
        new ReportLostSnapshot(volume.name(), volume.snapshots().getFirst().spec().id(), other));

    JobAnswer answer =
        cluster.submit(new RollBackSnapshot(WEB, "old", Optional.empty(), keepSettings));
    cluster.leader.states.put(List.of(volume.name(), other), State.UNPROMOTED);
    cluster.leader.states.put(List.of(volume.name(), writer), State.PROMOTED);
    Job job = cluster.finish();

    assertThat(job.state()).isEqualTo(JobState.DONE);
    assertThat(job.plan().steps())
        .contains(new JobStep(JobAction.WRITE_SNAPSHOT, volume.name(), List.of(writer)));
    assertThat(savedDisks(job.plan().volumes().getFirst())).containsExactly(0);
    assertThat(savedDisks(cluster.volume(WEB))).containsExactly(0, 1);
    assertThat(answer.warnings())
        .containsExactly(
            "The disk 'data' was not attached then. It " + state + ", and keeps its data.");
  }

  @Test
  void theWarningNamesAnUnfinishedOverwrite() throws Refusal {
    assertWarningAfterUnfinishedOverwrite();
  }

  private void assertWarningAfterUnfinishedOverwrite() throws Refusal {
    ManagedVolume marked = cluster.volume(WEB).withHalfWritten(Optional.of("vm restore web"));
    cluster.leader.commit(List.of(cluster.leader.context().recorded(marked)));

    assertThat(cluster.submit(new RollBackSnapshot(WEB, "old", Optional.empty(), false)).warnings())
        .singleElement()
        .asString()
        .contains("'data'", "'vm restore web' may have overwritten");
  }

  @Test
  void aDetachedDiskIsRestoredOnRequestAndWithAWarning() throws Refusal {
    detach();

    JobAnswer answer =
        cluster.submit(
            new RollBackSnapshot(WEB, "old", Optional.empty(), false, Optional.of(true)));

    assertThat(savedDisks(answer.job().orElseThrow().plan().volumes().getFirst()))
        .containsExactly(0, 1);
    assertThat(answer.warnings()).containsExactly("The detached disk 'data' is overwritten too.");
  }

  @Test
  void theWarningNamesAnUnfinishedOverwriteOfADetachedDisk() throws Refusal {
    detach();
    assertWarningAfterUnfinishedOverwrite();
  }

  private void detach() throws Refusal {
    cluster.submit(ChangeVm.of(WEB, Map.of(), List.of("disks.data")));
    cluster.finish();
  }

  private static List<Integer> savedDisks(ManagedVolume volume) {
    return volume.snapshots().getFirst().disks().stream().map(SnapshotDisk::number).toList();
  }
}
