package ha.policy.ordering;

import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Milestones;
import ha.policy.actions.Ordering;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Phases: marks the moves that could be live, and after the ordering turns the remaining ones into
 * {@code migrate_to} on the source, {@code migrate_from} on the target and a stop on the source.
 */
public final class Migrations {
  private final ActionGraph graph;

  private Migrations(ActionGraph graph) {
    this.graph = graph;
  }

  /** Marks the stops and starts that could be part of a live migration. */
  public static void mark(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      if (!r.isPrimitive()) {
        for (String name : Milestones.OF_STOP) {
          graph.actions(r, name).forEach(milestone -> milestone.migratable = true);
        }
      }
      if (candidate(graph, r)) {
        Node source = graph.places.current(r);
        graph.migrating.add(r);
        for (Action stop : graph.actions(r, "stop")) {
          stop.migratable = stop.node == source || stop.node == graph.places.arrivingAt(r);
        }
        graph.actions(r, "start").forEach(start -> start.migratable = true);
      }
    }
  }

  private static boolean candidate(ActionGraph graph, Resource r) {
    Node source = graph.places.current(r);
    boolean partial = graph.places.arrivingAt(r) != null;
    return r.isPrimitive()
        && graph.places.mayMigrate(r)
        && r.managed
        && !r.failed
        && source != null
        && source.sound()
        && graph.assigned(r) != null
        && graph.assigned(r) != source
        && r.dangling.isEmpty()
        && r.role.isActive()
        && graph.nextRole(r) == r.role // a role change requires a restart
        && (r.active.size() == 1 || partial);
  }

  /** Turns the marked moves into migrations where that is still possible. */
  public static void apply(ActionGraph graph) {
    Migrations migrations = new Migrations(graph);
    graph.migrating.removeIf(r -> !migrations.possible(r));
    List<Resource> migrating = List.copyOf(graph.migrating);
    migrating.forEach(migrations::create);
    migrating.forEach(migrations::order);
    List<Resource> wholes =
        migrating.stream().flatMap(r -> Stream.ofNullable(r.parent)).distinct().toList();
    wholes.forEach(migrations::startsBeforeItStopped);
    wholes.stream().filter(Resource::isGroup).forEach(migrations::passes);
    graph.facts.primitives.forEach(migrations::finish);
  }

  /**
   * Adds the next step of a held migration. It does not affect the guest, so it has no ordering.
   */
  private void finish(Resource r) {
    if (r.finishingStep == null || r.heldFor == null || r.held == null) {
      return;
    }
    Node source = graph.facts.node(r.heldFor.source());
    Node target = graph.facts.node(r.heldFor.target());
    if (graph.probes(r).stream().anyMatch(probe -> probe.node == target && probe.planned())) {
      return;
    }
    boolean arrived = r.finishingStep.equals("stop");
    Action step = graph.operation(r, r.finishingStep, arrived ? source : target);
    if (!arrived) {
      step.migrationSource = source;
      step.migrationTarget = target;
    }
    step.require(r.held);
  }

  private boolean possible(Resource r) {
    @Nullable Action stop = graph.action(r, "stop", graph.places.current(r));
    @Nullable Action start = graph.action(r, "start", graph.assigned(r));
    return graph.assigned(r) != null
        && stop != null
        && start != null
        && stop.migratable
        && start.migratable
        && stop.required
        && stop.runnable
        && start.required
        && start.runnable;
  }

  private void create(Resource r) {
    Node source = graph.places.current(r);
    Node target = graph.assigned(r);
    Action start = only(r, "start", target);
    Reason why = start.reason == null ? Reason.of("move", r + " moves to " + target) : start.reason;
    Action from = graph.operation(r, "migrate_from", target);
    Action to = r.partialSent ? from : graph.operation(r, "migrate_to", source);
    for (Action half : List.of(to, from)) {
      half.migrationSource = source;
      half.migrationTarget = target;
      half.require(why);
    }
    start.pseudo = true;
    Action atTarget = graph.action(r, "stop", target);
    if (atTarget != null) {
      atTarget.dropped = true;
    }
  }

  private void order(Resource r) {
    Action start = only(r, "start", graph.assigned(r));
    Action stop = only(r, "stop", graph.places.current(r));
    Action from = only(r, "migrate_from", graph.assigned(r));
    Action to = r.partialSent ? from : only(r, "migrate_to", graph.places.current(r));
    for (Ordering ordering : List.copyOf(start.incoming)) {
      Action first = ordering.first;
      Resource other = first.resource;
      boolean own = other == r && !first.operation.equals("monitor");
      if (own || ordering.has(Flag.UNORDERED)) {
        continue;
      }
      if (other != null && graph.migrating.contains(other) && first.operation.equals("start")) {
        first = only(other, "migrate_from", graph.assigned(other));
      }
      boolean within = other != null && other.parent == r.parent;
      boolean groupFirst = r.parent != null && r.parent.isGroup() && !within;
      boolean trade = ordering.flags.length == 0 && !first.operation.equals("monitor");
      if (groupFirst || trade) { // its group may have to move first, or two may swap nodes
        graph.order(first, to, Flag.GIVES_WAY);
      } else {
        before(first, to, ordering);
      }
    }
    for (Ordering ordering : List.copyOf(stop.incoming)) {
      Resource other = ordering.first.resource;
      boolean goesToo =
          other != null
              && graph.migrating.contains(other)
              && !ordering.first.operation.equals("monitor");
      if (other != r && !goesToo && !ordering.has(Flag.UNORDERED)) {
        before(ordering.first, to, ordering);
      }
    }
    probes(r).forEach(probe -> graph.order(probe, to));
    graph.order(to, from);
    graph.order(from, stop, Flag.NEEDS_FIRST);
    graph.order(from, start);
  }

  /** A clone instance starts only after all instances have been probed. */
  private List<Action> probes(Resource r) {
    return r.cloneOf().stream()
        .flatMap(clone -> clone.primitives().stream())
        .flatMap(instance -> graph.probes(instance).stream())
        .toList();
  }

  /**
   * A group or clone starts after it has stopped, but a migrating member stops only after it has
   * arrived. The start therefore waits for the stops of the other members instead.
   */
  private void startsBeforeItStopped(Resource whole) {
    Action start = graph.milestone(whole, "start");
    Action stopped = graph.milestone(whole, "stopped");
    for (Ordering ordering : List.copyOf(start.incoming)) {
      if (ordering.first == stopped) {
        graph.waive(ordering);
        whole.children.stream()
            .filter(part -> !graph.migrating.contains(part))
            .flatMap(part -> graph.actions(part, "stop").stream())
            .forEach(stop -> graph.order(stop, start));
      }
    }
  }

  /** Requires the milestones of a group whose members migrate, for actions that wait for them. */
  private void passes(Resource group) {
    for (String name : List.of("stop", "stopped", "start", "running")) {
      graph.milestone(group, name).require(Reason.of("move", group + " moves"));
    }
  }

  private void before(Action first, Action to, Ordering because) {
    Flag[] flags = because.has(Flag.GIVES_WAY) ? new Flag[] {Flag.GIVES_WAY} : new Flag[0];
    graph.order(first, to, because.definition, because.position, flags);
  }

  private Action only(Resource r, String operation, @Nullable Node node) {
    Action action = graph.action(r, operation, node);
    if (action == null) {
      throw new IllegalStateException(r + " migrates without " + operation);
    }
    return action;
  }
}
