package ha.policy.actions;

import ha.model.plan.Reason;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Resource;
import java.util.List;

/**
 * Phase: milestones of groups and clones. {@code start} comes before any part starts, {@code
 * running} after all have; likewise {@code stop} and {@code stopped}, {@code promote} and {@code
 * promoted}, {@code demote} and {@code demoted}.
 */
public final class CollectiveActions {
  private CollectiveActions() {}

  public static void create(ActionGraph graph) {
    for (Resource r : graph.places.resources) {
      create(graph, r);
    }
  }

  private static void create(ActionGraph graph, Resource r) {
    r.children.forEach(child -> create(graph, child));
    switch (r.variant) {
      case PRIMITIVE -> {}
      case GROUP -> {
        milestones(graph, r, r.inPromotable());
        members(graph, r);
      }
      case CLONE -> {
        milestones(graph, r, r.promotable);
        copies(graph, r, "instance");
      }
      case BUNDLE -> {
        milestones(graph, r, r.promotable);
        r.children.stream()
            .filter(Resource::isPrimitive)
            .forEach(part -> StartActions.of(graph, part));
        copies(graph, r, "container");
        BundleActions.order(graph, r);
      }
    }
  }

  private static void milestones(ActionGraph graph, Resource r, boolean promotable) {
    for (String operation : Milestones.operations(promotable)) {
      graph.order(graph.milestone(r, operation), graph.end(r, operation));
      if (r.isClone() && r.notify) {
        graph.order(
            graph.end(r, operation), graph.notified(r, operation), Flag.THEN_TOO, Flag.NEEDS_FIRST);
      }
    }
    graph.order(graph.milestone(r, "stopped"), graph.milestone(r, "start"));
    if (promotable) {
      graph.order(graph.milestone(r, "demoted"), graph.milestone(r, "stop"));
      graph.order(graph.milestone(r, "demoted"), graph.milestone(r, "start"));
      graph.order(graph.milestone(r, "demoted"), graph.milestone(r, "promote"));
      graph.order(graph.milestone(r, "running"), graph.milestone(r, "promote"));
      graph.order(graph.milestone(r, "stopped"), graph.milestone(r, "promote"));
    }
  }

  private static void members(ActionGraph graph, Resource group) {
    Resource previous = null;
    Resource lastActive = null;
    for (Resource member : group.children) {
      StartActions.of(graph, member);
      up(graph, group, member, "start", Flag.NEEDS_FIRST);
      down(graph, group, member, "stop");
      if (group.inPromotable()) {
        up(graph, group, member, "promote", Flag.NEEDS_FIRST);
        down(graph, group, member, "demote");
      }
      if (previous != null && group.ordered) {
        chain(graph, group, previous, member);
      }
      if (lastActive != null && lastActive != previous && group.ordered) {
        downChain(graph, group, lastActive, member);
      }
      previous = member;
      if (member.role.isActive()) {
        lastActive = member;
      }
    }
  }

  /** A member starts after the one before it, and stops before it. */
  private static void chain(ActionGraph graph, Resource group, Resource previous, Resource member) {
    String id = group.definition.id().value();
    graph.order(
        List.of(StartActions.of(graph, previous)),
        graph.actions(member, "start"),
        id,
        group.position(),
        Flag.THEN_TOO,
        Flag.NEEDS_FIRST);
    graph.order(
        graph.actions(previous, "promote"),
        graph.actions(member, "promote"),
        Flag.THEN_TOO,
        Flag.NEEDS_FIRST);
    downChain(graph, group, previous, member);
  }

  private static void downChain(
      ActionGraph graph, Resource group, Resource previous, Resource member) {
    String id = group.definition.id().value();
    for (String down : List.of("stop", "demote")) {
      graph.order(
          graph.actions(member, down),
          graph.actions(previous, down),
          id,
          group.position(),
          Flag.FIRST_TOO,
          Flag.NEEDS_FIRST_DONE);
    }
  }

  /** Orders the instances of a clone or the containers of a bundle. */
  private static void copies(ActionGraph graph, Resource whole, String called) {
    Action running = graph.milestone(whole, "running");
    running.requiredRunnable = 1;
    boolean any = false;
    for (Resource copy : whole.copies()) {
      any |= up(graph, whole, copy, "start", Flag.NEEDS_SOME);
      down(graph, whole, copy, "stop");
      if (whole.promotable) {
        up(graph, whole, copy, "promote", Flag.NEEDS_SOME);
        down(graph, whole, copy, "demote");
      }
    }
    if (whole.ordered) {
      oneAfterAnother(graph, whole.copies());
    }
    if (!any) {
      running.forbid(Reason.of("no-instance", "no " + called + " of " + whole + " can run"));
    }
    neverPromoted(graph, whole);
  }

  /** Blocks actions that wait for a promotion if no instance will be promoted. */
  private static void neverPromoted(ActionGraph graph, Resource whole) {
    if (whole.promotable && graph.actions(whole.acting("promote"), "promote").isEmpty()) {
      graph
          .milestone(whole, "promoted")
          .forbid(Reason.of("no-instance", "no instance of " + whole + " can be promoted"));
    }
  }

  /** Orders each instance against all earlier ones, because any of them may have no action. */
  private static void oneAfterAnother(ActionGraph graph, List<Resource> instances) {
    for (int i = 1; i < instances.size(); i++) {
      Resource later = instances.get(i);
      for (Resource earlier : instances.subList(0, i)) {
        for (String up : List.of("start", "promote")) {
          graph.order(graph.ends(earlier, up), graph.actions(later, up));
        }
        for (String down : List.of("stop", "demote")) {
          graph.order(graph.ends(later, down), graph.actions(earlier, down));
        }
      }
    }
  }

  private static boolean up(
      ActionGraph graph, Resource whole, Resource part, String operation, Flag completeness) {
    List<Action> begins = graph.actions(part, operation);
    for (Action begin : begins) {
      graph.order(graph.milestone(whole, operation), begin, Flag.FIRST_TOO, Flag.NEEDS_FIRST);
    }
    for (Action end : graph.ends(part, operation)) {
      graph.order(end, graph.end(whole, operation), Flag.THEN_TOO, completeness);
    }
    return !begins.isEmpty();
  }

  private static void down(ActionGraph graph, Resource whole, Resource part, String operation) {
    for (Action begin : graph.actions(part, operation)) {
      graph.order(graph.milestone(whole, operation), begin, Flag.FIRST_TOO);
    }
    for (Action end : graph.ends(part, operation)) {
      graph.order(end, graph.end(whole, operation), Flag.THEN_TOO, Flag.NEEDS_FIRST_DONE);
    }
  }
}
