package ha.backup;

import ha.backup.restic.ResticRepositories;
import ha.backup.restic.StaleLocks;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.NodeName;
import ha.model.backup.BackupSettings;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * After a start, removes the repository locks that this node left when it lost power. The other
 * node's restores and backups would otherwise wait for them to expire.
 */
public final class LockCleanup {
  private static final Logger LOG = LoggerFactory.getLogger(LockCleanup.class);
  private static final Duration RETRY = Duration.ofMinutes(5);

  private final ResticRepositories repositories;
  private volatile boolean done;

  public LockCleanup(ResticRepositories repositories) {
    this.repositories = repositories;
  }

  public void schedule(NodeName self, DaemonTasks tasks) {
    var _ =
        tasks.repeatWhile(
            "repository-locks",
            RETRY,
            Urgency.DEFERRABLE,
            state ->
                !done
                    && state.mayAct()
                    && state.definitions().orElseThrow().backup().isPresent()
                    && !state.inMaintenance(self),
            this::run);
  }

  private void run(CoreSnapshot state) throws InterruptedException {
    BackupSettings settings = state.definitions().orElseThrow().backup().orElseThrow();
    try {
      done = new StaleLocks(repositories.open(settings.repository())).remove();
    } catch (IOException e) {
      // The next backup reports an unusable repository.
      LOG.debug("cannot check the locks of the backup repository: {}", e.getMessage());
    }
  }
}
