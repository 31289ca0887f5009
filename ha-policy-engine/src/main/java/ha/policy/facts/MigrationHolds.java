package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.message.ProblemKind;
import ha.model.plan.Decision;
import ha.model.plan.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * Leaves a VM and its dependencies as they are, because its migration is running, has failed or is
 * impossible. They count as unmanaged, so the resources that depend on them keep running.
 */
final class MigrationHolds {
  private final DecisionFacts facts;
  private final Node node;
  private final String rule;
  private final Queue<Resource> open = new ArrayDeque<>();
  private final Set<Resource> seen = new HashSet<>();

  private MigrationHolds(DecisionFacts facts, Node node, String rule) {
    this.facts = facts;
    this.node = node;
    this.rule = rule;
  }

  /** A resource that stays on {@code node}, because it cannot migrate. */
  record FailedSource(Resource resource, Node node, ProblemKind problem) {}

  /** Holds the resource and reports the problem. All histories must have been read. */
  static void stay(DecisionFacts facts, FailedSource failed) {
    Resource r = failed.resource();
    if (r.heldFor == null && !hasSecondCopy(r, failed.node())) {
      hold(
          facts,
          r,
          failed.node(),
          Reason.of("blocked", r + " is blocked: " + failed.problem().text()));
      HistoryReader.pinUnmanaged(r, failed.node());
      facts.warn(r, failed.node(), failed.problem());
    }
  }

  /** Holds the VM, and its dependencies on one node. */
  static void hold(DecisionFacts facts, Resource vm, Node node, Reason why) {
    MigrationHolds holds = new MigrationHolds(facts, node, why.rule());
    leaveAlone(vm, why);
    holds.open.add(vm);
    while (!holds.open.isEmpty()) {
      holds.holdNeeds(holds.open.remove());
    }
  }

  /** Such a resource is not held, so that {@code multiple-active} applies. */
  private static boolean hasSecondCopy(Resource r, Node node) {
    return r.active.stream().anyMatch(other -> other != node && other.sound());
  }

  private static void leaveAlone(Resource r, Reason why) {
    r.held = why;
    r.managed = false;
    if (r.failed && !r.blocked) {
      r.block("it has failed, and is in use by a VM that may not be stopped");
    }
  }

  private void holdNeeds(Resource r) {
    Resource in = r.parent;
    if (in != null && in.isGroup()) {
      in.children.stream()
          .takeWhile(member -> member != r)
          .forEach(member -> holdNeeded(member, r));
    }
    for (Constraint constraint : facts.definitions.constraints()) {
      if (constraint instanceof Constraint.Order order && order.kind() == OrderingKind.MANDATORY) {
        if (names(order.then().resource(), r)) {
          holdNeeded(order.first().resource(), r);
        }
      } else if (constraint instanceof Constraint.OrderSets sets
          && sets.kind() == OrderingKind.MANDATORY) {
        earlier(sets, r).forEach(first -> holdNeeded(first, r));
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
          return List.copyOf(before);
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

  private void holdNeeded(ResourceId id, Resource dependent) {
    facts.expand(id).forEach(named -> named.primitives().forEach(p -> holdNeeded(p, dependent)));
  }

  private void holdNeeded(Resource needed, Resource dependent) {
    if (!needed.active.contains(node) || hasSecondCopy(needed, node) || !seen.add(needed)) {
      return;
    }
    if (needed.held == null) {
      String text = "%s is blocked: %s depends on this resource and stays on %s";
      if (rule.equals(Decision.AWAITS_MIGRATION)) {
        text = "%s is needed by %s on %s until a live migration has ended";
      }
      leaveAlone(needed, Reason.of(rule, text.formatted(needed, dependent, node)));
    }
    open.add(needed);
  }
}
