package ha.agents.executor;

import ha.model.ResourceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Selects the next job across all resources, without scanning unchanged queues. */
final class JobSelector {
  private final int limit;
  private boolean limitsChanges = true;
  private final Map<ResourceId, ExecutorJob> running = new TreeMap<>();

  /** The next job of each idle queue. */
  private final Map<ResourceId, ExecutorJob> offered = new HashMap<>();

  /** The offered jobs in order of arrival, with read-only jobs last. */
  private final TreeSet<ExecutorJob> inOrder =
      new TreeSet<>(
          Comparator.comparing(ExecutorJob::looks).thenComparingLong(ExecutorJob::number));

  /**
   * @param limit the maximum number of concurrent jobs
   */
  JobSelector(int limit) {
    this.limit = limit;
  }

  /** Monitors stay limited. */
  void removeLimit() {
    limitsChanges = false;
  }

  /** Must be called after a queue has changed. */
  void changed(ResourceQueue queue) {
    running.remove(queue.resource);
    queue.running.filter(_ -> !queue.lingers).ifPresent(job -> running.put(queue.resource, job));
    Optional.ofNullable(offered.remove(queue.resource)).ifPresent(inOrder::remove);
    queue
        .next()
        .filter(_ -> queue.free())
        .ifPresent(job -> {
          offered.put(queue.resource, job);
          inOrder.add(job);
        });
  }

  /**
   * The next job to run. Read-only jobs leave a quarter of the slots free, so that hanging monitors
   * never block a stop.
   */
  Optional<ExecutorJob> next() {
    if (inOrder.isEmpty() || (limitsChanges && running.size() >= limit)) {
      return Optional.empty();
    }
    long looking = running.values().stream().filter(ExecutorJob::looks).count();
    int lookLimit = limit - Math.max(1, limit / 4);
    return Optional.of(inOrder.first()).filter(job -> !job.looks() || looking < lookLimit);
  }
}
