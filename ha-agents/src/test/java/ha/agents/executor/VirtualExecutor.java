package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.executor.OperationResult.Excused;
import ha.agents.executor.OperationResult.Finished;
import ha.agents.executor.OperationResult.Forcing;
import ha.agents.executor.OperationResult.Refused;
import ha.agents.executor.OperationResult.Unsolicited;
import ha.model.MonoTime;
import ha.model.definition.AgentRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;

/** Runs the executor's state machine in virtual time, and logs operation starts and results. */
final class VirtualExecutor {
  private static final Duration WORK = Duration.ofSeconds(1);

  private record Entry(MonoTime at, long sequence, Runnable what) {}

  private final ExecutorMachine machine = new ExecutorMachine(4);
  private final PriorityQueue<Entry> queue =
      new PriorityQueue<>(Comparator.comparing(Entry::at).thenComparingLong(Entry::sequence));
  private final Map<String, AgentResult> answers = new HashMap<>();
  private final Map<String, ExecutorJob> begun = new HashMap<>();
  private final List<String> diary = new ArrayList<>();
  private MonoTime now = new MonoTime(0);
  private long sequence;
  private long orders;

  /** The agent of later requests. */
  AgentRef agent = ScriptedAgent.NAME;

  /** The results that were reported. */
  final List<AgentResult> results = new ArrayList<>();

  /** Sets the result that an operation returns from now on, after one second. */
  void answer(String operation, AgentResult result) {
    answers.put(operation, result);
  }

  /** Requests permission to retry an operation whose result was unknown. */
  boolean asksAgain(String operation) {
    ExecutorJob job = Objects.requireNonNull(begun.get(operation));
    return step(new ExecutorEvent.AboutToBegin(job, true)).contains(new ExecutorEffect.Begin(job));
  }

  /** Advances virtual time. */
  void pass(Duration time) {
    MonoTime until = now.plus(time);
    while (!queue.isEmpty() && !until.before(queue.element().at())) {
      Entry next = queue.remove();
      now = next.at();
      next.what().run();
    }
    now = until;
  }

  /** Requests an operation such as {@code start a} in the first term. */
  void order(String operation) {
    order(operation, Duration.ZERO, 0);
  }

  void order(String operation, Duration interval, int timeoutsAllowed) {
    String[] words = operation.split(" ");
    PlainOrders scripted = new PlainOrders(agent, Map.of(), timeoutsAllowed, false, false);
    step(
        new ExecutorEvent.Requested(
            scripted.of(
                "order " + ++orders, 1, words[0], words[1], interval, Duration.ofSeconds(20))));
  }

  List<ExecutorEffect> step(ExecutorEvent event) {
    List<ExecutorEffect> effects = machine.step(event, now, Instant.EPOCH);
    effects.forEach(this::carryOut);
    return effects;
  }

  /** The starts and results since the last call, with their times in seconds. */
  List<String> news() {
    List<String> news = List.copyOf(diary);
    diary.clear();
    return news;
  }

  private void later(Duration delay, Runnable what) {
    queue.add(new Entry(now.plus(delay), sequence++, what));
  }

  private void note(String what) {
    diary.add("%.1f %s".formatted(now.nanos() / 1e9, what));
  }

  private static String name(OperationRequest request) {
    return request.action().operation() + " " + request.resource();
  }

  private void told(OperationResult result) {
    if (result instanceof Finished finished) {
      results.add(finished.result());
    }
    note(
        switch (result) {
          case Finished f -> name(f.request()) + ": " + f.result().getClass().getSimpleName();
          case Excused e -> name(e.request()) + ": excused";
          case Forcing f -> name(f.request()) + ": forcing";
          case OperationResult.Lingering l -> name(l.request()) + ": lingering";
          case OperationResult.Found f -> "found " + f.resource();
          case Refused r -> name(r.request()) + ": " + r.reason();
          case Unsolicited u -> "nobody ordered to hear that " + u.resource() + " has ended";
        });
  }

  private void carryOut(ExecutorEffect effect) {
    switch (effect) {
      case ExecutorEffect.Run(ExecutorJob job) -> later(Duration.ZERO, () -> begin(job));
      case ExecutorEffect.Tell(OperationResult result) -> told(result);
      case ExecutorEffect.WakeAt(MonoTime moment) ->
          later(moment.since(now), () -> step(new ExecutorEvent.Woken()));
      case ExecutorEffect.Begin ignored -> {}
      case ExecutorEffect.EndWatch ignored -> {}
    }
  }

  private void begin(ExecutorJob job) {
    if (!step(new ExecutorEvent.AboutToBegin(job, true)).contains(new ExecutorEffect.Begin(job))) {
      step(new ExecutorEvent.Released(job, Optional.empty()));
      return;
    }
    String name = name(job.request());
    note(name);
    begun.put(name, job);
    MonoTime began = now;
    later(
        WORK,
        () -> {
          AgentResult result = answers.getOrDefault(name, AgentResult.OK);
          Finished end =
              new Finished(job.request(), result, "", Instant.EPOCH, now.since(began), "");
          step(new ExecutorEvent.Ended(job, end));
          boolean hangs = result.reason().equals("hangs");
          step(
              new ExecutorEvent.Released(
                  job, hangs ? Optional.of(job.request().action().operation()) : Optional.empty()));
        });
  }
}
