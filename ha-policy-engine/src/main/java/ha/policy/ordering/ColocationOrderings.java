package ha.policy.ordering;

import ha.model.Role;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import ha.policy.placement.Colocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Phase: blocks a resource if its mandatory colocation partner cannot run. For a mandatory
 * anti-colocation, one resource leaves a node before the other arrives.
 */
public final class ColocationOrderings {
  private ColocationOrderings() {}

  public static void apply(ActionGraph graph) {
    for (Colocation c : graph.places.colocations) {
      if (c.mandatory() && c.kind().equals("colocation")) {
        together(graph, c);
      }
    }
    for (Colocation c : graph.places.colocations) {
      if (c.score() <= -Scores.INFINITY) {
        apart(graph, c, c.dependent(), c.dependentRole(), c.primary(), c.primaryRole());
        apart(graph, c, c.primary(), c.primaryRole(), c.dependent(), c.dependentRole());
      }
    }
  }

  private static void together(ActionGraph graph, Colocation c) {
    String operation = c.primaryRole().equals(Optional.of(Role.PROMOTED)) ? "promote" : "start";
    String blocked = c.ofPromoted() ? "promote" : "start";
    Resource primary = c.primary();
    if (primary.isMultiple()
        && primary.primitives().stream().anyMatch(member -> heldBack(graph, member))) {
      return;
    }
    List<Action> firsts =
        graph.ends(primary, operation).stream()
            .filter(first -> !primary.isPrimitive() || first.node != null)
            .toList();
    List<Action> thens = graph.actions(c.dependent().primitives(), blocked);
    graph.order(firsts, thens, c.id(), c.position(), Flag.NEEDS_FIRST, Flag.UNORDERED);
  }

  /** A cloned group instance intentionally counts as present if only some members can run. */
  private static boolean heldBack(ActionGraph graph, Resource member) {
    Resource group = member.parent;
    return graph.assigned(member) == null
        && group != null
        && group.isGroup()
        && graph.placeOf(group) != null;
  }

  private static void apart(
      ActionGraph graph,
      Colocation c,
      Resource leaves,
      Optional<Role> leavingRole,
      Resource comes,
      Optional<Role> comingRole) {
    for (Action begin : begins(graph, comes, gaining(comingRole))) {
      for (Action end : ends(graph, leaves, losing(leavingRole))) {
        if (begin.node == null || end.node == null || begin.node == end.node) {
          graph.order(end, begin, c.id(), c.position());
        }
      }
    }
    for (Action begin : each(graph, comes, gaining(comingRole))) {
      for (Action probe : each(graph, leaves, List.of("monitor"))) {
        if (begin.node != null && begin.node == probe.node && probe.required) {
          // May form a cycle: an anti-colocated container cannot be queried before it runs.
          graph.order(probe, begin, c.id(), c.position(), Flag.GIVES_WAY);
        }
      }
    }
  }

  /** For a collective resource, the milestones that cover its children on all nodes. */
  private static List<Action> ends(ActionGraph graph, Resource r, List<String> operations) {
    return r.isPrimitive()
        ? each(graph, r, operations)
        : operations.stream().map(o -> graph.end(r, o)).toList();
  }

  private static List<Action> begins(ActionGraph graph, Resource r, List<String> operations) {
    return r.isPrimitive()
        ? each(graph, r, operations)
        : operations.stream().map(o -> graph.milestone(r, o)).toList();
  }

  /** The operations that leave a role. */
  private static List<String> losing(Optional<Role> role) {
    if (role.equals(Optional.of(Role.PROMOTED))) {
      return List.of("demote");
    }
    return role.equals(Optional.of(Role.UNPROMOTED)) ? List.of("stop", "promote") : List.of("stop");
  }

  /** The operations that enter a role. */
  private static List<String> gaining(Optional<Role> role) {
    if (role.equals(Optional.of(Role.PROMOTED))) {
      return List.of("promote");
    }
    return role.equals(Optional.of(Role.UNPROMOTED))
        ? List.of("start", "demote")
        : List.of("start");
  }

  private static List<Action> each(ActionGraph graph, Resource r, List<String> operations) {
    List<Action> all = new ArrayList<>();
    for (Resource p : r.primitives()) {
      operations.forEach(operation -> all.addAll(graph.actions(p, operation)));
    }
    return all;
  }
}
