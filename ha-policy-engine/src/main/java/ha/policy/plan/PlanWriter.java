package ha.policy.plan;

import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.plan.Decision;
import ha.model.plan.Placement;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.ordering.OrphanOrderings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Phase: converts the action graph into a {@link Plan}. */
public final class PlanWriter {
  private final ActionGraph graph;

  private final NodeVerdicts verdicts;
  private final AgentInputs inputs;

  /** Caches the clone variables of each resource. */
  private final Map<Resource, SortedMap<String, String>> ofClones = new HashMap<>();

  private PlanWriter(ActionGraph graph) {
    this.graph = graph;
    this.verdicts = new NodeVerdicts(graph);
    this.inputs = new AgentInputs(graph);
  }

  public static Plan write(ActionGraph graph) {
    PlanWriter writer = new PlanWriter(graph);
    List<Action> planned = PseudoActionPruning.planned(graph);
    int[] number = new int[graph.actions().size()];
    Arrays.fill(number, -1);
    List<PlannedAction> actions = new ArrayList<>(planned.size());
    for (Action action : planned) {
      number[action.id] = actions.size();
      actions.add(writer.action(action));
    }
    List<Decision> decisions = writer.decisions();
    return new Plan(
        writer.placement(),
        decisions,
        actions,
        orderings(planned, number),
        List.copyOf(graph.facts.problems));
  }

  /** The distinct orderings, sorted by predecessor and then by successor. */
  private static List<Plan.Ordering> orderings(List<Action> planned, int[] number) {
    List<Plan.Ordering> orderings = new ArrayList<>(2 * planned.size());
    int[] after = new int[16];
    for (Action first : planned) {
      int size = 0;
      for (int i = 0; i < first.outgoing.size(); i++) {
        Ordering ordering = first.outgoing.get(i);
        if (number[ordering.then.id] >= 0 && !ordering.has(Ordering.Flag.UNORDERED)) {
          if (size == after.length) {
            after = Arrays.copyOf(after, 2 * size);
          }
          after[size++] = number[ordering.then.id];
        }
      }
      Arrays.sort(after, 0, size);
      for (int i = 0; i < size; i++) {
        if (i == 0 || after[i] != after[i - 1]) {
          orderings.add(new Plan.Ordering(number[first.id], after[i]));
        }
      }
    }
    return orderings;
  }

  private List<Placement> placement() {
    List<Placement> placement = new ArrayList<>();
    StateAfterPlan afterwards = new StateAfterPlan(graph);
    for (Resource r : graph.facts.primitives) {
      Map<Node, Role> after = afterwards.of(r);
      after.forEach((node, role) ->
          placement.add(new Placement(r.id, r.base(), Optional.of(node.name), role)));
      if (after.isEmpty() && !r.orphan) {
        placement.add(new Placement(r.id, r.base(), Optional.empty(), Role.STOPPED));
      }
    }
    return placement;
  }

  private List<Decision> decisions() {
    List<Decision> decisions = new ArrayList<>();
    for (Resource r : OrphanOrderings.inStopOrder(graph)) {
      if (!(r.orphan && r.active.isEmpty())) {
        Decision decision = Decisions.of(graph, r, verdicts);
        decisions.add(decision);
        DecisionProblems.find(graph, r, decision);
      }
    }
    return decisions;
  }

  private PlannedAction action(Action a) {
    Reason reason = a.reason == null ? Reason.of("order", "other actions depend on it") : a.reason;
    return switch (a.kind) {
      case OPERATION -> a.pseudo ? milestone(a, reason) : operation(a, reason);
      case MILESTONE -> milestone(a, reason);
      case FENCE, UNFENCE ->
          a.pseudo
              ? guestFence(a, reason)
              : new PlannedAction.Fence(node(a).name, a.fenceMode, reason);
      case CLEAR_FAILURES -> new PlannedAction.ClearFailures(named(a), node(a).name, reason);
      case FORGET -> new PlannedAction.ForgetHistory(named(a), node(a).name, reason);
      case CANCEL ->
          new PlannedAction.CancelRecurring(
              known(resource(a), node(a)), a.operation, a.interval, node(a).name, reason);
      case RELEASE -> new PlannedAction.ReleaseNode(node(a).name, reason);
    };
  }

  /** Uses an orphan's base name, because the plan has no placement from which to look it up. */
  private static ResourceId named(Action a) {
    Resource r = resource(a);
    return r.orphan ? r.base() : r.id;
  }

  private static PlannedAction milestone(Action a, Reason reason) {
    ResourceId id = a.resource == null ? new ResourceId("cluster") : a.resource.id;
    return new PlannedAction.Milestone(id, a.operation, reason);
  }

  /** Fencing a guest is only a milestone, because stopping its container does the work. */
  private PlannedAction guestFence(Action a, Reason reason) {
    ResourceId container =
        node(a).container().map(r -> r.id).orElse(new ResourceId(node(a).name.value()));
    return new PlannedAction.Milestone(
        container,
        PlannedAction.Milestone.FENCED,
        Optional.of(node(a).name),
        Optional.of(a.fenceMode),
        reason);
  }

  private PlannedAction operation(Action a, Reason reason) {
    Resource r = resource(a);
    Node node = node(a);
    AgentInputs.Input input = inputs.of(r, a.operation, a.interval, node);
    return new PlannedAction.Operation(
        known(r, node),
        r.base(),
        r.agent(),
        a.operation,
        node.name,
        a.interval,
        input.run().timeout(),
        input.run().timeOpen(),
        a.expectedExitCode,
        input.parameters(),
        input.own(),
        environment(a, r),
        Optional.ofNullable(a.migrationSource).map(n -> n.name),
        Optional.ofNullable(a.migrationTarget).map(n -> n.name),
        input.run().timeoutsAllowed(),
        input.run().force(),
        reason);
  }

  /** The clone variables plus the action's own variables. */
  private SortedMap<String, String> environment(Action a, Resource r) {
    SortedMap<String, String> ofClone =
        ofClones.computeIfAbsent(r, p -> FixedMap.copyOf(CloneVariables.of(p)));
    if (ofClone.isEmpty()) {
      return a.environment();
    }
    if (a.environment().isEmpty()) {
      return ofClone;
    }
    SortedMap<String, String> environment = new TreeMap<>(ofClone);
    environment.putAll(a.environment());
    return environment;
  }

  /** The instance's name in the node's history. */
  private static ResourceId known(Resource r, Node node) {
    if (r.unique) {
      return r.id;
    }
    String id = r.historyIds.get(node);
    return id == null ? r.base() : new ResourceId(id);
  }

  private static Node node(Action a) {
    Node node = a.node;
    if (node == null) {
      throw new IllegalStateException("planned action without a node: " + a);
    }
    return node;
  }

  private static Resource resource(Action a) {
    Resource r = a.resource;
    if (r == null) {
      throw new IllegalStateException("planned action without a resource: " + a);
    }
    return r;
  }
}
