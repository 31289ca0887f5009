package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest.TestRestore;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.loop.DaemonTasks;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.backup.StoredBackup;
import ha.policy.options.QuartzCron;
import ha.storage.job.RestoreTests;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, requests the restore test that is due. */
final class RestoreTestScheduler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final Function<JobRequest, ApiReply> start;

  /** {@code start} blocks. */
  RestoreTestScheduler(Function<JobRequest, ApiReply> start) {
    this.start = start;
  }

  void schedule(DaemonTasks tasks) {
    tasks.repeatWhile(
        "restore-tests",
        INTERVAL,
        Urgency.DEFERRABLE,
        state -> state.leading() && state.definitions().orElseThrow().backup().isPresent(),
        state ->
            new RestoreTests(state.record())
                .due(state.definitions().orElseThrow(), new QuartzCron(), Instant.now())
                .ifPresent(this::request));
  }

  private void request(StoredBackup backup) {
    TestRestore test =
        new TestRestore(backup.subject(), backup.id(), Optional.empty(), Optional.empty());
    ApiReply reply = start.apply(new JobRequest(test, false, "restore test schedule"));
    if (!reply.succeeded()) {
      LOG.warn(
          "the scheduled restore test of {} is postponed: {}",
          backup.subject().name(),
          reply.read(ApiError.class).message());
    }
  }
}
