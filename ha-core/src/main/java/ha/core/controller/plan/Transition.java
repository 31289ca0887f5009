package ha.core.controller.plan;

import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** The execution state of each action in a plan. */
public final class Transition {
  public enum Progress {
    WAITING,
    RUNNING,
    DONE,
    FAILED
  }

  private final PreparedPlan prepared;
  private final Progress[] progress;
  private final int[] openPredecessors;
  private final BitSet ready = new BitSet();
  private final BitSet readyWhenAsked = new BitSet();
  private int running;
  private int done;

  public Transition(PreparedPlan prepared) {
    this.prepared = prepared;
    openPredecessors = prepared.predecessors();
    progress = new Progress[openPredecessors.length];
    Arrays.fill(progress, Progress.WAITING);
    for (int i = 0; i < progress.length; i++) {
      ready.set(i, openPredecessors[i] == 0);
    }
  }

  public PreparedPlan prepared() {
    return prepared;
  }

  public Plan plan() {
    return prepared.plan();
  }

  public PlannedAction action(int index) {
    return plan().actions().get(index);
  }

  public Progress progress(int index) {
    return progress[index];
  }

  /**
   * A snapshot of the actions whose predecessors are done. It is valid until the next call, because
   * the set is reused to avoid a large allocation per event.
   */
  public BitSet ready() {
    readyWhenAsked.clear();
    readyWhenAsked.or(ready);
    return readyWhenAsked;
  }

  /** Finds a running operation of this plan. {@code same} distinguishes notifications. */
  public OptionalInt running(
      NodeName node, OperationKey key, Predicate<PlannedAction.Operation> same) {
    for (int i : prepared.operationsOn(key.resource())) {
      if (progress[i] == Progress.RUNNING
          && action(i) instanceof PlannedAction.Operation o
          && o.node().equals(node)
          && o.key().equals(key)
          && same.test(o)) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  public boolean isReady(int index) {
    return ready.get(index);
  }

  public boolean isRunning(NodeName node, OperationKey key) {
    return running(node, key, _ -> true).isPresent();
  }

  /** Whether a probe on the node is waiting or running. */
  public boolean awaitsProbeOn(NodeName node) {
    for (int i = 0; i < progress.length; i++) {
      boolean probe =
          action(i) instanceof PlannedAction.Operation o
              && o.node().equals(node)
              && o.key().probes();
      if (probe && progress[i] != Progress.DONE && progress[i] != Progress.FAILED) {
        return true;
      }
    }
    return false;
  }

  /** Whether any resource operation or fence is still waiting or running. */
  public boolean awaitsOperationOrFence() {
    for (int i = 0; i < progress.length; i++) {
      if (progress[i] != Progress.DONE && action(i) instanceof PlannedAction.Operation) {
        return true;
      }
    }
    return !prepared.fenced().isEmpty();
  }

  /** Whether an unfinished action runs on the node or targets it. */
  public boolean awaits(NodeName node) {
    for (int i = 0; i < progress.length; i++) {
      if (progress[i] != Progress.DONE && concerns(action(i), node)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a fence, or an operation on a resource that the plan leaves stopped, is unfinished. */
  public boolean awaitsStops() {
    for (int i : prepared.operationsOnStopped()) {
      if (progress[i] != Progress.DONE) {
        return true;
      }
    }
    return !prepared.fenced().isEmpty();
  }

  private static boolean concerns(PlannedAction action, NodeName node) {
    return switch (action) {
      case PlannedAction.Operation o ->
          o.node().equals(node) || o.migrationTarget().equals(Optional.of(node));
      case PlannedAction.Fence f -> f.node().equals(node);
      case PlannedAction.CancelRecurring c -> c.node().equals(node);
      case PlannedAction.ReleaseNode r -> r.node().equals(node);
      case PlannedAction.ForgetHistory f -> f.node().equals(node);
      case PlannedAction.ClearFailures c -> c.node().equals(node);
      case PlannedAction.Milestone ignored -> false;
    };
  }

  /** Whether the action directly follows a stop, demotion or start of its resource on its node. */
  public boolean followsChange(int index) {
    return action(index) instanceof PlannedAction.Operation later && changesBefore(index, later);
  }

  private boolean changesBefore(int index, PlannedAction.Operation later) {
    for (int i : prepared.operationsOn(later.resource())) {
      boolean change =
          action(i) instanceof PlannedAction.Operation o
              && o.resource().equals(later.resource())
              && o.node().equals(later.node())
              && switch (o.operation()) {
                case "stop", "demote", "start" -> true;
                case String ignored -> false;
              };
      if (change && i != index && Arrays.stream(prepared.successors(i)).anyMatch(n -> n == index)) {
        return true;
      }
    }
    return false;
  }

  /** Whether an operation that comes after this action has succeeded or failed. */
  public boolean hasEndedAfter(int index) {
    BitSet seen = new BitSet();
    ArrayDeque<Integer> open = new ArrayDeque<>();
    Arrays.stream(prepared.successors(index)).forEach(open::add);
    while (!open.isEmpty()) {
      int next = open.remove();
      boolean ended = progress[next] == Progress.DONE || progress[next] == Progress.FAILED;
      if (ended && action(next) instanceof PlannedAction.Operation) {
        return true;
      }
      if (!seen.get(next)) {
        seen.set(next);
        Arrays.stream(prepared.successors(next)).forEach(open::add);
      }
    }
    return false;
  }

  public void running(int index) {
    is(index, Progress.RUNNING);
  }

  public void done(int index) {
    if (progress[index] != Progress.DONE) {
      is(index, Progress.DONE);
      for (int next : prepared.successors(index)) {
        openPredecessors[next]--;
        ready.set(next, openPredecessors[next] == 0 && progress[next] == Progress.WAITING);
      }
    }
  }

  /** Marks the action as failed. Its successors never run in this transition. */
  public void failed(int index) {
    is(index, Progress.FAILED);
  }

  private void is(int index, Progress now) {
    running += (now == Progress.RUNNING ? 1 : 0) - (progress[index] == Progress.RUNNING ? 1 : 0);
    done += (now == Progress.DONE ? 1 : 0) - (progress[index] == Progress.DONE ? 1 : 0);
    progress[index] = now;
    ready.clear(index);
  }

  /** Whether no action is running or ready. */
  public boolean isOver() {
    return running == 0 && ready.isEmpty();
  }

  public boolean isComplete() {
    return done == progress.length;
  }
}
