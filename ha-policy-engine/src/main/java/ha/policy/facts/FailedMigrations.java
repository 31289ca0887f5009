package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.plan.ResourceProblems.LiveMigrationFailed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * What a migration that failed has left where it is, and all that it stands on there: nothing of it
 * is stopped, so that the domain keeps its disks.
 */
final class FailedMigrations {
  private final DecisionFacts facts;
  private final Queue<Resource> held = new ArrayDeque<>();

  private FailedMigrations(DecisionFacts facts) {
    this.facts = facts;
  }

  /** A resource whose migration from {@code node} has failed, with {@code on-fail: stay}. */
  record FailedSource(Resource resource, Node node, LiveMigrationFailed problem) {}

  /** False if there is a second copy, to which {@code multiple-active} must be able to react. */
  private boolean hold(Resource r, Node node, String why) {
    if (r.active.stream().anyMatch(other -> other != node && other.online && !other.unclean)) {
      return false;
    }
    r.block(why);
    r.staysOn = node;
    held.add(r);
    return true;
  }

  /** Blocks these resources and their dependencies. All histories must have been read. */
  static void spread(DecisionFacts facts) {
    FailedMigrations migrations = new FailedMigrations(facts);
    for (FailedSource failed : facts.failedMigrations) {
      if (migrations.hold(failed.resource(), failed.node(), failed.problem().text())) {
        HistoryReader.pinUnmanaged(failed.resource(), failed.node());
        facts.warn(failed.resource(), failed.node(), failed.problem());
      }
    }
    while (!migrations.held.isEmpty()) {
      migrations.holdNeeds(migrations.held.remove());
    }
  }

  private void holdNeeds(Resource r) {
    Resource in = r.parent;
    if (in != null && in.isGroup()) {
      in.children.stream().takeWhile(member -> member != r).forEach(member -> hold(member, r));
    }
    for (Constraint constraint : facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Order order && order.kind() == OrderingKind.MANDATORY) {
        if (names(order.then().resource(), r)) {
          hold(order.first().resource(), r);
        }
      } else if (constraint instanceof Constraint.OrderSets sets
          && sets.kind() == OrderingKind.MANDATORY) {
        earlier(sets, r).forEach(first -> hold(first, r));
      }
    }
  }

  /** Members of sets that come before the resource. */
  private List<ResourceId> earlier(Constraint.OrderSets constraint, Resource r) {
    List<ResourceId> before = new ArrayList<>();
    for (ResourceSet set : constraint.sets()) {
      List<ResourceId> inSet = new ArrayList<>();
      for (ResourceId member : set.members()) {
        if (names(member, r)) {
          before.addAll(set.sequential() ? inSet : List.of());
          return before;
        }
        inSet.add(member);
      }
      before.addAll(inSet);
    }
    return List.of();
  }

  /** Whether the name means the resource, or what it is a part of. */
  private boolean names(ResourceId id, Resource r) {
    for (Resource named : facts.expand(id)) {
      for (Resource up = r; up != null; up = up.parent) {
        if (up == named) {
          return true;
        }
      }
    }
    return false;
  }

  private void hold(ResourceId id, Resource dependent) {
    facts.expand(id).forEach(named -> named.primitives().forEach(p -> hold(p, dependent)));
  }

  private void hold(Resource needed, Resource dependent) {
    Node node = dependent.staysOn;
    if (node != null && needed.staysOn == null && needed.active.contains(node)) {
      hold(needed, node, dependent + " depends on this resource and stays on " + node);
    }
  }
}
