package ha.simulation.year;

import ha.api.job.JobMessages.StepOutcome;
import ha.backup.BackupExpiry;
import ha.backup.PruneReads;
import ha.backup.restic.ResticException;
import ha.backup.restic.ResticException.ResticFailure;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.BackupDetail.ManifestStored;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.PruneDetail;
import ha.model.job.RestoreDetail;
import ha.model.job.RestoreTestDetail;
import ha.model.job.SnapshotFindings;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The steps on the servers. Their durations follow from the sizes and the default rates. */
record ModelSteps(
    ReferenceCluster cluster, ModelRepository repository, YearOracle oracle, ModelBitmaps bitmaps) {
  private static final long MIB = 1 << 20;
  static final long LINK_RATE = 100 * MIB;

  private static final long REPOSITORY_BYTES = 7L << 40;

  /** DRBD's minimum rate, which applies while the guest uses the disk. */
  private static final long VERIFY_RATE = 20 * MIB;

  private Duration duration(Job job) {
    long bytes = job.plan().volumes().stream().mapToLong(ManagedVolume::bytes).sum();
    return Duration.ofSeconds(
        switch (job.step().orElseThrow().action()) {
          case STORE_DISK -> (long) (bitmaps.share(job) * bytes / LINK_RATE);
          case WAIT_UNTIL_SYNCED -> job.plan().replaced().isPresent() ? bytes / VERIFY_RATE : 2;
          case CHECK_BACKUP, WRITE_BACKUP, FILL_FROM_BACKUP, WRITE_SNAPSHOT -> bytes / LINK_RATE;
          case VERIFY -> bytes / VERIFY_RATE;
          case VERIFY_BACKUP -> testedBytes(job) / LINK_RATE;
          case REMOVE_DAMAGED_DATA -> REPOSITORY_BYTES / LINK_RATE;
          case READ_REPOSITORY -> REPOSITORY_BYTES / 30 / LINK_RATE;
          case PRUNE_REPOSITORY -> 1800;
          case DELETE_BACKUPS, BOOT_BACKUP -> 300;
          case JobAction _ -> 2;
        });
  }

  private long testedBytes(Job job) {
    return cluster
        .coverage()
        .volume(RestoreTestDetail.of(job).orElseThrow().subject())
        .map(ManagedVolume::bytes)
        .orElse(MIB);
  }

  /** A node has the leader's permission for the current step. Returns the step's duration. */
  Duration begin(Job job) {
    oracle.stepBegins(job);
    if (List.of(JobAction.WRITE_BACKUP, JobAction.WRITE_SNAPSHOT, JobAction.USE_NEW_SPACE).stream()
        .anyMatch(job::isAt)) {
      bitmaps.lose(job.plan().volumes().getFirst());
    }
    return duration(job);
  }

  StepOutcome finish(Job job, NodeName node) {
    try {
      return new StepOutcome.StepDone(result(job, node));
    } catch (IOException e) {
      return StepOutcome.StepFailed.of(e);
    }
  }

  private JobResult result(Job job, NodeName node) throws IOException {
    return switch (job.step().orElseThrow().action()) {
      case CREATE_SNAPSHOT -> {
        oracle.snapshotTaken(job, node);
        yield JobResult.of(
            new SnapshotFindings.SnapshotCreated(job.changed(), List.of(new SnapshotDisk(0, MIB))));
      }
      case CHOOSE_METHOD -> JobResult.of(bitmaps.choose(job));
      case ATTACH, WAIT_UNTIL_SYNCED -> {
        if (job.plan().replaced().isPresent()) {
          cluster.failedDisks.replaceAll((_, _) -> "Inconsistent");
          cluster.failedDisks.keySet().removeIf(_ -> job.isAt(JobAction.WAIT_UNTIL_SYNCED));
          cluster.reportReplicas();
          bitmaps.lose(job.plan().volumes().getFirst());
        }
        yield JobResult.NONE;
      }
      case CHECK_REPOSITORY, STORE_DISK, PRUNE_REPOSITORY -> {
        requireWritable();
        yield JobResult.NONE;
      }
      case STORE_MANIFEST -> store(job, node, SnapshotFindings.taken(job).created());
      case STORE_CLUSTER_FILES -> store(job, node, job.changed());
      case READ_REPOSITORY, REMOVE_DAMAGED_DATA, DELETE_BROKEN_BACKUPS -> check(job);
      case DELETE_BACKUPS -> delete(job);
      case VERIFY_BACKUP -> {
        requirePresent();
        requireIntact(repository.isRestorable(RestoreTestDetail.of(job).orElseThrow().backup()));
        yield JobResult.NONE;
      }
      case CHECK_BACKUP, WRITE_BACKUP, FILL_FROM_BACKUP -> {
        requirePresent();
        String backup = job.plan().detail(RestoreDetail.class).orElseThrow().backup();
        oracle.restoring(backup);
        requireIntact(repository.isRestorable(backup));
        yield JobResult.NONE;
      }
      case VERIFY -> {
        if (cluster.members.size() < 2 || !cluster.stale.isEmpty()) {
          throw new IOException("the replicas are not connected and in sync");
        }
        oracle.verified(job.plan().volumes().getFirst().name());
        yield new JobResult(Optional.of(0L), List.of(), List.of());
      }
      case JobAction _ -> JobResult.NONE;
    };
  }

  private void requirePresent() throws IOException {
    if (repository.absent) {
      throw new ResticException(ResticFailure.UNREACHABLE, "the repository is unreachable");
    }
  }

  private void requireWritable() throws IOException {
    requirePresent();
    if (repository.full) {
      throw new ResticException(ResticFailure.FULL, "the repository is full");
    }
  }

  private void requireIntact(boolean intact) throws IOException {
    if (!intact) {
      repository.damageReported = true;
      throw new ResticException(ResticFailure.DAMAGED, "the repository is damaged");
    }
  }

  private JobResult store(Job job, NodeName node, Instant at) throws IOException {
    requireWritable();
    BackupDetail backup = job.plan().detail(BackupDetail.class).orElseThrow();
    BackupFile own =
        new BackupFile("root.raw", Optional.of(0), Sha256.hex("disk-" + job.id()), MIB, "", MIB);
    Optional<ModelRepository.ModelBackup> base = bitmaps.base(job);
    BackupManifest manifest =
        new BackupManifest(
            base.isPresent() ? BackupManifest.DIFFERENTIAL_FORMAT : BackupManifest.FORMAT,
            backup.cluster(),
            backup.subject(),
            at,
            node,
            true,
            job.plan().snapshot().flatMap(SnapshotSpec::vm),
            job.plan().volumes().stream().findFirst(),
            List.of(
                base.map(full -> full.manifest().files().getFirst().withOverlay(own)).orElse(own)),
            List.of(),
            Optional.empty());
    ModelRepository.ModelBackup stored =
        repository.store("backup-" + job.id(), manifest, base, cluster.now);
    bitmaps.stored(job, stored);
    return JobResult.of(new ManifestStored(StoredBackup.of(stored.id(), manifest)));
  }

  private JobResult check(Job job) throws IOException {
    requirePresent();
    switch (job.step().orElseThrow().action()) {
      case REMOVE_DAMAGED_DATA -> repository.removeDamagedData();
      case DELETE_BROKEN_BACKUPS -> repository.forgetBrokenBackups();
      case JobAction _ -> {
        PruneDetail prune = job.plan().detail(PruneDetail.class).orElseThrow();
        requireIntact(
            !repository.hasDamageIn(
                new PruneReads(job).current(), prune.settings().checkParts().orElseThrow()));
      }
    }
    return JobResult.NONE;
  }

  private JobResult delete(Job job) throws IOException {
    requireWritable();
    PruneDetail prune = job.plan().detail(PruneDetail.class).orElseThrow();
    BackupExpiry expiry = BackupExpiry.of(prune, repository.contents(), job.changed());
    oracle.deleting(expiry.snapshots(), prune.remove().isEmpty());
    repository.forget(expiry.snapshots());
    return JobResult.of(expiry.result());
  }
}
