package ha.backup;

import static ha.backup.restic.TestRepository.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.RepairBackups;
import ha.api.job.VolumeRequest.RunBackup;
import ha.api.job.VolumeRequest.TestRestore;
import ha.api.job.VolumeRequest.TrackBackups;
import ha.backup.restic.RepositoryCheck;
import ha.backup.restic.TestRepository;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.json.Json;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that find and repair damage in the repository. */
@NeedsPackages
final class BackupRepairTest extends BackupJobFixture {
  private static final VolumeRequest MANUAL_PRUNE =
      new VolumeRequest.PruneBackups(Optional.empty(), false);

  BackupRepairTest(@TempDir Path root) throws IOException {
    super(root);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void damageStopsTheExpiryUntilTheRepairHasStoredTheDataAgain(boolean diskStillHasIt)
      throws Exception {
    configure("keep-last: 1, keep-daily: 0, check-days: 1, schedule: never");
    submit(new TrackBackups());
    byte[] old = Arrays.copyOf(snapshot, BYTES);
    StoredBackup good = BackupDetail.stored(run(RUN)).orElseThrow();
    List<Path> before = packs();
    snapshot = TestRepository.random(BYTES + 4097);
    StoredBackup damaged = BackupDetail.stored(run(RUN)).orElseThrow();
    flipBit(packs().stream().filter(pack -> !before.contains(pack)).toList());

    assertThat(run(PRUNE).failures())
        .singleElement()
        .matches(failure -> failure.action() == JobAction.READ_REPOSITORY);
    assertThat(problems()).containsExactly("last-backup-failed", "backup-repository-damaged");
    assertThat(submit(RUN).warnings())
        .singleElement()
        .asString()
        .contains("hactl vm backup repair");
    finish(leader.job());
    assertThat(due()).isEmpty();
    assertThatThrownBy(() -> submit(PRUNE)).hasMessageContaining("no backup expires");
    assertThat(TestRepository.restore(restic, good, 0)).isEqualTo(old);

    configure("keep-last: 9, schedule: never");
    byte[] lost = Arrays.copyOf(snapshot, BYTES);
    snapshot = diskStillHasIt ? snapshot : TestRepository.random(BYTES + 4098);
    assertThat(run(new RepairBackups()).cause()).isEmpty();
    assertThat(problems()).containsExactly("last-backup-failed", "backup-repair-running");
    assertThatThrownBy(() -> submit(PRUNE)).hasMessageContaining("no backup expires");
    while (!due().isEmpty()) {
      assertThat(run(due().getFirst()).cause()).isEmpty();
    }

    assertThat(problems()).isEmpty();
    List<StoredBackup> left = restic.contents(TIMEOUT).backups();
    assertThat(left).contains(good, status().last().orElseThrow());
    assertThat(left.contains(damaged)).isEqualTo(diskStillHasIt);
    assertThat(Json.text(leader.record.history()).contains(damaged.shortId() + " of files"))
        .isEqualTo(!diskStillHasIt);
    assertThat(TestRepository.restore(restic, status().last().orElseThrow(), 0))
        .isEqualTo(Arrays.copyOf(snapshot, BYTES));
    if (diskStillHasIt) {
      assertThat(TestRepository.restore(restic, damaged, 0)).isEqualTo(lost);
    }
    new RepositoryCheck(restic).readPart(1, 1, Optional.empty());
  }

  @Test
  void aPruneReadsThePartsOfTheDaysWithoutOne() throws Exception {
    configure("check-days: 5");
    run(RUN);
    assertThat(partsRead(PRUNE)).containsExactly("1/5");
    assertThat(partsRead(PRUNE)).isEmpty();
    leader.now = leader.now.plus(Duration.ofDays(3));
    assertThat(partsRead(MANUAL_PRUNE)).containsExactly("2/5", "3/5", "4/5");
    leader.now = leader.now.plus(Duration.ofDays(40));
    assertThat(partsRead(PRUNE)).containsExactly("5/5", "1/5", "2/5", "3/5", "4/5");
  }

  @Test
  void backupsRunBetweenTheJobsThatReadTheRepositoryAfterAPause() throws Exception {
    configure("check-days: 9, keep-last: 1, keep-daily: 0");
    submit(new TrackBackups());
    run(RUN);
    run(RUN);
    leader.now = leader.now.plus(Duration.ofDays(40));

    assertThat(partsRead(PRUNE)).containsExactly("1/9", "2/9", "3/9", "4/9", "5/9", "6/9", "7/9");
    assertThat(restic.contents(TIMEOUT).backups()).hasSize(2);
    assertThat(due()).contains(PRUNE).anyMatch(request -> isBackupOf(request, status()));

    assertThat(partsRead(PRUNE)).containsExactly("8/9", "9/9");
    assertThat(restic.contents(TIMEOUT).backups()).hasSize(1);
  }

  private static boolean isBackupOf(VolumeRequest request, BackupStatus status) {
    return request.equals(
        new VolumeRequest.RunBackup(status.subject().kind(), status.subject().name(), true));
  }

  @Test
  void aPruneContinuesAfterTheLastPartThatWasRead() throws Exception {
    configure("check-days: 5");
    run(RUN);
    leader.now = leader.now.plus(Duration.ofDays(3));
    Job job = submit(PRUNE).job().orElseThrow();
    assertThat(isQueued(job)).isFalse();
    for (int part = 1; part <= 2; part++) {
      Job reading = leader.job();
      leader.report(
          reading.stepId(),
          reading.waitingFor().getFirst(),
          new StepOutcome.StepDone(JobResult.NONE));
    }
    Path repository = node.root.resolve("repository");
    Path away = Files.move(repository, node.root.resolve("away"));
    assertThat(finish(leader.job()).state()).isEqualTo(JobState.FAILED);
    Files.move(away, repository);

    assertThat(partsRead(PRUNE)).containsExactly("3/5", "4/5");
  }

  private List<String> partsRead(VolumeRequest prune) throws Exception {
    node.arguments.clear();
    assertThat(run(prune).cause()).isEmpty();
    return node.arguments.stream()
        .filter(word -> word.startsWith("--read-data-subset="))
        .map(word -> word.substring(word.indexOf('=') + 1))
        .toList();
  }

  @Test
  void theCheckAfterARoundFindsALostFileBeforeAnythingExpires() throws Exception {
    run(RUN);
    for (Path pack : packs()) {
      Files.delete(pack);
    }
    run(new RunBackup(SubjectKind.VOLUME, "files", true));

    assertThat(run(PRUNE).state()).isEqualTo(JobState.FAILED);

    assertThat(problems()).containsExactly("last-backup-failed", "backup-repository-damaged");
    assertThat(restic.contents(TIMEOUT).backups()).hasSize(2);
  }

  @Test
  void aPruneThatHasWaitedForATestDoesNotBeginAfterItHasFoundDamage() throws Exception {
    StoredBackup backup = BackupDetail.stored(run(RUN)).orElseThrow();
    flipBit(packs());
    Job test =
        submit(new TestRestore(backup.subject(), backup.id(), Optional.empty(), Optional.empty()))
            .job()
            .orElseThrow();
    Job prune = submit(PRUNE).job().orElseThrow();

    assertThat(finish(test).cause()).contains("is damaged");

    assertThat(finish(prune).cause()).contains("no backup expires");
    assertThat(problems())
        .containsExactly("last-backup-failed", "restore-test-failed", "backup-repository-damaged");
  }

  @Test
  void aFailedPruneIsReportedUntilOneSucceeds() throws Exception {
    Path repository = node.root.resolve("repository");
    Path away = Files.move(repository, node.root.resolve("away"));
    run(PRUNE);
    assertThat(problems()).containsExactly("backup-prune-failed");

    Files.move(away, repository);
    run(PRUNE);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aRepairRepeatsACanceledBackupThatHasNoSchedule() throws Exception {
    configure("schedule: never");
    run(RUN);
    submit(RUN);
    leader.cancel(false);
    finish(leader.job());
    run(new RepairBackups());

    assertThat(due()).contains(new RunBackup(SubjectKind.VOLUME, "files", true));
    assertThatThrownBy(() -> submit(new VolumeRequest.PruneBackups(Optional.empty(), false)))
        .hasMessageContaining("no backup expires");
  }

  @Test
  void onlyAPersonEndsARepairWhoseBackupsFail() throws Exception {
    configure("schedule: never");
    run(RUN);
    run(new RepairBackups());
    var manual = new VolumeRequest.PruneBackups(Optional.empty(), false);
    assertThatThrownBy(() -> submit(manual)).hasMessageContaining("no backup expires");
    freeBytes = 0;
    submit(new RunBackup(SubjectKind.VOLUME, "files", true));

    assertThatThrownBy(() -> submit(PRUNE)).hasMessageContaining("no backup expires");
    assertThat(run(manual).cause()).isEmpty();
    assertThat(problems()).containsExactly("last-backup-failed");
  }

  private List<Path> packs() throws IOException {
    try (Stream<Path> files = Files.walk(node.root.resolve("repository/data"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  /** Damages the largest file, which has the disk's data. */
  private static void flipBit(List<Path> packs) throws IOException {
    Path pack =
        packs.stream().max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
    byte[] content = Files.readAllBytes(pack);
    content[content.length / 2] ^= 1;
    Files.delete(pack);
    Files.write(pack, content);
  }
}
