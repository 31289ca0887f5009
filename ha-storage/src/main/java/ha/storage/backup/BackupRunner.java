package ha.storage.backup;

import ha.api.backup.Backup;
import ha.model.NodeName;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSettings;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.BackupDetail.FileStored;
import ha.model.job.BackupDetail.ManifestStored;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobDetail;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import ha.model.job.SnapshotFindings;
import ha.model.system.PrivateFiles;
import ha.model.vm.VmDevice;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.restic.BackupSource;
import ha.storage.restic.Restic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Runs the steps of a job with a {@link BackupDetail} or a {@link PruneDetail} on one node. */
public record BackupRunner(BackupHost host, NodeName self, Job job, IntConsumer listener) {
  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration LIST_TIMEOUT = Duration.ofMinutes(20);

  public JobResult run() throws IOException, InterruptedException {
    JobAction action = job.step().orElseThrow().action();
    return switch (job.plan().detail().orElseThrow()) {
      case BackupDetail backup -> backUp(backup, action, open(backup.settings()));
      case PruneDetail prune -> prune(prune, action, open(prune.settings()));
      case JobDetail _ -> throw new IOException(action + " is a step for a backup");
    };
  }

  private Restic open(BackupSettings settings) {
    return host.repositories().open(settings.repository());
  }

  private JobResult backUp(BackupDetail backup, JobAction action, Restic restic)
      throws IOException, InterruptedException {
    return switch (action) {
      case STORE_DISK -> JobResult.of(new FileStored(storeDisk(backup, restic)));
      case STORE_MANIFEST -> JobResult.of(new ManifestStored(restic.commit(manifest(backup))));
      case STORE_CLUSTER_FILES -> JobResult.of(new ManifestStored(storeArchive(backup, restic)));
      case JobAction _ -> {
        restic.awaitWritable(CHECK_TIMEOUT);
        yield JobResult.NONE;
      }
    };
  }

  private BackupFile storeDisk(BackupDetail backup, Restic restic)
      throws IOException, InterruptedException {
    JobStep step = job.step().orElseThrow();
    int number = step.disk().orElse(0);
    VolumeSnapshot snapshot = SnapshotFindings.taken(job);
    SnapshotDisk disk =
        snapshot.disks().stream()
            .filter(one -> one.number() == number)
            .findFirst()
            .orElseThrow(() -> new IOException("the snapshot lacks disk " + number));
    BackupSource source =
        new BackupSource(
            fileName(snapshot.spec(), number),
            Optional.of(number),
            Path.of(snapshot.device(job.plan().volume(step), disk, self)),
            disk.bytes());
    AtomicInteger shown = new AtomicInteger(-1);
    return restic.store(
        backup.subject(),
        source,
        backup.settings().bytesPerSecond(),
        bytes -> {
          int percent = (int) (100 * bytes / disk.bytes());
          if (shown.getAndSet(percent) != percent) {
            listener.accept(percent);
          }
        });
  }

  /** The name of the disk in the configuration, or else that of the volume. */
  private static String fileName(SnapshotSpec spec, int number) {
    return spec.vm().stream()
            .flatMap(vm -> vm.stored().stream())
            .filter(disk -> disk.volumeNumber().equals(Optional.of(number)))
            .map(VmDevice::name)
            .findFirst()
            .orElse(spec.volume() + (number == 0 ? "" : "-" + number))
        + ".raw";
  }

  private BackupManifest manifest(BackupDetail backup) {
    VolumeSnapshot snapshot = SnapshotFindings.taken(job);
    return new BackupManifest(
        BackupManifest.FORMAT,
        backup.cluster(),
        backup.subject(),
        snapshot.created(),
        self,
        snapshot.consistency() == SnapshotConsistency.FROZEN,
        snapshot.spec().vm(),
        Optional.of(job.plan().volumes().getFirst()),
        job.result().findings(FileStored.class).stream().map(FileStored::file).toList(),
        List.of());
  }

  private StoredBackup storeArchive(BackupDetail backup, Restic restic)
      throws IOException, InterruptedException {
    Backup archive = host.ownFiles().collect();
    Path work = host.repositories().work();
    Path file = work.resolve("cluster-files.zip");
    PrivateFiles.makeDirectory(work);
    Files.deleteIfExists(file);
    BackupFile stored;
    try {
      archive.write(file);
      BackupSource source =
          new BackupSource(self + ".zip", Optional.empty(), file, Files.size(file));
      stored = restic.store(backup.subject(), source, Optional.empty(), _ -> {});
    } finally {
      Files.deleteIfExists(file);
    }
    StoredBackup complete =
        restic.commit(
            new BackupManifest(
                BackupManifest.FORMAT,
                backup.cluster(),
                backup.subject(),
                archive.about().at(),
                self,
                false,
                Optional.empty(),
                Optional.empty(),
                List.of(stored),
                List.of()));
    host.ownFiles().stored(archive);
    return complete;
  }

  private JobResult prune(PruneDetail prune, JobAction action, Restic restic)
      throws IOException, InterruptedException {
    if (action == JobAction.DELETE_BACKUPS) {
      BackupExpiry expiry = BackupExpiry.of(prune, restic.contents(LIST_TIMEOUT));
      restic.forget(expiry.snapshots());
      return JobResult.of(expiry.result());
    }
    if (!prune.automatic()
        || job.result().findings(BackupsDeleted.class).stream().anyMatch(d -> d.snapshots() > 0)) {
      restic.prune();
    }
    return JobResult.NONE;
  }
}
