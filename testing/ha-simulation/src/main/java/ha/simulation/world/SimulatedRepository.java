package ha.simulation.world;

import ha.api.job.JobMessages.StepOutcome;
import ha.model.NodeName;
import ha.model.backup.BackupFile;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.BackupDetail.FileStored;
import ha.model.job.BackupDetail.ManifestStored;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.job.StepFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tracks the backups that the steps of jobs leave in the repository. */
public final class SimulatedRepository {
  /** The disks that were read to their end, as the IDs of their restic snapshots. */
  private final Set<String> wholeDisks = new TreeSet<>();

  private final Map<String, StoredBackup> manifests = new TreeMap<>();

  /** True if the repository has the manifest, and this many complete files of the backup. */
  public boolean isComplete(StoredBackup backup, int files) {
    return backup.equals(manifests.get(backup.id()))
        && backup.snapshots().size() == files
        && wholeDisks.containsAll(backup.snapshots());
  }

  /** Empty for a step that does not access the repository. */
  Optional<StepOutcome> finish(NodeName node, Job job, SimulatedSnapshots snapshots) {
    JobStep step = job.step().orElseThrow();
    if (!(job.plan().detail().orElse(null) instanceof BackupDetail backup)) {
      return Optional.empty();
    }
    String file = job.id() + "/" + step.disk().orElse(0);
    return switch (step.action()) {
      case STORE_DISK -> {
        if (!snapshots.on(node).contains(backup.snapshot().orElseThrow().id())) {
          yield Optional.of(new StepOutcome.StepFailed("the snapshot is missing"));
        }
        wholeDisks.add(file);
        yield done(new FileStored(new BackupFile("disk.raw", step.disk(), file, 1, "", 1)));
      }
      case STORE_CLUSTER_FILES -> {
        wholeDisks.add(file);
        yield commit(job, backup, List.of(file));
      }
      case STORE_MANIFEST ->
          commit(
              job,
              backup,
              job.result().findings(FileStored.class).stream()
                  .map(stored -> stored.file().snapshot())
                  .toList());
      case JobAction _ -> Optional.empty();
    };
  }

  private Optional<StepOutcome> commit(Job job, BackupDetail backup, List<String> files) {
    return done(
        new ManifestStored(
            manifests.computeIfAbsent(
                "job-" + job.id(),
                id ->
                    new StoredBackup(
                        id,
                        backup.cluster(),
                        backup.subject(),
                        job.started(),
                        true,
                        1,
                        1,
                        files,
                        Optional.empty(),
                        Optional.empty()))));
  }

  private static Optional<StepOutcome> done(StepFinding finding) {
    return Optional.of(new StepOutcome.StepDone(JobResult.of(finding)));
  }
}
