package ha.pacemaker.report;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Decision;
import ha.model.plan.Placement;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.pacemaker.cib.Cib;
import ha.policy.facts.HistoryReader;
import ha.policy.options.OptionValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The resources that Pacemaker's simulation wrongly shows as active after a transition. They are
 * added to our result, because plans are compared with that simulation.
 *
 * <ul>
 *   <li>Resources in a guest that stopped and did not restart. No operation is simulated for them.
 *   <li>Resources that stopped before a recurring operation was canceled. The cancellation is
 *       treated as a result.
 *   <li>Resources that stopped while a start was pending, if the history keeps each operation. The
 *       start remains the latest entry.
 * </ul>
 */
final class SimulationArtifacts {
  private final Plan plan;
  private final Set<NodeName> endedGuests = new HashSet<>();
  private final Set<ResourceId> demoted = new HashSet<>();
  private final Set<ResourceId> promotable = new HashSet<>();
  private final Set<Place> cancelled = new HashSet<>();
  private final Set<Place> stopped = new HashSet<>();
  private final Set<Place> starting = new HashSet<>();

  private record Place(ResourceId resource, NodeName node) {}

  SimulationArtifacts(Definitions definitions, Snapshot snapshot, Plan plan) {
    this.plan = plan;
    definitions.resources().values().forEach(this::promotable);
    plan.actions().forEach(this::note);
    plan.orders()
        .forEach(
            order -> late(plan.actions().get(order.before()), plan.actions().get(order.after())));
    snapshot
        .nodes()
        .forEach((node, state) ->
            state.history().stream()
                .filter(op -> op.operation().equals("start") && op.status() == Status.PENDING)
                .filter(op -> op.callId() < 0)
                .filter(op -> state.attributes().containsKey(HistoryReader.ALL_KEPT))
                .forEach(op -> starting.add(new Place(op.resource(), node))));
  }

  private void promotable(ResourceDefinition definition) {
    boolean is =
        definition instanceof ResourceDefinition.Bundle bundle
            ? bundle.container().promotedMax() > 0
            : definition instanceof ResourceDefinition.Clone
                && OptionValues.flag(
                    Cib.values(definition.options()), OptionNames.Resource.PROMOTABLE, false);
    if (is) {
      definition.primitives().forEach(primitive -> promotable.add(primitive.id()));
    }
  }

  private void note(PlannedAction action) {
    switch (action) {
      case PlannedAction.Milestone m -> {
        m.guest().ifPresent(endedGuests::add);
        if (m.operation().equals("demote")) {
          demoted.add(m.resource());
        }
      }
      case PlannedAction.Operation op -> {
        if (op.operation().equals("stop")) {
          stopped.add(new Place(op.resource(), op.node()));
        }
      }
      case PlannedAction.Fence _,
          PlannedAction.CancelRecurring _,
          PlannedAction.ReleaseNode _,
          PlannedAction.ForgetHistory _,
          PlannedAction.ClearFailures _ -> {}
    }
  }

  private void late(PlannedAction first, PlannedAction then) {
    if (first instanceof PlannedAction.Operation stop
        && stop.operation().equals("stop")
        && then instanceof PlannedAction.CancelRecurring cancel) {
      Place place = new Place(cancel.resource(), cancel.node());
      if (place.equals(new Place(stop.resource(), stop.node()))) {
        cancelled.add(place);
      }
    }
  }

  List<Placement> remnants() {
    List<Placement> remnants = new ArrayList<>();
    for (Decision decision : plan.decisions()) {
      boolean stops = decision.kind() == Decision.Kind.STOP && !decision.blocked();
      for (NodeName node : decision.activeOn()) {
        boolean leaves = stops || !decision.to().map(node::equals).orElse(true);
        if (leaves) {
          if (endedGuests.contains(node)) {
            remnants.add(remnant(decision, node, roleBefore(decision)));
          } else if (in(cancelled, decision, node) || stoppedWhileStarting(decision, node)) {
            remnants.add(remnant(decision, node, Role.STARTED));
          }
        }
      }
    }
    return remnants;
  }

  private static Placement remnant(Decision decision, NodeName node, Role role) {
    return new Placement(decision.resource(), decision.base(), Optional.of(node), role);
  }

  /** An instance that the plan demotes was promoted before. */
  private Role roleBefore(Decision decision) {
    return demoted.contains(decision.resource())
        ? Role.PROMOTED
        : promotable.contains(decision.base()) ? Role.UNPROMOTED : Role.STARTED;
  }

  private boolean stoppedWhileStarting(Decision decision, NodeName node) {
    return in(stopped, decision, node) && in(starting, decision, node);
  }

  /** A history may omit the instance number. */
  private static boolean in(Set<Place> places, Decision decision, NodeName node) {
    return places.contains(new Place(decision.resource(), node))
        || places.contains(new Place(decision.base(), node));
  }
}
