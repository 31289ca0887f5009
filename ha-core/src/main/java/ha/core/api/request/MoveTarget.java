package ha.core.api.request;

import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.call.CallResult.ToCommit;
import ha.core.controller.plan.Decider;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.LedgerEntry.OverrideSet;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Decision.Kind;
import ha.model.plan.Placement;
import ha.model.plan.Plan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the target of a move that names none. Such a move bans the resource from its source, so
 * the resource could not return there if the new node failed. A move with a target bans no node.
 */
public final class MoveTarget {
  private static final Set<Kind> ARRIVALS = Set.of(Kind.MOVE, Kind.MIGRATE, Kind.PROMOTE);

  private MoveTarget() {}

  /** The request is unchanged unless a move to one node gives the same placement as the ban. */
  public static ToCommit addTo(ToCommit request, ApiView view, Decider decider) {
    List<LedgerEntry> entries =
        request.entries().stream()
            .map(entry ->
                entry instanceof OverrideSet set
                        && set.override() instanceof Move move
                        && move.to().isEmpty()
                    ? withTarget(set, move, view, decider)
                    : entry)
            .toList();
    return new ToCommit(entries, request.definitions(), request.answer(), request.checkedVms());
  }

  private static OverrideSet withTarget(OverrideSet ban, Move move, ApiView view, Decider decider) {
    Plan planned = planAfter(ban, view, decider);
    Set<Placement> wanted = placements(planned);
    return targets(move.resource(), planned, view).stream()
        .map(node -> new Move(move.resource(), move.from(), Optional.of(node), move.expires()))
        .map(to -> new OverrideSet(ban.at(), to, ban.author(), ban.reason(), ban.job()))
        .filter(set -> wanted.equals(placements(planAfter(set, view, decider))))
        .findFirst()
        .orElse(ban);
  }

  private static List<NodeName> targets(ResourceId resource, Plan plan, ApiView view) {
    Set<ResourceId> parts =
        new IndexedDefinitions(view.definitions().orElseThrow())
            .primitivesOf(resource).stream().map(Primitive::id).collect(Collectors.toSet());
    return plan.decisions().stream()
        .filter(decision -> parts.contains(decision.base()) && ARRIVALS.contains(decision.kind()))
        .flatMap(decision -> decision.to().stream())
        .distinct()
        .toList();
  }

  private static Set<Placement> placements(Plan plan) {
    return new LinkedHashSet<>(plan.placement());
  }

  private static Plan planAfter(LedgerEntry entry, ApiView view, Decider decider) {
    return PlanSummaries.planAfter(List.of(entry), view.definitions().orElseThrow(), view, decider);
  }
}
