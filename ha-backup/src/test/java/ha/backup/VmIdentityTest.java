package ha.backup;

import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.backup.BackupChoice;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.PlannedChange;
import ha.api.job.VolumeRequest;
import ha.jobs.JobDraft;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryStatus;
import ha.model.backup.StoredBackup;
import ha.model.definition.AccessRole;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.PruneDetail;
import ha.model.json.Json;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ConsoleChange;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.VmRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Names that pass from one VM to another. */
final class VmIdentityTest {
  private static final ResourceId NEXT = new ResourceId("next");
  private static final ResourceId OLD = new ResourceId("old");
  private static final String BACKUP = "backup:\n  repository: /mnt/nas\n";

  private final RestoreCluster cluster =
      new RestoreCluster(
          TestLeader.YAML
              + """
              vms:
                web: {disks: {root: {size: 1G}, data: {size: 1G}}}
                next: {disks: {root: {size: 1G}}}
              """
              + BACKUP);
  private final TestLeader leader = cluster.leader;
  private final List<StoredBackup> backups = new ArrayList<>();

  @BeforeEach
  void createBoth() throws Refusal {
    cluster.create(WEB);
    cluster.create(NEXT);
  }

  @Test
  void aNameMeansItsVmAfterASwap() throws Refusal {
    StoredBackup ofNext = store(cluster.backUp(NEXT));
    StoredBackup ofWeb = store(cluster.backUp(WEB));
    swap();

    assertThat(choice(cluster).select("web", Optional.empty())).isEqualTo(ofNext);
    assertThat(choice(cluster).select("old", Optional.empty())).isEqualTo(ofWeb);
    assertThat(choice(cluster).select("web", Optional.of(ofWeb.shortId()))).isEqualTo(ofWeb);
    assertThat(choice(cluster).origin(ofWeb)).contains("now old");
    backups.remove(ofNext);
    assertThatThrownBy(() -> choice(cluster).select("web", Optional.empty()))
        .hasMessageContaining("has no backup yet");
  }

  @Test
  void aPracticeCopyNeedsAChoice() throws Refusal {
    StoredBackup real = store(cluster.backUp(WEB));
    RestoreCluster spare = new RestoreCluster(TestLeader.YAML + BACKUP);
    spare.leader.now = leader.now;
    assertThat(choice(spare).select("web", Optional.empty())).isEqualTo(real);
    spare.submit(RestoreCluster.asNew("web", cluster.backUp(WEB)));
    spare.finish();
    assertThat(choice(spare).select("web", Optional.empty())).isEqualTo(real);

    StoredBackup practice = store(spare.backUp(WEB));

    assertThat(choice(cluster).select("web", Optional.empty())).isEqualTo(real);
    assertThat(choice(spare).select("web", Optional.empty())).isEqualTo(practice);
    assertThatThrownBy(
            () -> choice(new RestoreCluster(TestLeader.YAML)).select("web", Optional.empty()))
        .isInstanceOfSatisfying(
            Refusal.class,
            e ->
                assertThat(e.error().fixes().toString())
                    .contains("--backup " + real.shortId(), "--backup " + practice.shortId()));
  }

  @Test
  void onlyTheBackupsOfOneFormerVmAreRemovedTogether() throws Refusal {
    StoredBackup first = store(cluster.backUp(WEB));
    StoredBackup other = store(cluster.backUp(NEXT));
    swap();
    StoredBackup renamed = store(cluster.backUp(OLD));
    store(cluster.backUp(WEB));
    BackupChoice recovered = choice(new RestoreCluster(TestLeader.YAML));

    assertThatThrownBy(() -> choice(cluster).ofFormer("old")).hasMessageContaining("still has");
    assertThatThrownBy(() -> recovered.ofFormer("web")).hasMessageContaining("several former");
    assertThat(recovered.ofFormer("old")).containsExactly(first, renamed);
    assertThat(recovered.ofFormer(first.shortId())).containsExactly(first, renamed);

    JobAnswer removal =
        cluster.submit(
            new VolumeRequest.PruneBackups(Optional.of(first.id()), false, List.of(renamed.id())));
    assertThat(removal.changes())
        .map(PlannedChange::item)
        .containsExactly(first.id(), renamed.id());
    assertThat(
            leader
                .job()
                .plan()
                .detail(PruneDetail.class)
                .orElseThrow()
                .deleted(backups, id -> id, leader.now))
        .containsExactly(first, renamed)
        .doesNotContain(other);
  }

  /** A client of version 1.1.0 drops the fields that it does not know. */
  @Test
  void aDifferentialBackupWithoutItsOverlaysIsRefused() {
    String json = Json.text(cluster.backUp(WEB)).replaceFirst("\"format\":1", "\"format\":2");

    assertThatThrownBy(() ->
            cluster.submit(RestoreCluster.asNew("copy", Json.read(json, BackupManifest.class))))
        .hasMessageContaining("does not describe all its disks");
  }

  @Test
  void theSettingsOfAVmEndWithIt() throws Refusal {
    leader.configure(
        leader.yaml()
            + "  exclude: [web, other]\n  test-skip-boot: web\n  schedules: {web: '03:00'}\n");

    run(new VolumeRequest.RemoveVm(WEB, List.of()));

    assertThat(leader.yaml()).endsWith(BACKUP + "  exclude: [other]\n");
  }

  @Test
  void thePreviewOfARemovalHasItsTokensAndTheFinalConfiguration() throws Refusal {
    var token =
        new ApiToken(
            "anna",
            AccessRole.VIEWER,
            "id",
            "hash",
            leader.now,
            leader.now.plus(Duration.ofDays(1)),
            "root",
            "",
            List.of(WEB),
            new TreeMap<>());
    leader.commit(
        List.of(
            new LedgerEntry.ConsoleChanged(
                leader.now, new ConsoleChange.AddToken(token), "root", "")));
    var remove = new VolumeRequest.RemoveVm(WEB, List.of(cluster.vm(WEB).volumeId()));

    JobAnswer preview = cluster.submit(remove, true);

    assertThat(preview.warnings()).containsExactly("The token anna can no longer control web.");
    assertThat(preview.yaml().orElseThrow()).contains("next:").doesNotContain("web");
  }

  @Test
  void aRemovalNamesTheBackupsOfAnEarlierName() throws Refusal {
    StoredBackup backup = store(cluster.backUp(WEB));
    RepositoryAddress nas = RepositoryAddress.parse("/mnt/nas").orElseThrow();
    BackupStatus status = BackupStatus.initial(backup.subject(), nas, leader.now).completed(backup);
    leader.commit(List.of(LedgerEntry.BackupChanged.to(leader.now, status)));
    swap();
    var remove = new VolumeRequest.RemoveVm(OLD, List.of(cluster.vm(OLD).volumeId()));

    assertThatThrownBy(() -> choice(cluster).ofFormer("old"))
        .hasMessageContaining("has the VM old");
    assertThat(cluster.submit(remove, true).warnings())
        .singleElement()
        .asString()
        .endsWith("hactl vm backup remove --all " + backup.shortId());
  }

  @Test
  void leftoverSettingsDoNotApplySilently() throws Refusal {
    leader.configure(
        leader.yaml() + "  exclude: [old]\n  schedules: {old: '03:00', web: '04:00'}\n");
    assertThat(cluster.submit(RestoreCluster.asNew("old", cluster.backUp(WEB)), true).warnings())
        .anyMatch(text -> text.contains("no scheduled backups"));

    rename(WEB, OLD);

    assertThat(leader.yaml()).endsWith(BACKUP + "  schedules: {old: '04:00'}\n");
  }

  @Test
  void aRemovedVmKeepsItsRecordAndItsMaintenanceMode() throws Refusal {
    VmRecord kept = cluster.vm(WEB);
    run(new VolumeRequest.RemoveVm(WEB, List.of()));
    var unmanaged = new OperatorOverride.Unmanaged(WEB, Optional.empty());
    leader.commit(List.of(new LedgerEntry.OverrideSet(leader.now, unmanaged, "root", "")));

    rename(NEXT, WEB);

    assertThat(leader.record.vmWithId(kept.volumeId()))
        .map(VmRecord::devices)
        .contains(kept.devices());
    assertThat(cluster.vm(WEB).volume()).hasToString("next-disk");
    assertThat(leader.record.override(unmanaged.key())).isEmpty();
  }

  @Test
  void aFormerNameGetsAFreeVolume() throws Refusal {
    BackupManifest backup = cluster.backUp(WEB);
    rename(WEB, OLD);

    run(RestoreCluster.asNew("web", backup));

    assertThat(cluster.vm(WEB).volume()).hasToString("web-disk2");
    assertThat(leader.context().defines(cluster.vm(WEB).volume())).isTrue();
    rename(WEB, new ResourceId("shop"));
    assertThat(leader.yaml()).contains("volume: web-disk2").doesNotContain("storage");
  }

  @Test
  void aRepairWaitsForTheBackupOfARenamedVm() throws Refusal {
    var damage =
        new RepositoryStatus.RepositoryDamage(
            new RepositoryStatus.FailedJob(leader.now, 1, ""),
            true,
            List.of(BackupSubject.of(cluster.vm(WEB))));
    leader.commit(
        List.of(
            new LedgerEntry.RepositoryChanged(
                leader.now,
                RepositoryStatus.initial(new RepositoryAddress("/mnt/nas"))
                    .withDamage(Optional.of(damage)))));

    rename(WEB, OLD);

    assertThatThrownBy(() -> cluster.submit(new VolumeRequest.PruneBackups(Optional.empty(), true)))
        .hasMessageContaining("no backup expires");
  }

  @Test
  void aRestoreTestOutlastsARename() throws Refusal {
    long test =
        cluster
            .submit(
                new VolumeRequest.TestRestore(
                    BackupSubject.of(cluster.vm(WEB)),
                    RestoreCluster.ID,
                    Optional.of(TestLeader.BOB),
                    Optional.of(false)))
            .job()
            .orElseThrow()
            .id();
    swap();

    for (int step = 0; step < 2; step++) {
      leader.report(
          leader.record.job(test).orElseThrow().stepId(),
          TestLeader.BOB,
          new StepOutcome.StepDone(JobResult.NONE));
    }

    assertThat(leader.record.backups())
        .filteredOn(status -> status.passedTest().isPresent())
        .map(status -> status.subject().name())
        .containsExactly("old");
  }

  @Test
  void aConfirmationDoesNotPassToAnotherVm() throws Refusal {
    cluster.stop(WEB);
    var remove = new VolumeRequest.RemoveVm(WEB, List.of());
    var confirmed =
        new JobSubmission(
            new JobRequest(remove, false, "", cluster.submit(remove, true).preview()),
            List.of(),
            new TreeMap<>());
    assertThat(new JobDraft(leader.context(), confirmed, "root").decide((_, _) -> "").entries())
        .isNotEmpty();

    swap();

    assertThatThrownBy(() -> new JobDraft(leader.context(), confirmed, "root").decide((_, _) -> ""))
        .hasMessageContaining("changed since the preview");
  }

  @Test
  void thePreviewNamesEachDiskAndAForeignBackup() throws Refusal {
    String id = cluster.vm(WEB).volumeId();
    JobAnswer restore =
        cluster.submit(
            new VolumeRequest.RestoreInPlace(
                WEB, RestoreCluster.ID, cluster.backUp(NEXT), id, false),
            true);

    assertThat(restore.changes())
        .map(PlannedChange::text)
        .containsExactly(
            "shut down web", "overwrite the disk 'root' of web", "detach the disk 'data' from web");
    assertThat(restore.warnings())
        .contains("The backup was made of another VM, which is now named next.");
    assertThat(cluster.submit(new VolumeRequest.RemoveVm(WEB, List.of(id)), true).changes())
        .filteredOn(change -> change.kind() == PlannedChange.PlannedChangeKind.DELETE_DISK)
        .map(PlannedChange::item)
        .containsExactly("root", "data");
  }

  private StoredBackup store(BackupManifest manifest) {
    backups.add(StoredBackup.of(Integer.toString(backups.size()).repeat(64), manifest));
    return backups.getLast();
  }

  private BackupChoice choice(RestoreCluster of) {
    return new BackupChoice(
        new BackupList("/mnt/nas", backups, false),
        new ManagedVolumeList(of.leader.record.volumes(), of.leader.record.vms()),
        of.leader.context().definitions(),
        leader.now.plus(Duration.ofDays(1)));
  }

  private void swap() throws Refusal {
    rename(WEB, OLD);
    rename(NEXT, WEB);
  }

  private void rename(ResourceId from, ResourceId to) throws Refusal {
    cluster.stop(from);
    run(new VolumeRequest.RenameVm(from, to));
  }

  private void run(VolumeRequest request) throws Refusal {
    cluster.submit(request);
    assertThat(cluster.finish().state()).isEqualTo(JobState.DONE);
  }
}
