package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the snapshot after all actions of a plan have succeeded. */
public final class SnapshotAfterPlan {
  private final SortedMap<NodeName, ChangingNode> nodes = new TreeMap<>();
  private final Instant now;

  private SnapshotAfterPlan(Snapshot before, Instant now) {
    before.nodes().forEach((name, state) -> nodes.put(name, new ChangingNode(state)));
    this.now = now;
  }

  public static Snapshot of(Snapshot before, Plan plan, Instant now) {
    SnapshotAfterPlan after = new SnapshotAfterPlan(before, now);
    inOrder(plan).forEach(index -> after.carryOut(plan.actions().get(index)));
    SortedMap<NodeName, NodeState> states = new TreeMap<>();
    after.nodes.forEach((name, node) -> states.put(name, node.state()));
    return before.withNodes(states);
  }

  /**
   * The action indexes in topological order.
   *
   * @throws IllegalStateException if the orderings contain a cycle
   */
  public static List<Integer> inOrder(Plan plan) {
    int size = plan.actions().size();
    int[] waiting = new int[size];
    List<List<Integer>> next = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      next.add(new ArrayList<>());
    }
    for (Plan.Ordering order : plan.orders()) {
      waiting[order.after()]++;
      next.get(order.before()).add(order.after());
    }
    List<Integer> done = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      if (waiting[i] == 0) {
        done.add(i);
      }
    }
    for (int i = 0; i < done.size(); i++) {
      for (int then : next.get(done.get(i))) {
        if (--waiting[then] == 0) {
          done.add(then);
        }
      }
    }
    if (done.size() != size) {
      StringBuilder circle = new StringBuilder("actions wait for each other in a circle:");
      for (int i = 0; i < size; i++) {
        if (waiting[i] > 0) {
          circle.append("\n  ").append(i).append(' ').append(plan.actions().get(i));
        }
      }
      throw new IllegalStateException(circle.toString());
    }
    return done;
  }

  private void carryOut(PlannedAction action) {
    switch (action) {
      case PlannedAction.Operation op -> node(op.node()).ended(op, now);
      case PlannedAction.CancelRecurring c -> node(c.node()).cancelled(c);
      case PlannedAction.Fence f -> {
        if (f.mode() != FenceMode.ON) {
          nodes.put(f.node(), new ChangingNode(WhatIf.fresh(f.node(), Standing.FENCED)));
        }
      }
      case PlannedAction.ReleaseNode r ->
          nodes.put(r.node(), new ChangingNode(WhatIf.fresh(r.node(), Standing.LEFT)));
      case PlannedAction.ForgetHistory f -> node(f.node()).history.remove(f.resource());
      case PlannedAction.ClearFailures c ->
          node(c.node()).failures.removeIf(f -> f.resource().base().equals(c.resource().base()));
      case PlannedAction.Milestone _ -> {}
    }
  }

  private ChangingNode node(NodeName name) {
    return nodes.computeIfAbsent(name, n -> new ChangingNode(WhatIf.fresh(n, Standing.MEMBER)));
  }

  /** The mutable state of one node. */
  private static final class ChangingNode {
    private final NodeState before;
    private final Map<ResourceId, List<OperationRecord>> history = new LinkedHashMap<>();
    private final List<FailureCount> failures = new ArrayList<>();

    private int calls;

    ChangingNode(NodeState state) {
      this.before = state;
      failures.addAll(state.failures());
      for (OperationRecord op : state.history()) {
        of(op.resource()).add(op);
        calls = Math.max(calls, op.callId());
      }
    }

    private List<OperationRecord> of(ResourceId resource) {
      return history.computeIfAbsent(resource, r -> new ArrayList<>());
    }

    void ended(PlannedAction.Operation op, Instant now) {
      List<OperationRecord> known = of(op.resource());
      if (op.operation().equals("stop")) {
        known.clear();
      }
      known.removeIf(o -> o.status() == Status.PENDING && o.operation().equals(op.operation()));
      OperationRecord record =
          OperationRecord.of(
              op, Status.DONE, op.expectedExitCode(), "", Optional.of(now), Optional.empty());
      known.add(record.numbered(++calls));
    }

    void cancelled(PlannedAction.CancelRecurring order) {
      Duration interval = order.interval();
      of(order.resource())
          .removeIf(o -> o.operation().equals(order.operation()) && o.interval().equals(interval));
    }

    NodeState state() {
      List<OperationRecord> all = history.values().stream().flatMap(List::stream).toList();
      return WhatIf.with(before, all, failures);
    }
  }
}
