package ha.policy.facts;

import ha.model.history.OperationOutcome;
import ha.model.plan.Decision;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.MigrationImpossible;
import ha.model.snapshot.OperationRecord;
import ha.model.vm.VmOperation;
import ha.model.vm.VmOperation.JobLock;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Phase: applies the recorded operations. A phase counts only if the source's history agrees. */
public final class RecordedOperations {
  private final DecisionFacts facts;
  private final List<Resource> running = new ArrayList<>();

  private RecordedOperations(DecisionFacts facts) {
    this.facts = facts;
  }

  /**
   * Call this after all histories have been read.
   *
   * @param endangered the migrations whose VM an ordinary plan would harm
   */
  public static void read(DecisionFacts facts, Set<VmMigration> endangered) {
    RecordedOperations operations = new RecordedOperations(facts);
    for (VmOperation operation : facts.snapshot.operations()) {
      for (Resource named : facts.expand(operation.resource())) {
        for (Resource r : named.primitives()) {
          switch (operation) {
            case VmMigration m -> operations.migration(r, m, endangered.contains(m));
            case JobLock _ -> operations.locked(r);
            case VmOperation.VmEvacuation _ -> {}
          }
        }
      }
    }
    // Holds come last, because they make other VMs look unmanaged.
    operations.running.forEach(operations::holdOnBothNodes);
    facts.failedMigrations.forEach(failed -> MigrationHolds.stay(facts, failed));
  }

  /** A host's shutdown cannot wait for a job, which may take hours. */
  private void locked(Resource r) {
    if (r.active.stream().anyMatch(node -> node.shutdown)
        && facts.snapshot.operations().stream()
            .noneMatch(o ->
                o instanceof VmMigration m && m.holdsLock() && m.resource().equals(r.base()))) {
      r.liveMigration = false;
    }
  }

  private void migration(Resource r, VmMigration migration, boolean endangered) {
    Node source = facts.node(migration.source());
    Node target = facts.node(migration.target());
    if (source == null
        || !source.sound()
        || !(r.active.contains(source) || r.dangling.contains(source))) {
      return;
    }
    boolean sending =
        migration.phase() == MigrationPhase.SENDING
            && hasTransfer(r, source, op -> op.status() == OperationRecord.Status.PENDING);
    if (sending && target != null) {
      r.known.add(target); // A probe would report the partly received VM as a second copy.
    }
    if (r.failed || r.orphan) {
      return;
    }
    switch (migration.phase()) {
      case QUEUED, PREPARING -> {
        if (endangered && r.liveMigration && !source.shutdown) {
          var problem = new MigrationImpossible(r.id, source.name, migration.target());
          facts.failedMigrations.add(new MigrationHolds.FailedSource(r, source, problem));
        }
      }
      case SENDING -> {
        if (sending && endangered) {
          hold(r, migration, source);
        }
      }
      case FINISHING -> {
        if (target != null
            && target.sound()
            && r.managed
            && !source.maintenance
            && !target.maintenance
            && hasTransfer(r, source, OperationOutcome::isAsPlanned)) {
          finish(r, migration, source, target, endangered);
        }
      }
      case FAILED -> r.liveMigration &= !source.shutdown;
    }
  }

  private void finish(
      Resource r, VmMigration migration, Node source, Node target, boolean endangered) {
    if (r.cloneOf().isPresent() || !List.of(source, target).containsAll(r.active)) {
      return;
    }
    if (r.dangling.equals(List.of(source)) && r.active.contains(target)) {
      r.dangling.clear();
      r.finishingStep = "stop";
      hold(r, migration, target);
    } else if (r.partialSent ? endangered : !r.known.contains(target)) {
      r.finishingStep = "migrate_from";
      hold(r, migration, r.partialSent ? target : source);
    }
  }

  private static boolean hasTransfer(Resource r, Node source, Predicate<OperationRecord> state) {
    return source.history().stream()
        .anyMatch(op ->
            op.resource().equals(r.base())
                && op.operation().equals("migrate_to")
                && state.test(op));
  }

  /** The other stages see a VM that runs on one node, and no migration. */
  private void hold(Resource r, VmMigration migration, Node on) {
    r.heldFor = migration;
    r.active.removeIf(node -> node != on && migration.involves(node.name));
    r.partialSource = null;
    r.partialTarget = null;
    r.partialSent = false;
    HistoryReader.pinUnmanaged(r, on);
    running.add(r);
  }

  private void holdOnBothNodes(Resource r) {
    for (Node node : facts.nodes) {
      if (r.heldFor != null && r.heldFor.involves(node.name) && node.sound()) {
        String text =
            "the live migration of " + r + " to " + r.heldFor.target() + " finishes first";
        MigrationHolds.hold(facts, r, node, Reason.of(Decision.AWAITS_MIGRATION, text));
      }
    }
  }
}
