package ha.agents.executor;

import ha.model.MonoTime;
import ha.model.OperationKey;
import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What waits, runs and recurs of one resource. */
final class ResourceQueue {
  final ResourceId resource;
  final List<ExecutorJob> waiting = new ArrayList<>();
  final List<Recurring> recurring = new ArrayList<>();

  /** The one whose agent runs now. */
  Optional<ExecutorJob> running = Optional.empty();

  /** Whether that agent was called already; a start that cannot be told asks for leave again. */
  boolean begun;

  /** An agent that hangs past its deadline; nothing may run beside it. */
  Optional<Hanging> hanging = Optional.empty();

  /** What hangs, and since when it is known to. */
  record Hanging(String operation, MonoTime since) {
    /** A request must not wait for it for ever. */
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

  /** What is to run next: requests as they came, repeats only when there is nothing else. */
  Optional<ExecutorJob> next() {
    return waiting.stream()
        .filter(j -> !j.repeat())
        .findFirst()
        .or(() -> waiting.stream().findFirst());
  }

  Optional<Recurring> recurring(OperationKey key) {
    return recurring.stream().filter(r -> r.key().equals(key)).findFirst();
  }

  /** Ends a recurring operation and takes its waiting runs out. */
  void cancel(Recurring one) {
    one.cancel();
    recurring.remove(one);
    waiting.removeIf(j -> j.repeat() && j.isOf(one));
  }

  /** The monitor that looks most often. */
  Optional<Recurring> closestMonitor() {
    return recurring.stream()
        .filter(r -> r.key().operation().equals("monitor"))
        .min(Comparator.comparing(r -> r.key().interval()));
  }

  /** When something recurs, or a request has waited long enough behind an agent that hangs. */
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
