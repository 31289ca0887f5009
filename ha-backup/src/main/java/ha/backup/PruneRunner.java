package ha.backup;

import ha.backup.restic.BackupRepository;
import ha.backup.restic.RepositoryCheck;
import ha.backup.restic.Restic;
import ha.backup.restic.ResticRepositories;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.backup.BackupSettings;
import ha.model.backup.RepositoryAddress;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import ha.model.job.PruneDetail.BrokenBackupsDeleted;
import ha.model.job.RepairDetail;
import java.io.IOException;
import java.util.List;

/** Runs the steps of a job with a {@link PruneDetail} or a {@link RepairDetail} on one node. */
record PruneRunner(NodeStep run) {
  static final NodeHandlers<PruneRunner> HANDLERS =
      new NodeHandlers<>(PruneRunner::new)
          .on(JobAction.READ_REPOSITORY, PruneRunner::readPart)
          .on(JobAction.REMOVE_DAMAGED_DATA, s -> s.check().removeDamagedData())
          .reporting(JobAction.DELETE_BROKEN_BACKUPS, PruneRunner::deleteBrokenBackups)
          .reporting(JobAction.DELETE_BACKUPS, PruneRunner::deleteBackups)
          .on(JobAction.PRUNE_REPOSITORY, PruneRunner::prune);

  private PruneDetail detail() {
    return run.detail(PruneDetail.class);
  }

  private RepositoryAddress address() {
    return run.job()
        .plan()
        .detail(RepairDetail.class)
        .map(RepairDetail::repository)
        .orElseGet(() -> detail().settings().repository());
  }

  private BackupRepository repository() {
    return run.service(BackupRepository.Opener.class).open(address());
  }

  private RepositoryCheck check() {
    return new RepositoryCheck(run.service(ResticRepositories.class).open(address()));
  }

  private void readPart() throws IOException, InterruptedException {
    BackupSettings settings = detail().settings();
    repository()
        .readPart(
            new PruneReads(run.job()).current(),
            settings.checkParts().orElseThrow(),
            settings.bytesPerSecond());
  }

  private JobResult deleteBrokenBackups() throws IOException, InterruptedException {
    List<String> lost =
        check().forgetBrokenBackups().stream()
            .map(backup -> backup.shortId() + " of " + backup.subject().name())
            .toList();
    return lost.isEmpty() ? JobResult.NONE : JobResult.of(new BrokenBackupsDeleted(lost));
  }

  private JobResult deleteBackups() throws IOException, InterruptedException {
    BackupRepository restic = repository();
    // Reading a part has checked the structure too. A person may delete a backup in any state.
    if (detail().part().isEmpty() && detail().remove().isEmpty()) {
      restic.checkStructure();
    }
    BackupExpiry expiry =
        BackupExpiry.of(detail(), restic.contents(Restic.STALL_TIMEOUT), run.job().changed());
    restic.forget(expiry.snapshots());
    return JobResult.of(expiry.result());
  }

  private void prune() throws IOException, InterruptedException {
    if (!detail().automatic()
        || run.job().result().findings(BackupsDeleted.class).stream()
            .anyMatch(d -> d.snapshots() > 0)) {
      repository().prune();
    }
  }
}
