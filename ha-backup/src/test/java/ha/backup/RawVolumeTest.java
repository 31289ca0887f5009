package ha.backup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.backup.BackupChoice;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.jobs.LeaderStep;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.BackupCoverage;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The volume of a VM in the section {@code resources}. */
final class RawVolumeTest {
  private static final ResourceId DISK = new ResourceId("old-disk");
  private static final ResourceId VM = new ResourceId("old");
  private static final VolumeRequest BACK_UP =
      new VolumeRequest.RunBackup(SubjectKind.VOLUME, "old-disk", false);

  private final RestoreCluster cluster =
      new RestoreCluster(TestLeader.YAML + "backup: {repository: /mnt/nas}\n");
  private final TestLeader leader = cluster.leader;
  private final ManagedVolume volume;
  private final BackupManifest backup;

  RawVolumeTest() throws Refusal {
    cluster.submit(
        new VolumeRequest.CreateVolume(
            DISK,
            1L << 30,
            VolumeRequest.StorageTarget.DEFAULT,
            Optional.empty(),
            Optional.empty()));
    cluster.finish();
    leader.configure(
        leader
            .yaml()
            .replace(
                "resources:\n",
                "resources:\n"
                    + "  old: {agent: xen, with: {config: /etc/xen/old.cfg}, depends-on:"
                    + " old-disk}\n"));
    leader.states.put(List.of(VM, TestLeader.ALICE), ResourceStatus.State.STARTED);
    volume = leader.record.volume(DISK).orElseThrow();
    backup = cluster.manifest(Optional.empty(), volume, RestoreCluster.files(volume));
  }

  @Test
  void itIsScheduledOnlyOnTheOwnersWord() throws Refusal {
    assertThat(scheduled()).isEmpty();
    assertThat(cluster.submit(BACK_UP).job().orElseThrow().plan().detail(BackupDetail.class))
        .map(BackupDetail::subject)
        .contains(backup.subject());
    leader.cancel(false);
    cluster.finish();
    assertThat(scheduled()).isEmpty();

    leader.configure(leader.yaml().replace("/mnt/nas}", "/mnt/nas, all-volumes: true}"));

    assertThat(scheduled()).containsExactly(backup.subject());
  }

  @Test
  void aRestoreInPlaceStopsTheVm() throws Refusal {
    cluster.submit(
        new VolumeRequest.RestoreInPlace(DISK, RestoreCluster.ID, backup, volume.id(), false));
    cluster.runUntil(JobAction.STOP_USER);
    cluster.report(new StepOutcome.StepReady());
    cluster.report(new StepOutcome.StepReady());
    assertThat(leader.record.override(LeaderStep.stopOf(VM).key())).isPresent();
    assertThat(leader.job().isAt(JobAction.BEGIN_OVERWRITE)).as("it waits for the VM").isTrue();

    leader.states.remove(List.of(VM, TestLeader.ALICE));

    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.record.overrides()).isEmpty();
  }

  @Test
  void itIsRestoredAsANewVolume() throws Refusal {
    cluster.submit(RestoreCluster.asNew("copy", backup));

    assertThat(cluster.finish().plan().steps())
        .map(JobStep::action)
        .contains(JobAction.FILL_FROM_BACKUP)
        .doesNotContain(JobAction.ZERO);
    assertThat(leader.job().state()).isEqualTo(JobState.DONE);
    assertThat(leader.context().defines(new ResourceId("copy"))).isTrue();
  }

  @Test
  void theNameOfTheVmFindsItsBackup() throws Refusal {
    StoredBackup stored = StoredBackup.of(RestoreCluster.ID, backup);
    var state = new ManagedVolumeList(leader.record.volumes(), leader.record.vms());
    var choice =
        new BackupChoice(
            new BackupList("/mnt/nas", List.of(stored), false),
            state,
            leader.context().definitions(),
            leader.now);

    assertThat(choice.select("old", Optional.empty())).isEqualTo(stored);
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(leader.context().definitions(), leader.record);
  }

  private List<BackupSubject> scheduled() {
    return coverage().subjects().stream()
        .filter(subject -> subject.kind() != SubjectKind.CLUSTER && coverage().isIncluded(subject))
        .toList();
  }
}
