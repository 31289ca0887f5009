package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.Snapshot;
import ha.policy.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Predicts plans that depend on attributes which agents set only after a start, such as promotion
 * scores. It assumes that every start succeeds.
 */
public final class LookAhead {
  /** More plans than any cluster needs to become stable. */
  private static final int MAX_PLANS = 12;

  private final Definitions definitions;
  private final Instant now;
  private final Function<PlannedAction.Operation, SortedMap<String, String>> goodStart;
  private final SortedMap<String, SortedSet<String>> assumed = new TreeMap<>();

  /**
   * Creates a predictor for a configuration.
   *
   * @param goodStart returns the node attributes that a successful start sets
   */
  public LookAhead(
      Definitions definitions,
      Instant now,
      Function<PlannedAction.Operation, SortedMap<String, String>> goodStart) {
    this.definitions = definitions;
    this.now = now;
    this.goodStart = goodStart;
  }

  /** The attributes that were assumed, with their values. */
  public SortedMap<String, SortedSet<String>> assumed() {
    return assumed;
  }

  /** The plan, joined with the follow-up plans that the assumed attributes cause. */
  public Plan plan(Snapshot snapshot) {
    Snapshot known = snapshot;
    Plan plan = Scheduler.decide(definitions, known, now);
    Plan all = plan;
    while (true) {
      List<Assumption> news = told(known, plan);
      if (news.isEmpty()) {
        return all;
      }
      int earlier = all.actions().size() - plan.actions().size();
      List<Integer> from = news.stream().map(t -> earlier + t.action()).distinct().toList();
      known = with(SnapshotAfterPlan.of(known, plan, now), news);
      plan = Scheduler.decide(definitions, known, now);
      all = JoinedPlans.of(all, plan, from);
    }
  }

  /** The snapshot after a plan, including the attributes that its starts would set. */
  public Snapshot after(Snapshot snapshot, Plan plan) {
    return with(SnapshotAfterPlan.of(snapshot, plan, now), told(snapshot, plan));
  }

  /** The snapshot once there is nothing left to do. */
  public Snapshot settled(Snapshot snapshot) {
    Snapshot reached = snapshot;
    for (int i = 0; i < MAX_PLANS; i++) {
      Plan plan = Scheduler.decide(definitions, reached, now);
      if (plan.actions().isEmpty()) {
        break;
      }
      reached = after(reached, plan);
    }
    return reached;
  }

  /**
   * An assumed attribute.
   *
   * @param action the index of the start that sets it
   */
  private record Assumption(int action, NodeName node, String name, String value) {}

  private List<Assumption> told(Snapshot snapshot, Plan plan) {
    List<Assumption> told = new ArrayList<>();
    for (int i = 0; i < plan.actions().size(); i++) {
      int action = i;
      if (plan.actions().get(i) instanceof PlannedAction.Operation op
          && op.operation().equals("start")) {
        SortedMap<String, String> said = new TreeMap<>(goodStart.apply(op));
        NodeState node = snapshot.nodes().get(op.node()); // null for a guest that is not running
        if (node != null) {
          said.keySet().removeAll(node.attributes().keySet());
        }
        said.forEach((name, value) -> told.add(new Assumption(action, op.node(), name, value)));
      }
    }
    return told;
  }

  private Snapshot with(Snapshot snapshot, List<Assumption> news) {
    SortedMap<NodeName, NodeState> nodes = new TreeMap<>(snapshot.nodes());
    for (Assumption told : news) {
      assumed.computeIfAbsent(told.name(), n -> new TreeSet<>()).add(told.value());
      nodes.computeIfPresent(
          told.node(), (name, state) -> WhatIf.with(state, a -> a.put(told.name(), told.value())));
    }
    return snapshot.withNodes(nodes);
  }
}
