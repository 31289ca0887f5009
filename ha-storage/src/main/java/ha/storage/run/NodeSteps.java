package ha.storage.run;

import ha.api.job.JobMessages.StepOutcome;
import ha.model.NodeName;
import ha.model.job.ImageDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.storage.backup.BackupHost;
import ha.storage.backup.BackupRunner;
import ha.storage.host.ImageStepRunner;
import ha.storage.host.StepRunner;
import ha.storage.host.StorageHost;
import ha.storage.restore.RestoreRunner;
import ha.storage.restore.RestoreTestRunner;
import ha.storage.snapshot.SnapshotRunner;
import java.io.IOException;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Runs this node's part of a job's current step. Every step can be repeated after a crash. */
public final class NodeSteps {
  private NodeSteps() {}

  /** {@code listener} gets the percentage of a long step whenever that changes. */
  public static StepOutcome run(StorageHost host, NodeName self, Job job, IntConsumer listener) {
    return run(host, Optional.empty(), self, job, listener);
  }

  /** {@code backups} must be present for a step that accesses the backup repository. */
  public static StepOutcome run(
      StorageHost host,
      Optional<BackupHost> backups,
      NodeName self,
      Job job,
      IntConsumer listener) {
    try {
      return new StepOutcome.StepDone(result(host, backups, self, job, listener));
    } catch (InterruptedException e) {
      return new StepOutcome.StepInterrupted();
    } catch (IOException e) {
      // Some file operations report an interruption as an I/O error.
      return Thread.interrupted()
          ? new StepOutcome.StepInterrupted()
          : new StepOutcome.StepFailed(String.valueOf(e.getMessage()));
    }
  }

  private static JobResult result(
      StorageHost host, Optional<BackupHost> backups, NodeName self, Job job, IntConsumer listener)
      throws IOException, InterruptedException {
    if (ImageDetail.of(job).isPresent()) {
      return new ImageStepRunner(host, self, job, listener).run();
    }
    return switch (job.step().orElseThrow().action()) {
      case FREEZE_GUEST,
          CREATE_SNAPSHOT,
          THAW_GUEST,
          CANCEL_FREEZE,
          DELETE_SNAPSHOT,
          CHECK_SNAPSHOT,
          WRITE_SNAPSHOT ->
          new SnapshotRunner(host, self, job).run(listener);
      case CHECK_REPOSITORY,
          STORE_DISK,
          STORE_MANIFEST,
          STORE_CLUSTER_FILES,
          DELETE_BACKUPS,
          PRUNE_REPOSITORY ->
          new BackupRunner(backups.orElseThrow(), self, job, listener).run();
      case FILL_FROM_BACKUP, CHECK_BACKUP, WRITE_BACKUP ->
          new RestoreRunner(host, backups.orElseThrow().repositories(), self, job).run(listener);
      case VERIFY_BACKUP, BOOT_BACKUP ->
          new RestoreTestRunner(host, backups.orElseThrow().repositories(), job).run(listener);
      case JobAction _ -> StepRunner.run(host, self, job, listener);
    };
  }
}
