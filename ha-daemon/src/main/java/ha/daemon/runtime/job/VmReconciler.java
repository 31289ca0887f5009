package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.loop.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.ResourceId;
import ha.model.ledger.Revision;
import ha.storage.job.VmJobs;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, requests a job for each VM that differs from its configuration. */
final class VmReconciler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final Function<JobRequest, ApiReply> start;
  private final Map<ResourceId, String> logged = new HashMap<>();

  /** {@code start} blocks. */
  VmReconciler(Function<JobRequest, ApiReply> start) {
    this.start = start;
  }

  void schedule(DaemonTasks tasks) {
    PeriodicTask task =
        tasks.repeatWhile(
            "vm-jobs",
            INTERVAL,
            Urgency.DEFERRABLE,
            state -> state.leading() && !state.definitions().orElseThrow().vms().isEmpty(),
            state ->
                new VmJobs(state.record())
                    .due(state.definitions().orElseThrow())
                    .forEach(vm -> request(vm, state.record().revision().orElseThrow())));
    tasks.onChange((before, after) -> {
      if (before.revision() != after.revision()) {
        task.runSoon();
      }
    });
  }

  private void request(ResourceId vm, Revision revision) {
    ApiReply reply =
        start.apply(
            new JobRequest(
                new ApplyVm(vm, Optional.empty(), true),
                false,
                "revision " + revision.number() + " by " + revision.author()));
    if (reply.succeeded()) {
      logged.remove(vm);
      return;
    }
    String cause = reply.read(ApiError.class).message();
    if (!cause.equals(logged.put(vm, cause))) {
      LOG.warn("the job for the VM {} is postponed: {}", vm, cause);
    }
  }
}
