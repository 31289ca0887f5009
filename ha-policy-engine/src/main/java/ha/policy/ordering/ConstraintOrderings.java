package ha.policy.ordering;

import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ActionReference;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.SourcePosition;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Edge.Effect;
import ha.policy.actions.Milestones;
import ha.policy.actions.Starts;
import ha.policy.facts.BundleReplica;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Phase: which actions of which resources wait for each other, from the definitions. */
public final class ConstraintOrderings {
  private final ActionGraph graph;
  private final Partners partners;
  private final String id;
  private final SourcePosition position;

  private ConstraintOrderings(
      ActionGraph graph, Partners partners, String id, SourcePosition position) {
    this.graph = graph;
    this.partners = partners;
    this.id = id;
    this.position = position;
  }

  public static void apply(ActionGraph graph) {
    Partners partners = new Partners(graph);
    for (Constraint constraint : graph.facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Order order) {
        new ConstraintOrderings(graph, partners, order.id(), order.position()).pair(order);
      } else if (constraint instanceof Constraint.OrderSets sets) {
        new ConstraintOrderings(graph, partners, sets.id(), sets.position()).sets(sets);
      }
    }
    partners.settle();
  }

  private void pair(Constraint.Order order) {
    for (Resource first : find(order.first())) {
      for (Resource then : find(order.then())) {
        boolean some =
            first.isMultiple() && (!order.requireAll().orElse(true) || first.limits.least() > 0);
        // A number of instances that must be there must be there whatever the kind.
        OrderingKind kind = some ? OrderingKind.MANDATORY : order.kind();
        if (some) {
          enough(first, order.first().action());
        }
        both(
            first,
            order.first().action(),
            then,
            order.then().action(),
            kind,
            symmetrical(order.kind(), order.symmetrical()),
            some);
      }
    }
  }

  /** Only an order between two heeds how many instances there must be; a set does not. */
  private void enough(Resource first, String action) {
    Action end = graph.milestone(first, Milestones.end(action));
    end.requiredRunnable = Math.max(1, first.limits.least());
  }

  private List<Resource> find(ActionReference reference) {
    return graph.facts.expand(reference.resource()).stream()
        .map(r ->
            reference
                .instance()
                .flatMap(n -> r.children.stream().filter(c -> c.instance == n).findFirst())
                .orElse(r))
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
      List<Resource> members = graph.facts.expand(set.members());
      if (kind == OrderingKind.SERIALIZE || set.sequential()) {
        for (int i = 0; i < members.size(); i++) {
          // Of what must not happen at once each has to wait for each, not only for its neighbour.
          int last = kind == OrderingKind.SERIALIZE ? members.size() - 1 : i + 1;
          for (int j = i + 1; j <= last && j < members.size(); j++) {
            Resource then = members.get(j);
            both(members.get(i), action(set), then, action(set), kind, symmetrical, false);
          }
        }
      }
      if (previous != null) {
        between(
            previous,
            set,
            constraint.kind(),
            symmetrical(constraint.kind(), constraint.symmetrical()));
      }
      previous = set;
    }
  }

  private static String action(ResourceSet set) {
    return set.action().orElse("start");
  }

  private void between(
      ResourceSet before, ResourceSet after, OrderingKind kind, boolean symmetrical) {
    List<Resource> firsts = graph.facts.expand(before.members());
    List<Resource> thens = graph.facts.expand(after.members());
    if (firsts.isEmpty() || thens.isEmpty()) {
      return;
    }
    if (!before.requireAll()) {
      someOf(before, firsts, after, thens);
      if (symmetrical) {
        noneBefore(before, firsts, after, thens);
      }
      return;
    }
    List<Resource> ends = before.sequential() ? List.of(firsts.getLast()) : firsts;
    List<Resource> begins = after.sequential() ? List.of(thens.getFirst()) : thens;
    for (Resource first : ends) {
      for (Resource then : begins) {
        both(first, action(before), then, action(after), kind, symmetrical, false);
      }
    }
  }

  /** One of the first set is enough. */
  private void someOf(
      ResourceSet before, List<Resource> firsts, ResourceSet after, List<Resource> thens) {
    Action gate =
        graph.make(
            Action.Kind.MILESTONE, null, "one-of:" + before.id(), java.time.Duration.ZERO, null);
    gate.requiredRunnable = 1;
    for (Resource first : firsts) {
      for (Action end : ends(first, action(before))) {
        graph.order(end, gate, id, position, Effect.THEN_TOO, Effect.NEEDS_SOME);
      }
    }
    for (Resource then : thens) {
      for (Action begin : begins(then, action(after))) {
        graph.order(gate, begin, id, position, Effect.NEEDS_FIRST);
      }
    }
  }

  /** Which one was enough nobody knows: all of the first set wait for what ends in the second. */
  private void noneBefore(
      ResourceSet before, List<Resource> firsts, ResourceSet after, List<Resource> thens) {
    Set<Effect> order = EnumSet.noneOf(Effect.class);
    for (Resource above : thens) {
      for (Resource below : firsts) {
        apply(
            above,
            Constraint.inverse(action(after)),
            below,
            Constraint.inverse(action(before)),
            order,
            true);
      }
    }
  }

  // ---- pairs

  private void both(
      Resource first,
      String firstAction,
      Resource then,
      String thenAction,
      OrderingKind kind,
      boolean symmetrical,
      boolean someInstances) {
    Set<Effect> forward = forward(kind, symmetrical || someInstances, firstAction);
    boolean restartsAnyway =
        kind == OrderingKind.OPTIONAL && "restart".equals(then.options.get("restart-type"));
    if (restartsAnyway) {
      forward.add(Effect.THEN_TOO);
    }
    boolean givesWay = kind != OrderingKind.MANDATORY;
    if (givesWay) {
      forward.add(Effect.GIVES_WAY);
    }
    boolean stuck = firstAction.equals("stop") && !first.managed && first.isActive();
    if (stuck && kind == OrderingKind.MANDATORY) {
      forward.add(Effect.NEEDS_FIRST);
    }
    apply(first, firstAction, then, thenAction, forward, someInstances);
    if (symmetrical) {
      Set<Effect> inverse = EnumSet.noneOf(Effect.class);
      if (kind == OrderingKind.MANDATORY) {
        if (!isDown(firstAction)) { // what starts stops nobody
          inverse.add(Effect.FIRST_TOO);
        }
        inverse.add(Effect.NEEDS_FIRST_DONE);
        if (someInstances) {
          inverse.clear();
        }
      }
      if (restartsAnyway) {
        inverse.add(Effect.FIRST_TOO);
      }
      if (givesWay) {
        inverse.add(Effect.GIVES_WAY);
      }
      apply(
          then,
          Constraint.inverse(thenAction),
          first,
          Constraint.inverse(firstAction),
          inverse,
          someInstances);
    }
  }

  private static Set<Effect> forward(OrderingKind kind, boolean symmetrical, String firstAction) {
    Set<Effect> effects = EnumSet.noneOf(Effect.class);
    boolean up = firstAction.equals("start") || firstAction.equals("promote");
    if (kind == OrderingKind.MANDATORY) {
      if (symmetrical) {
        effects.add(Effect.THEN_TOO);
        if (up) {
          effects.add(Effect.NEEDS_FIRST);
        }
      } else {
        effects.add(Effect.NEEDS_FIRST_ONCE);
      }
    }
    return effects;
  }

  private static boolean isDown(String action) {
    return action.equals("stop") || action.equals("demote");
  }

  private void apply(
      Resource first,
      String firstAction,
      Resource then,
      String thenAction,
      Set<Effect> effects,
      boolean someInstances) {
    Resource dependent = isDown(firstAction) && isDown(thenAction) ? first : then;
    boolean pairs =
        !someInstances
            && first.isMultiple()
            && then.isMultiple()
            && first != then
            && dependent.interleave;
    if (pairs) {
      interleave(first, firstAction, then, thenAction, effects);
      if (graph.facts.options.waitForWholeClone()) {
        Set<Effect> whole = EnumSet.noneOf(Effect.class);
        if (effects.contains(Effect.GIVES_WAY)) {
          whole.add(Effect.GIVES_WAY);
        }
        for (Action end : ends(first, firstAction)) {
          begins(then, thenAction).forEach(begin -> order(end, begin, whole));
        }
      }
      return;
    }
    Set<Effect> between = EnumSet.copyOf(effects);
    if (someInstances && between.remove(Effect.THEN_TOO)) {
      between.add(Effect.NEEDS_FIRST);
    }
    List<Action> ends = ends(first, firstAction);
    List<Action> begins = begins(then, thenAction);
    Set<Effect> direct = EnumSet.copyOf(between);
    if (firstAction.equals("demote")) { // as in spreadBack
      direct.remove(Effect.FIRST_TOO);
    }
    if (!then.isPrimitive()) {
      direct.remove(Effect.THEN_TOO);
    }
    if (!first.isPrimitive()) {
      direct.remove(Effect.FIRST_TOO);
    }
    if (first.isMultiple()) {
      direct.remove(Effect.THEN_TOO);
    }
    if (then.isMultiple() && direct.remove(Effect.FIRST_TOO)) {
      direct.add(Effect.FIRST_NOT_LIVE); // whichever instance is gone for a while
    }
    for (Action end : ends) {
      begins.forEach(begin -> order(end, begin, direct));
    }
    if (between.contains(Effect.THEN_TOO) && !(first.isPrimitive() && then.isPrimitive())) {
      spread(first, firstAction, ends, then, thenAction);
    }
    if (between.contains(Effect.FIRST_TOO) && !(first.isPrimitive() && then.isPrimitive())) {
      spreadBack(first, firstAction, then, thenAction, begins);
    }
  }

  /**
   * What happens to an instance of a clone matters to what is on its node; to another clone that
   * does not interleave it matters everywhere.
   */
  private void spread(
      Resource first, String firstAction, List<Action> ends, Resource then, String thenAction) {
    for (Action begin : each(then, thenAction)) {
      if (first.isMultiple()) {
        for (Action end : each(first, firstAction)) {
          if (then.isMultiple() || end.node == begin.node) {
            order(end, begin, EnumSet.of(Effect.THEN_TOO));
          }
        }
      } else {
        ends.forEach(end -> order(end, begin, EnumSet.of(Effect.THEN_TOO)));
      }
    }
  }

  /**
   * A clone that loses one instance is still there for what stands on it; only a live migration
   * would not notice that the instance is gone for a while. Nobody is demoted because what its
   * promotion waited for stops (measured with 2.1.5).
   */
  private void spreadBack(
      Resource first, String firstAction, Resource then, String thenAction, List<Action> begins) {
    for (Action end : each(first, firstAction)) {
      if (then.isMultiple()) {
        for (Action begin : each(then, thenAction)) {
          if (begin.node == end.node) {
            order(end, begin, EnumSet.of(Effect.FIRST_NOT_LIVE));
          }
        }
      } else if (!firstAction.equals("demote")) {
        begins.forEach(begin -> order(end, begin, EnumSet.of(Effect.FIRST_TOO)));
      }
    }
  }

  private void order(Action first, Action then, Set<Effect> effects) {
    Set<Effect> lasting = EnumSet.noneOf(Effect.class);
    lasting.addAll(effects);
    if (leftAlone(first)) {
      lasting.remove(Effect.FIRST_TOO);
      lasting.remove(Effect.NEEDS_FIRST_DONE);
    }
    if (leftAlone(then)) {
      lasting.remove(Effect.FIRST_TOO);
    }
    graph.order(first, then, id, position, lasting.toArray(Effect[]::new));
  }

  /** The stop of what nobody manages never comes, and nothing waits for it. */
  private static boolean leftAlone(Action action) {
    Resource r = action.resource;
    return r != null && r.isPrimitive() && !r.managed && !r.blocked && isDown(action.operation);
  }

  private List<Action> each(Resource r, String action) {
    List<Action> all = new ArrayList<>();
    r.acting(action).forEach(p -> all.addAll(graph.actions(p, action)));
    return all;
  }

  private List<Action> ends(Resource r, String action) {
    if (!r.isPrimitive()) {
      String end = Milestones.end(action);
      boolean tells = r.isClone() && r.notify;
      Action milestone = graph.milestone(r, tells ? Milestones.told(action) : end);
      if (action.equals("promote") && !r.promotable && !r.inPromotable()) {
        milestone.forbid(Reason.of("promotion", r + " is nothing that can be promoted"));
      }
      return List.of(milestone);
    }
    if (action.equals("start") || action.equals("promote")) {
      Starts.of(graph, r, action);
    }
    return graph.actions(r, action);
  }

  private List<Action> begins(Resource r, String action) {
    return r.isPrimitive() ? graph.actions(r, action) : List.of(graph.milestone(r, action));
  }

  private void interleave(
      Resource first, String firstAction, Resource then, String thenAction, Set<Effect> effects) {
    boolean down = isDown(firstAction);
    if (!down && effects.contains(Effect.NEEDS_FIRST)) {
      partners.need(first, then, thenAction, id, position);
    }
    for (Resource instance : then.copies()) {
      List<Node> places = new ArrayList<>();
      if (down) {
        places.addAll(instance.active);
      } else {
        Node place = graph.placeOf(instance);
        if (place != null) {
          places.add(place);
        }
      }
      for (Node place : places) {
        Optional<Resource> partner =
            first.copies().stream()
                .filter(c -> down ? c.active.contains(place) : graph.placeOf(c) == place)
                .findFirst();
        if (partner.isPresent()) {
          apply(
              acting(partner.get(), firstAction),
              firstAction,
              acting(instance, thenAction),
              thenAction,
              effects,
              false);
        }
      }
    }
  }

  /** The instance of a bundle's child, where that is promoted or demoted and not the container. */
  private Resource acting(Resource copy, String action) {
    boolean inRole = action.equals("promote") || action.equals("demote");
    return inRole
        ? graph.facts.bundles.ofContainer(copy).flatMap(BundleReplica::child).orElse(copy)
        : copy;
  }
}
