package ha.daemon.controller.leader;

import ha.daemon.controller.state.InFlight;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.OptionNames;
import ha.model.plan.PlannedAction.Operation;
import ha.policy.options.OptionValues;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Enforces {@code migration-limit}. The promotion that prepares a migration also waits for a slot,
 * so that the volume of a waiting VM keeps one Primary. Valid until the next action begins.
 */
final class MigrationSlots {
  private final long limit;
  private final Map<NodeName, Set<ResourceId>> migrating = new HashMap<>();

  /** The steps before and after a transfer. They delay only the next promotion. */
  private final Map<NodeName, Set<ResourceId>> preparing = new HashMap<>();

  MigrationSlots(Definitions definitions, Collection<MemberState> members) {
    limit =
        OptionValues.amount(
            definitions.clusterOptionWithoutRule(OptionNames.Cluster.MIGRATION_LIMIT));
    for (MemberState member : members) {
      member.inFlight().stream()
          .map(InFlight::action)
          .filter(action ->
              needsSlot(action)
                  || notifiesVolume(action)
                  || action.operation().equals("migrate_from"))
          .forEach(this::occupy);
    }
  }

  static boolean needsSlot(Operation action) {
    return isMigration(action) || action.environment().containsKey(MigrationVolumes.BESIDE_SOURCE);
  }

  static boolean isMigration(Operation action) {
    return action.operation().equals("migrate_to");
  }

  /** A notification comes between the promotion and the migration. */
  private static boolean notifiesVolume(Operation action) {
    return "post".equals(action.environment().get(Operation.NOTIFY_TYPE))
        && action.environment().containsKey(MigrationVolumes.ENABLED);
  }

  boolean isFreeFor(Operation action) {
    return nodes(action).stream()
        .allMatch(node ->
            count(migrating, node) + (isMigration(action) ? 0 : count(preparing, node)) < limit);
  }

  void occupy(Operation action) {
    for (NodeName node : nodes(action)) {
      (isMigration(action) ? migrating : preparing)
          .computeIfAbsent(node, _ -> new HashSet<>())
          .add(action.resource());
    }
  }

  private static int count(Map<NodeName, Set<ResourceId>> resources, NodeName node) {
    return resources.getOrDefault(node, Set.of()).size();
  }

  private static List<NodeName> nodes(Operation action) {
    Optional<NodeName> peer =
        Optional.ofNullable(action.environment().get(MigrationVolumes.BESIDE_SOURCE))
            .map(NodeName::new)
            .or(action::migrationTarget);
    return Stream.concat(Stream.of(action.node()), peer.stream()).toList();
  }
}
