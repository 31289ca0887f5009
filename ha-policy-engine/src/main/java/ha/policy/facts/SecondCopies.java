package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.OptionNames;
import ha.model.history.OperationOutcome;
import ha.model.plan.ResourceProblems.MultipleActive;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.vm.VmOperation;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Phase: finds the copies that only a probe has seen, of resources that the cluster has started or
 * monitors on another node. If that original is healthy, only the copy is stopped.
 */
public final class SecondCopies {
  private SecondCopies() {}

  public static void read(DecisionFacts facts) {
    for (Node node : facts.nodes) {
      for (ResourceId id : onlyFound(node)) {
        facts
            .named(id.value())
            .filter(SecondCopies::keepsOriginal)
            .ifPresent(r -> r.secondCopies.add(node));
      }
    }
    if (facts.primitives.stream().allMatch(r -> r.secondCopies.isEmpty())) {
      return;
    }
    Set<ResourceId> originals = new HashSet<>();
    Set<ResourceId> migrating = new HashSet<>();
    for (Node node : facts.nodes) {
      for (OperationRecord op : node.history()) {
        if (mayHaveSent(op)) {
          migrating.add(op.resource());
        } else if (showsOriginal(op)) {
          originals.add(op.resource());
        }
      }
    }
    for (VmOperation operation : facts.snapshot.operations()) {
      if (operation instanceof VmOperation.VmMigration migration
          && migration.phase() != VmOperation.MigrationPhase.QUEUED) {
        migrating.add(migration.resource());
      }
    }
    for (Resource r : facts.primitives) {
      if (!originals.contains(r.id) || migrating.contains(r.id)) {
        r.secondCopies.clear();
      }
    }
  }

  static boolean isOn(DecisionFacts facts, ResourceId id, Node node) {
    Resource r = facts.byName.get(id.value());
    return r != null && r.secondCopies.contains(node);
  }

  /**
   * The resources that a monitor has unexpectedly found running, and that nothing but a stop has
   * followed.
   */
  private static Set<ResourceId> onlyFound(Node node) {
    Set<ResourceId> found = new LinkedHashSet<>();
    if (HistoryReader.isPacemakers(node.attributes)) {
      return found;
    }
    for (OperationRecord op : node.history()) {
      boolean expectsNothing =
          op.key().probes()
              || (op.key().recurs() && op.expectedExitCode() == OcfExitCode.NOT_RUNNING);
      if (expectsNothing
          && op.status() == OperationRecord.Status.DONE
          && OperationOutcome.exitCode(op) == OcfExitCode.OK) {
        found.add(op.resource());
      } else if (!found.isEmpty() && !op.operation().equals("stop")) {
        found.remove(op.resource());
      }
    }
    return found;
  }

  /** An agent reports a failed migration only while the source still has the VM. */
  private static boolean mayHaveSent(OperationRecord op) {
    return op.operation().equals("migrate_to")
        && (op.status() != OperationRecord.Status.DONE || op.exitCode() == OcfExitCode.OK);
  }

  private static boolean showsOriginal(OperationRecord op) {
    return op.operation().equals("start")
        || op.operation().equals("migrate_from")
        || (op.key().recurs() && op.expectedExitCode() != OcfExitCode.NOT_RUNNING);
  }

  private static boolean keepsOriginal(Resource r) {
    return r.isPrimitive()
        && r.cloneOf().isEmpty()
        && (r.multipleActive == MultipleActive.STOP_UNEXPECTED
            || !r.options.containsKey(OptionNames.Resource.MULTIPLE_ACTIVE));
  }
}
