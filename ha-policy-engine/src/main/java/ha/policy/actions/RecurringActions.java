package ha.policy.actions;

import ha.model.Role;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.HistoryReader;
import ha.policy.facts.Node;
import ha.policy.facts.OperationOptions;
import ha.policy.facts.RecurringOperations;
import ha.policy.facts.Resource;
import ha.policy.options.OptionValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Phase: schedules and cancels recurring operations according to each resource's role. */
public final class RecurringActions {
  private final ActionGraph graph;

  private RecurringActions(ActionGraph graph) {
    this.graph = graph;
  }

  public static void create(ActionGraph graph) {
    RecurringActions recurring = new RecurringActions(graph);
    for (Resource r : graph.facts.primitives) {
      if (!r.maintenance) {
        recurring.wanted(r);
        recurring.elsewhere(r);
      }
    }
    recurring.cancelUnwanted();
  }

  /** Schedules monitors for the role "stopped" on the nodes where the resource must not run. */
  private void elsewhere(Resource r) {
    if (!r.unique || r.blocked || r.heldFor != null) {
      return;
    }
    for (OperationDefinition operation : OperationOptions.operations(r)) {
      if (!recurs(r, operation)
          || !whenStopped(OperationOptions.options(graph.facts, r, operation))) {
        continue;
      }
      for (Node node : graph.facts.nodes) {
        boolean there = node == graph.assigned(r) && graph.nextRole(r).isActive();
        if (!there && node.sound() && !node.pending) {
          whenStopped(r, node, operation);
        }
      }
    }
  }

  private void whenStopped(Resource r, Node node, OperationDefinition operation) {
    Action recurring = graph.operation(r, operation.name(), operation.interval(), node);
    recurring.expectedExitCode = OcfExitCode.NOT_RUNNING;
    begin(recurring, r, node, "stopped " + r.base());
    for (Action stop : graph.actions(r, "stop")) {
      if (stop.node == node) {
        graph.order(stop, recurring, Flag.THEN_TOO, Flag.NEEDS_FIRST);
      }
    }
    graph.order(graph.actions(r, "monitor"), List.of(recurring));
  }

  private void wanted(Resource r) {
    Node node = graph.assigned(r);
    Role next = graph.nextRole(r);
    boolean lost = node != null && node.unclean && !node.remote();
    if (node == null || lost || !next.isActive() || r.blocked || r.heldFor != null) {
      return;
    }
    for (OperationDefinition operation : OperationOptions.operations(r)) {
      if (recurs(r, operation) && fits(OperationOptions.options(graph.facts, r, operation), next)) {
        create(r, node, next, operation);
      }
    }
  }

  private boolean recurs(Resource r, OperationDefinition operation) {
    return !operation.interval().isZero()
        && !OperationOptions.ambiguous(r, operation)
        && enabled(r, operation);
  }

  /** A monitor without role is for every role but promoted. */
  private static boolean fits(Map<String, String> options, Role next) {
    Role role = OperationOptions.role(options).orElse(null);
    return role == null ? next != Role.PROMOTED : role == next;
  }

  private void create(Resource r, Node node, Role next, OperationDefinition operation) {
    Action recurring = graph.operation(r, operation.name(), operation.interval(), node);
    recurring.expectedExitCode =
        next == Role.PROMOTED ? OcfExitCode.RUNNING_PROMOTED : OcfExitCode.OK;
    Runnability.check(graph, recurring);
    begin(recurring, r, node, r.base().value());
    if (!r.managed) {
      return;
    }
    graph.order(graph.actions(r, "start"), List.of(recurring), Flag.THEN_TOO, Flag.NEEDS_FIRST);
    if (next == Role.PROMOTED) {
      graph.actions(r, "promote").forEach(p -> graph.order(p, recurring, Flag.NEEDS_FIRST));
    } else if (HistoryReader.isPacemakers(node.attributes)) {
      graph.actions(r, "demote").forEach(demote -> graph.order(demote, recurring));
    } else {
      // Without its demotion, the instance would fail the monitor of the unpromoted role.
      graph
          .actions(r, "demote")
          .forEach(demote -> graph.order(demote, recurring, Flag.NEEDS_FIRST));
    }
  }

  /** Requires the operation if it is not active yet or must be rescheduled. */
  private void begin(Action recurring, Resource r, Node node, String what) {
    String key =
        RecurringOperations.key(r, recurring.operation, recurring.interval.toMillis(), node);
    if (!graph.facts.recurring.containsKey(key) || graph.redefinitions.repeated.contains(key)) {
      String text = recurring.operation + " of " + what + " is not scheduled yet";
      recurring.require(Reason.of("recurring", text));
    }
  }

  private void cancelUnwanted() {
    for (DecisionFacts.ActiveRecurring active : graph.facts.recurring.values()) {
      Resource r = active.resource();
      Optional<OperationDefinition> definition =
          OperationOptions.find(r, active.operation(), active.interval());
      String name = active.operation() + " of " + r.base();
      boolean there = r.active.contains(active.node()) && !r.orphan;
      if (there && (active.node().maintenance || inMaintenance(r))) {
        if (looksAt(r, active.node())) {
          cancel(active, name + " is paused during maintenance", "stop");
        }
      } else if (definition.isEmpty() || !enabled(r, definition.get())) {
        // A bundle's connection is treated as placed even if it will not run.
        boolean placed = graph.assigned(r) != null || (r.isConnection() && r.inBundle());
        if (there
            && placed
            && active.node().availableFor(r)
            && graph.facts.options.stopOrphanOperations()) {
          cancel(active, name + " is no longer configured", "stop");
          HistoryCleanup.changed(graph, r, active.node());
        }
      } else if (!active.begun() && forAnotherRole(r, active.node(), definition.get())) {
        cancel(active, name + " is configured for another role", "start", "promote", "demote");
      }
    }
  }

  /** Whether the resource or the cluster is in maintenance, ignoring node maintenance. */
  private boolean inMaintenance(Resource r) {
    return graph.facts.options.maintenance()
        || OptionValues.flag(r.options, OptionNames.Resource.MAINTENANCE, false);
  }

  /** No cancellation is needed on a node that will be evacuated or fenced. */
  private boolean looksAt(Resource r, Node node) {
    return node.availableFor(r) || (node.maintenance && !node.unclean && reached(node));
  }

  private boolean reached(Node node) {
    return node.connection.stream()
        .flatMap(connection -> connection.active.stream().limit(1))
        .allMatch(host -> host.online);
  }

  private boolean enabled(Resource r, OperationDefinition operation) {
    return OperationOptions.enabled(OperationOptions.options(graph.facts, r, operation));
  }

  private boolean forAnotherRole(Resource r, Node node, OperationDefinition operation) {
    Role next = graph.nextRole(r);
    Map<String, String> options = OperationOptions.options(graph.facts, r, operation);
    return node == graph.assigned(r)
        && next.isActive()
        && !OperationOptions.ambiguous(r, operation)
        && !fits(options, next)
        && !(restartsInSameRole(r, node, next) && !whenStopped(options));
  }

  /** A restart that keeps the role cancels the monitors implicitly. */
  private boolean restartsInSameRole(Resource r, Node node, Role next) {
    @Nullable Action start = graph.action(r, "start", node);
    return r.managed && start != null && start.required && r.role.compareTo(next) <= 0;
  }

  private static boolean whenStopped(Map<String, String> options) {
    return OperationOptions.role(options).equals(Optional.of(Role.STOPPED));
  }

  /** Cancels the operation before a role change, but after a stop, which ends it anyway. */
  private void cancel(DecisionFacts.ActiveRecurring active, String why, String... changes) {
    Resource r = active.resource();
    Action cancel =
        graph.make(Action.Kind.CANCEL, r, active.operation(), active.interval(), active.node());
    cancel.require(Reason.of("recurring", why));
    for (String operation : changes) {
      Action change = graph.action(r, operation, cancel.node);
      if (change != null && operation.equals("stop")) {
        graph.order(change, cancel);
      } else if (change != null) {
        graph.order(cancel, change);
      }
    }
  }
}
