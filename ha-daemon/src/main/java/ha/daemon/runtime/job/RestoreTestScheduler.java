package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest.TestRestore;
import ha.daemon.call.ApiReply;
import ha.model.MonoTime;
import ha.model.backup.StoredBackup;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.policy.options.QuartzCron;
import ha.storage.job.RestoreTests;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, requests the restore test that is due. Only the core thread calls it. */
final class RestoreTestScheduler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final Function<JobRequest, ApiReply> start;
  private Optional<MonoTime> nextCheck = Optional.empty();

  /** {@code start} blocks. */
  RestoreTestScheduler(Function<JobRequest, ApiReply> start) {
    this.start = start;
  }

  void tick(Definitions definitions, ClusterRecord record, MonoTime now) {
    if (definitions.backup().isEmpty() || nextCheck.filter(now::before).isPresent()) {
      return;
    }
    nextCheck = Optional.of(now.plus(INTERVAL));
    Thread.startVirtualThread(() -> {
      try {
        new RestoreTests(record)
            .due(definitions, new QuartzCron(), Instant.now())
            .ifPresent(this::request);
      } catch (RuntimeException e) {
        LOG.error("Bug: cannot request the scheduled restore test", e);
      }
    });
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
