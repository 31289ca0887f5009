package ha.core.controller.plan;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.vm.VmOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Ignores an evacuation in every plan in which it would interrupt a resource. The cluster can
 * change between the check of an evacuation and its execution.
 */
public final class EvacuationGuard {
  private EvacuationGuard() {}

  static Plan plan(
      Definitions definitions,
      List<VmOperation> operations,
      Function<Definitions, Plan> scheduler) {
    Plan plan = scheduler.apply(definitions);
    Set<String> moves =
        operations.stream()
            .filter(o -> o instanceof VmOperation.VmEvacuation e && isUnfinished(e, plan))
            .map(o -> OperatorOverride.Move.key(o.resource()))
            .collect(Collectors.toSet());
    List<Constraint> others = new ArrayList<>(definitions.constraints());
    if (!others.removeIf(constraint -> moves.contains(constraint.id()))) {
      return plan;
    }
    Set<ResourceId> interrupted = interrupted(plan, definitions);
    if (interrupted.isEmpty()) {
      return plan;
    }
    Plan without = scheduler.apply(definitions.withConstraints(others));
    return interrupted(without, definitions).containsAll(interrupted) ? plan : without;
  }

  private static boolean isUnfinished(VmOperation.VmEvacuation evacuation, Plan plan) {
    return plan.decisions().stream()
        .filter(decision -> decision.resource().equals(evacuation.resource()))
        .flatMap(decision -> decision.activeOn().stream())
        .anyMatch(node -> !node.equals(evacuation.target()));
  }

  /** A failed step of a live migration of the VM that has not been cleaned up. */
  public static Optional<ClusterRecord.FailureFact> failure(
      OperatorOverride.Move move, Definitions definitions, ClusterRecord record) {
    return record.failures().stream()
        .filter(failure ->
            switch (failure.operation()) {
              case "migrate_to", "migrate_from" -> failure.resource().equals(move.resource());
              case "promote" ->
                  move.to().equals(Optional.of(failure.node()))
                      && move.resource()
                          .equals(
                              MigrationVolumes.of(definitions)
                                  .get(new ResourceId(failure.resource().base())));
              default -> false;
            })
        .findFirst();
  }

  /** A failed evacuation has no effect, so that it is not retried before it is removed. */
  static boolean hasFailed(OverrideFact fact, Definitions definitions, ClusterRecord record) {
    return fact.override() instanceof OperatorOverride.Move move
        && move.evacuates()
        && failure(move, definitions, record).isPresent();
  }

  /** The resources that a plan stops or demotes, except for volumes that follow their VM. */
  public static Set<ResourceId> interrupted(Plan plan, Definitions definitions) {
    Set<ResourceId> volumes = MigrationVolumes.of(definitions).keySet();
    return plan.decisions().stream()
        .filter(decision ->
            switch (decision.kind()) {
              case RESTART, RECOVER, MOVE, STOP, RE_PROMOTE -> true;
              case DEMOTE -> !volumes.contains(decision.base());
              case STAY, REMAIN_STOPPED, START, MIGRATE, PROMOTE, RELOAD -> false;
            })
        .map(Decision::base)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
