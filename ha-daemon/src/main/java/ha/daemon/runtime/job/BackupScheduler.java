package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.RunBackup;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.loop.DaemonTasks;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.policy.options.QuartzCron;
import ha.storage.job.BackupSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, requests the jobs that {@link BackupSchedule} finds due. */
final class BackupScheduler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** A refused request queries the storage of all nodes, so it is not repeated at each check. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final Function<JobRequest, ApiReply> start;
  private final Map<VolumeRequest, Postponement> postponed = new HashMap<>();

  private record Postponement(MonoTime at, String cause) {}

  /** {@code start} blocks. */
  BackupScheduler(Function<JobRequest, ApiReply> start) {
    this.start = start;
  }

  void schedule(DaemonTasks tasks) {
    tasks.repeatWhile(
        "backup-schedule",
        INTERVAL,
        Urgency.DEFERRABLE,
        state -> state.leading() && state.definitions().orElseThrow().backup().isPresent(),
        state -> check(state.definitions().orElseThrow(), state.record(), tasks.now()));
  }

  private void check(Definitions definitions, ClusterRecord record, MonoTime now) {
    List<VolumeRequest> due =
        new BackupSchedule(definitions, record, new QuartzCron()).due(Instant.now());
    postponed.keySet().retainAll(due);
    for (VolumeRequest request : due) {
      if (startsJob(request, now)) {
        break;
      }
    }
  }

  private boolean startsJob(VolumeRequest request, MonoTime now) {
    Postponement earlier = postponed.get(request);
    if (earlier != null && now.before(earlier.at().plus(RETRY))) {
      return false;
    }
    ApiReply reply = start.apply(new JobRequest(request, false, "backup schedule"));
    String name = request instanceof RunBackup run ? "backup of " + run.name() : "backup cleanup";
    if (reply.succeeded()) {
      JobAnswer answer = reply.read(JobAnswer.class);
      answer.warnings().forEach(cause -> LOG.warn("the scheduled {} failed: {}", name, cause));
      return answer.job().isPresent();
    }
    String cause = reply.read(ApiError.class).message();
    postponed.put(request, new Postponement(now, cause));
    if (earlier == null || !earlier.cause().equals(cause)) {
      LOG.warn("the scheduled {} is postponed: {}", name, cause);
    }
    return false;
  }
}
