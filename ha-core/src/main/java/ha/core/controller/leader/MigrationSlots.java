package ha.core.controller.leader;

import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.ResourceId;
import ha.model.definition.OptionNames;
import ha.model.plan.PlannedAction.Operation;
import ha.model.vm.VmOperation.VmMigration;
import ha.policy.options.OptionValues;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Enforces {@code migration-limit}. The promotion that prepares a migration also waits for a slot,
 * so that the volume of a waiting VM keeps one Primary. Valid until the next action begins.
 */
final class MigrationSlots {
  private final long limit;
  private final Collection<VmMigration> recorded;
  private final Map<String, VmMigration> occupied = new TreeMap<>();

  MigrationSlots(
      IndexedDefinitions indexed,
      Collection<VmMigration> recorded,
      Collection<MemberState> members) {
    this.limit =
        OptionValues.amount(
            indexed.definitions().clusterOptionWithoutRule(OptionNames.Cluster.MIGRATION_LIMIT));
    this.recorded = recorded.stream().filter(VmMigration::holdsLock).toList();
    // An idle migration takes no slot, because an ordering may make it wait for another migration.
    Set<ResourceId> busy =
        members.stream()
            .flatMap(member -> member.inFlight().stream())
            .filter(operation -> operation.interval().isZero())
            .map(operation -> indexed.vmOf(operation.resource()).orElse(operation.resource()))
            .collect(Collectors.toSet());
    this.recorded.stream().filter(m -> busy.contains(m.resource())).forEach(this::occupy);
  }

  /** The migration that the action prepares or performs. */
  static Optional<VmMigration> neededBy(
      Operation action, PreparedPlan plan, IndexedDefinitions indexed) {
    if (!action.operation().equals("promote")) {
      return PreparedPlan.migrationOf(action);
    }
    return indexed
        .vmOf(action.resource())
        .flatMap(vm ->
            plan.migrations().stream()
                .filter(m -> m.resource().equals(vm) && m.target().equals(action.node()))
                .findFirst());
  }

  boolean hasStarted(VmMigration migration) {
    return recorded.stream().anyMatch(other -> other.key().equals(migration.key()));
  }

  boolean isFreeFor(VmMigration migration) {
    return Stream.of(migration.source(), migration.target())
        .allMatch(node ->
            occupied.values().stream()
                    .filter(other -> other.involves(node) && !other.key().equals(migration.key()))
                    .count()
                < limit);
  }

  void occupy(VmMigration migration) {
    occupied.put(migration.key(), migration);
  }
}
