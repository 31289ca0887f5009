package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.daemon.call.ApiReply;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.storage.job.VmJobs;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, requests a job for each VM that differs from its configuration. */
final class VmReconciler {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final Function<JobRequest, ApiReply> start;
  private final Executor executor;
  private final AtomicBoolean busy = new AtomicBoolean();
  private final Map<ResourceId, String> logged = new ConcurrentHashMap<>();

  // Only the event loop's thread uses these fields.
  private long checkedRevision;
  private Optional<MonoTime> nextCheck = Optional.empty();

  /** {@code start} blocks, so {@code executor} calls it. */
  VmReconciler(Function<JobRequest, ApiReply> start, Executor executor) {
    this.start = start;
    this.executor = executor;
  }

  void tick(Definitions definitions, ClusterRecord record, MonoTime now) {
    Revision revision = record.revision().orElse(null);
    if (revision == null
        || definitions.vms().isEmpty()
        || (revision.number() == checkedRevision && nextCheck.filter(now::before).isPresent())
        || busy.getAndSet(true)) {
      return;
    }
    checkedRevision = revision.number();
    nextCheck = Optional.of(now.plus(INTERVAL));
    executor.execute(() -> {
      try {
        new VmJobs(record).due(definitions).forEach(vm -> request(vm, revision));
      } catch (RuntimeException e) {
        LOG.error("Bug: cannot request the jobs for the section 'vms'", e);
      } finally {
        busy.set(false);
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
