package ha.agents.executor;

import ha.model.MonoTime;
import ha.model.OperationKey;
import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The queued, running and recurring operations of one resource. */
final class ResourceQueue {
  final ResourceId resource;
  final List<ExecutorJob> waiting = new ArrayList<>();
  final List<RecurringOperation> recurring = new ArrayList<>();

  Optional<ExecutorJob> running = Optional.empty();

  /** True once the running job's agent was called. A retried start asks for permission again. */
  boolean begun;

  /** The running job waits for a guest without a time limit, and so must not occupy a slot. */
  boolean lingers;

  /** An agent that hangs past its deadline. No other job may run until it returns. */
  Optional<Hanging> hanging = Optional.empty();

  /** The hanging operation, and the time at which the hang was detected. */
  record Hanging(String operation, MonoTime since) {
    /** The time at which a job that waits behind this operation times out. */
    MonoTime end(ExecutorJob job) {
      return since.max(job.requested()).plus(job.request().action().timeout());
    }
  }

  ResourceQueue(ResourceId resource) {
    this.resource = resource;
  }

  boolean free() {
    return running.isEmpty() && hanging.isEmpty();
  }

  /** The next job. Requests run in order of arrival, and take priority over repeats. */
  Optional<ExecutorJob> next() {
    return waiting.stream()
        .filter(j -> !j.repeat())
        .findFirst()
        .or(() -> waiting.stream().findFirst());
  }

  Optional<RecurringOperation> recurring(OperationKey key) {
    return recurring.stream().filter(r -> r.key().equals(key)).findFirst();
  }

  /** Cancels a recurring operation, and removes its queued repeats. */
  void cancel(RecurringOperation one) {
    one.cancel();
    recurring.remove(one);
    waiting.removeIf(j -> j.repeat() && j.isOf(one));
  }

  /** The monitor with the shortest interval. */
  Optional<RecurringOperation> closestMonitor() {
    return recurring.stream()
        .filter(r -> r.key().operation().equals("monitor"))
        .min(Comparator.comparing(r -> r.key().interval()));
  }

  /** The next time at which a repeat is due, or a request times out behind a hanging agent. */
  Optional<MonoTime> nextMomentAfter(MonoTime now) {
    List<MonoTime> moments = new ArrayList<>();
    recurring.forEach(r -> r.next().ifPresent(moments::add));
    hanging.ifPresent(h -> waiting.forEach(job -> moments.add(h.end(job))));
    return moments.stream().filter(now::before).min(MonoTime::compareTo);
  }

  boolean unused() {
    return free() && waiting.isEmpty() && recurring.isEmpty();
  }
}
