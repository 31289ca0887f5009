package ha.policy.ordering;

import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.SourcePosition;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering.Flag;
import ha.policy.actions.StartActions;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Phase: converts ordering constraints into orderings between actions. */
public final class ConstraintOrderings {
  private final ActionGraph graph;
  private final InterleavedInstances partners;
  private final String id;
  private final SourcePosition position;

  private ConstraintOrderings(
      ActionGraph graph, InterleavedInstances partners, String id, SourcePosition position) {
    this.graph = graph;
    this.partners = partners;
    this.id = id;
    this.position = position;
  }

  public static void apply(ActionGraph graph) {
    InterleavedInstances partners = new InterleavedInstances(graph);
    for (Constraint constraint : graph.facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Order order) {
        new ConstraintOrderings(graph, partners, order.id(), order.position()).pair(order);
      } else if (constraint instanceof Constraint.OrderSets sets) {
        new ConstraintOrderings(graph, partners, sets.id(), sets.position()).sets(sets);
      }
    }
    partners.settle();
  }

  /** An operation of a resource, as one side of an ordering. */
  private record Side(Resource resource, String action) {
    Side inverse() {
      return new Side(resource, Constraint.inverse(action));
    }
  }

  private void pair(Constraint.Order order) {
    boolean symmetrical = symmetrical(order.kind(), order.symmetrical());
    for (Side first : find(order.first())) {
      for (Side then : find(order.then())) {
        int least = first.resource.limits.least();
        boolean some =
            first.resource.isMultiple() && (!order.requireAll().orElse(true) || least > 0);
        if (some) { // clone-min applies only to pairs, not to sets
          graph.end(first.resource, first.action).requiredRunnable = Math.max(1, least);
        }
        // A minimum number of instances makes the ordering mandatory.
        both(first, then, some ? OrderingKind.MANDATORY : order.kind(), symmetrical, some);
      }
    }
  }

  private List<Side> find(ActionReference reference) {
    return graph.facts.expand(reference.resource()).stream()
        .map(r ->
            reference
                .instance()
                .flatMap(n -> r.children.stream().filter(c -> c.instance == n).findFirst())
                .orElse(r))
        .map(r -> new Side(r, reference.action()))
        .toList();
  }

  private static boolean symmetrical(OrderingKind kind, Optional<Boolean> asked) {
    return kind != OrderingKind.SERIALIZE && asked.orElse(true);
  }

  // ---- sets

  private void sets(Constraint.OrderSets constraint) {
    ResourceSet previous = null;
    for (ResourceSet set : constraint.sets()) {
      OrderingKind kind = set.kind().orElse(constraint.kind());
      boolean symmetrical = symmetrical(kind, constraint.symmetrical());
      List<Side> members = members(set);
      if (kind == OrderingKind.SERIALIZE || set.sequential()) {
        for (int i = 0; i < members.size(); i++) {
          // Serialization orders every pair, not only neighbors.
          int last = kind == OrderingKind.SERIALIZE ? members.size() - 1 : i + 1;
          for (int j = i + 1; j <= last && j < members.size(); j++) {
            both(members.get(i), members.get(j), kind, symmetrical, false);
          }
        }
      }
      if (previous != null) {
        between(previous, set, constraint);
      }
      previous = set;
    }
  }

  private List<Side> members(ResourceSet set) {
    String action = set.action().orElse("start");
    return graph.facts.expand(set.members()).stream().map(r -> new Side(r, action)).toList();
  }

  private void between(ResourceSet before, ResourceSet after, Constraint.OrderSets constraint) {
    boolean symmetrical = symmetrical(constraint.kind(), constraint.symmetrical());
    List<Side> firsts = members(before);
    List<Side> thens = members(after);
    if (firsts.isEmpty() || thens.isEmpty()) {
      return;
    }
    if (!before.requireAll()) {
      someOf(before.id(), firsts, thens);
      if (symmetrical) {
        noneBefore(firsts, thens);
      }
      return;
    }
    for (Side first : before.sequential() ? List.of(firsts.getLast()) : firsts) {
      for (Side then : after.sequential() ? List.of(thens.getFirst()) : thens) {
        both(first, then, constraint.kind(), symmetrical, false);
      }
    }
  }

  /** The second set requires only one member of the first set. */
  private void someOf(String set, List<Side> firsts, List<Side> thens) {
    Action gate = graph.make(Action.Kind.MILESTONE, null, "one-of:" + set, Duration.ZERO, null);
    gate.requiredRunnable = 1;
    for (Side first : firsts) {
      graph.order(ends(first), List.of(gate), id, position, Flag.THEN_TOO, Flag.NEEDS_SOME);
    }
    for (Side then : thens) {
      graph.order(List.of(gate), begins(then), id, position, Flag.NEEDS_FIRST);
    }
  }

  /** Any member of the first set may be in use, so all stop after the second set. */
  private void noneBefore(List<Side> firsts, List<Side> thens) {
    for (Side above : thens) {
      for (Side below : firsts) {
        apply(above.inverse(), below.inverse(), EnumSet.noneOf(Flag.class), true);
      }
    }
  }

  // ---- pairs

  private void both(
      Side first, Side then, OrderingKind kind, boolean symmetrical, boolean someInstances) {
    Set<Flag> forward = forward(kind, symmetrical || someInstances, first.action);
    boolean restartsAnyway =
        kind == OrderingKind.OPTIONAL
            && "restart".equals(then.resource.options.get("restart-type"));
    if (restartsAnyway) {
      forward.add(Flag.THEN_TOO);
    }
    boolean givesWay = kind != OrderingKind.MANDATORY;
    if (givesWay) {
      forward.add(Flag.GIVES_WAY);
    }
    boolean stuck =
        first.action.equals("stop") && !first.resource.managed && first.resource.isActive();
    if (stuck && kind == OrderingKind.MANDATORY) {
      forward.add(Flag.NEEDS_FIRST);
    }
    apply(first, then, forward, someInstances);
    if (symmetrical) {
      Set<Flag> inverse = EnumSet.noneOf(Flag.class);
      if (kind == OrderingKind.MANDATORY && !someInstances) {
        if (!isDown(first.action)) { // a start never forces a stop
          inverse.add(Flag.FIRST_TOO);
        }
        inverse.add(Flag.NEEDS_FIRST_DONE);
      }
      if (restartsAnyway) {
        inverse.add(Flag.FIRST_TOO);
      }
      if (givesWay) {
        inverse.add(Flag.GIVES_WAY);
      }
      apply(then.inverse(), first.inverse(), inverse, someInstances);
    }
  }

  private static Set<Flag> forward(OrderingKind kind, boolean symmetrical, String firstAction) {
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    boolean up = firstAction.equals("start") || firstAction.equals("promote");
    if (kind == OrderingKind.MANDATORY) {
      if (symmetrical) {
        flags.add(Flag.THEN_TOO);
        if (up) {
          flags.add(Flag.NEEDS_FIRST);
        }
      } else {
        flags.add(Flag.NEEDS_FIRST_ONCE);
      }
    }
    return flags;
  }

  private static boolean isDown(String action) {
    return action.equals("stop") || action.equals("demote");
  }

  private void apply(Side first, Side then, Set<Flag> flags, boolean someInstances) {
    Side dependent = isDown(first.action) && isDown(then.action) ? first : then;
    boolean pairs =
        !someInstances
            && first.resource.isMultiple()
            && then.resource.isMultiple()
            && first.resource != then.resource
            && dependent.resource.interleave;
    if (pairs) {
      interleave(first, then, flags);
      if (graph.facts.options.waitForWholeClone()) {
        Set<Flag> whole = EnumSet.of(Flag.GIVES_WAY);
        whole.retainAll(flags);
        for (Action end : ends(first)) {
          begins(then).forEach(begin -> order(end, begin, whole));
        }
      }
      return;
    }
    Set<Flag> between = EnumSet.copyOf(flags);
    if (someInstances && between.remove(Flag.THEN_TOO)) {
      between.add(Flag.NEEDS_FIRST);
    }
    List<Action> ends = ends(first);
    List<Action> begins = begins(then);
    Set<Flag> direct = EnumSet.copyOf(between);
    if (!first.resource.isPrimitive() || first.action.equals("demote")) { // as in spreadBack
      direct.remove(Flag.FIRST_TOO);
    }
    if (!then.resource.isPrimitive() || first.resource.isMultiple()) {
      direct.remove(Flag.THEN_TOO);
    }
    if (then.resource.isMultiple() && direct.remove(Flag.FIRST_TOO)) {
      direct.add(Flag.FIRST_NOT_LIVE); // any instance that is temporarily down
    }
    for (Action end : ends) {
      begins.forEach(begin -> order(end, begin, direct));
    }
    boolean haveParts = !first.resource.isPrimitive() || !then.resource.isPrimitive();
    if (haveParts && between.contains(Flag.THEN_TOO)) {
      spread(first, ends, then);
    }
    if (haveParts && between.contains(Flag.FIRST_TOO)) {
      spreadBack(first, then, begins);
    }
  }

  /**
   * An action on a clone instance affects dependents on the same node. It affects all instances of
   * a dependent clone that is not interleaved.
   */
  private void spread(Side first, List<Action> ends, Side then) {
    for (Action begin : each(then)) {
      if (first.resource.isMultiple()) {
        for (Action end : each(first)) {
          if (then.resource.isMultiple() || end.node == begin.node) {
            order(end, begin, EnumSet.of(Flag.THEN_TOO));
          }
        }
      } else {
        ends.forEach(end -> order(end, begin, EnumSet.of(Flag.THEN_TOO)));
      }
    }
  }

  /**
   * A clone that loses one instance still satisfies its dependents. It only prevents their live
   * migration, which would overlook that the instance is temporarily down. Stopping a prerequisite
   * of a promotion does not force a demotion (measured with Pacemaker 2.1.5).
   */
  private void spreadBack(Side first, Side then, List<Action> begins) {
    for (Action end : each(first)) {
      if (then.resource.isMultiple()) {
        for (Action begin : each(then)) {
          if (begin.node == end.node) {
            order(end, begin, EnumSet.of(Flag.FIRST_NOT_LIVE));
          }
        }
      } else if (!first.action.equals("demote")) {
        begins.forEach(begin -> order(end, begin, EnumSet.of(Flag.FIRST_TOO)));
      }
    }
  }

  private void order(Action first, Action then, Set<Flag> flags) {
    Set<Flag> lasting = EnumSet.copyOf(flags);
    if (leftAlone(first)) {
      lasting.remove(Flag.FIRST_TOO);
      lasting.remove(Flag.NEEDS_FIRST_DONE);
    }
    if (leftAlone(then)) {
      lasting.remove(Flag.FIRST_TOO);
    }
    graph.order(first, then, id, position, lasting.toArray(Flag[]::new));
  }

  /** An unmanaged resource is never stopped or demoted, so nothing may wait for that. */
  static boolean leftAlone(Action action) {
    Resource r = action.resource;
    return r != null && r.isPrimitive() && !r.managed && !r.blocked && isDown(action.operation);
  }

  private List<Action> each(Side side) {
    return graph.actions(side.resource.acting(side.action), side.action);
  }

  private List<Action> ends(Side side) {
    Resource r = side.resource;
    String action = side.action;
    if (!r.isPrimitive()) {
      Action milestone = r.isClone() && r.notify ? graph.notified(r, action) : graph.end(r, action);
      if (action.equals("promote") && !r.promotable && !r.inPromotable()) {
        milestone.forbid(Reason.of("promotion", r + " is not promotable"));
      }
      return List.of(milestone);
    }
    if (action.equals("start") || action.equals("promote")) {
      StartActions.of(graph, r, action);
    }
    return graph.actions(r, action);
  }

  private List<Action> begins(Side side) {
    Resource r = side.resource;
    return r.isPrimitive()
        ? graph.actions(r, side.action)
        : List.of(graph.milestone(r, side.action));
  }

  private void interleave(Side first, Side then, Set<Flag> flags) {
    boolean down = isDown(first.action);
    if (!down && flags.contains(Flag.NEEDS_FIRST)) {
      partners.need(first.resource, then.resource, then.action, id, position);
    }
    for (Resource instance : then.resource.copies()) {
      Node coming = graph.placeOf(instance);
      List<Node> places = down ? instance.active : coming == null ? List.of() : List.of(coming);
      for (Node place : places) {
        Optional<Resource> partner =
            first.resource.copies().stream()
                .filter(c -> down ? c.active.contains(place) : graph.placeOf(c) == place)
                .findFirst();
        if (partner.isPresent()) {
          apply(acting(partner.get(), first.action), acting(instance, then.action), flags, false);
        }
      }
    }
  }

  /** In a bundle, promote and demote apply to the child instead of the container. */
  private Side acting(Resource copy, String action) {
    boolean inRole = action.equals("promote") || action.equals("demote");
    return new Side(inRole ? graph.facts.bundles.childOr(copy) : copy, action);
  }
}
