package ha.agents.executor;

import ha.model.ResourceId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whose turn it is; found without looking at the queues that have not changed. */
final class ResourceTurns {
  private final int limit;
  private boolean limitsChanges = true;
  private final Map<ResourceId, ExecutorJob> running = new TreeMap<>();

  /** Of each free queue what it would run next. */
  private final Map<ResourceId, ExecutorJob> offered = new HashMap<>();

  /** The same jobs: changes before looks, then in order of arrival. */
  private final TreeSet<ExecutorJob> inOrder =
      new TreeSet<>(
          Comparator.comparing(ExecutorJob::looks).thenComparingLong(ExecutorJob::number));

  /**
   * @param limit most that may run at once
   */
  ResourceTurns(int limit) {
    this.limit = limit;
  }

  /** Monitors stay limited. */
  void removeLimit() {
    limitsChanges = false;
  }

  /** Takes note of how a queue is now. */
  void changed(ResourceQueue queue) {
    running.remove(queue.resource);
    queue.running.ifPresent(job -> running.put(queue.resource, job));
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
   * What to run next. Looks leave a quarter of the places free, so that monitors that hang never
   * keep a stop from running.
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
