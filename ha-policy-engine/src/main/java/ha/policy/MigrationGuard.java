package ha.policy;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the recorded migrations whose VM a plan would harm, and plans again with those VMs held. A
 * plan that continues all migrations is computed only once.
 */
final class MigrationGuard {
  private MigrationGuard() {}

  /** One run of the scheduler. */
  interface GuardedPlanner {
    Plan plan(Definitions definitions, Set<NodeName> ignoredStandby, Set<VmMigration> endangered);
  }

  static Plan plan(Definitions definitions, Snapshot snapshot, GuardedPlanner planner) {
    List<VmMigration> migrations =
        snapshot.operations().stream()
            .filter(VmMigration.class::isInstance)
            .map(VmMigration.class::cast)
            .toList();
    Set<VmMigration> endangered = new HashSet<>();
    while (true) {
      Plan plan = planner.plan(definitions, Set.of(), endangered);
      List<VmMigration> harmed =
          harmed(plan, migrations).stream().filter(m -> !endangered.contains(m)).toList();
      if (harmed.isEmpty()) {
        return plan;
      }
      if (endangered.addAll(harmed.stream().filter(MigrationGuard::isIrreversible).toList())) {
        continue;
      }
      // Only the standby or move yields. A stop for any other reason still happens.
      Set<NodeName> sources = harmed.stream().map(VmMigration::source).collect(Collectors.toSet());
      List<VmMigration> anyway =
          harmed(planner.plan(withoutMoves(definitions, harmed), sources, endangered), harmed);
      if (!endangered.addAll(harmed.stream().filter(m -> !anyway.contains(m)).toList())) {
        return plan;
      }
    }
  }

  private static boolean isIrreversible(VmMigration migration) {
    return migration.phase() == MigrationPhase.SENDING
        || migration.phase() == MigrationPhase.FINISHING;
  }

  private static List<VmMigration> harmed(Plan plan, List<VmMigration> migrations) {
    if (migrations.isEmpty()) {
      return List.of();
    }
    Map<ResourceId, Decision> decisions = new HashMap<>();
    plan.decisions().forEach(decision -> decisions.put(decision.resource(), decision));
    return migrations.stream()
        .filter(m ->
            Optional.ofNullable(decisions.get(m.resource())).filter(d -> harms(d, m)).isPresent())
        .toList();
  }

  private static boolean harms(Decision decision, VmMigration migration) {
    if (isIrreversible(migration)) {
      boolean continues =
          decision.kind() == Decision.Kind.MIGRATE
              && decision.to().equals(Optional.of(migration.target()));
      return !continues;
    }
    return migration.liveOnly()
        && switch (decision.kind()) {
          case STOP, MOVE, RESTART, RECOVER -> true;
          case STAY, REMAIN_STOPPED, START, MIGRATE, PROMOTE, DEMOTE, RE_PROMOTE, RELOAD -> false;
        };
  }

  private static Definitions withoutMoves(Definitions definitions, List<VmMigration> migrations) {
    Set<String> moves =
        migrations.stream().map(m -> Move.key(m.resource())).collect(Collectors.toSet());
    return definitions.withConstraints(
        definitions.constraints().stream().filter(c -> !moves.contains(c.id())).toList());
  }
}
