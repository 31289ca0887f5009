package ha.daemon.runtime.agent;

import ha.core.controller.state.FenceShutdowns;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.job.JobPlan;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.yaml.check.ResourceDependencies;
import java.util.Optional;
import java.util.Set;

/** Distinguishes the stops of VMs that a person has asked for from those that need a deadline. */
record RequestedStops(NodeName self, Definitions definitions, ClusterRecord record) {
  private static final Set<String> WITH_DEADLINE =
      Set.of("failed", "on-fail", "multiple-active", "quorum", "stop-all-resources");

  private static final Set<String> REQUESTS = Set.of("target-role", "definition", "orphan");

  boolean include(ResourceId vm, String rule) {
    if (WITH_DEADLINE.contains(rule)
        || record.overrides().stream().anyMatch(fact -> needsDeadline(fact, vm))) {
      return false;
    }
    return REQUESTS.contains(rule)
        || record.overrides().stream().anyMatch(fact -> causesStop(fact.override(), vm));
  }

  private boolean needsDeadline(OverrideFact fact, ResourceId vm) {
    return FenceShutdowns.vm(fact).equals(Optional.of(vm))
        || (fact.override() instanceof OperatorOverride.TargetRole stop
            && stop.resource().equals(vm)
            && fact.job()
                .flatMap(record::job)
                .filter(job -> discardsDisks(job.plan()))
                .isPresent());
  }

  /** The guest's last writes would be lost anyway. */
  private static boolean discardsDisks(JobPlan plan) {
    return plan.kind() == JobPlan.JobKind.RESTORE
        || plan.kind() == JobPlan.JobKind.ROLL_BACK_SNAPSHOT
        || (plan.kind() == JobPlan.JobKind.REMOVE_VM && !plan.volumes().isEmpty());
  }

  private boolean causesStop(OperatorOverride override, ResourceId vm) {
    return switch (override) {
      case OperatorOverride.Standby standby -> standby.node().equals(self);
      case OperatorOverride.Move move -> !move.evacuates() && needs(vm, move.resource());
      case OperatorOverride.Restart restart -> needs(vm, restart.resource());
      case OperatorOverride.Displacement displaced -> needs(vm, displaced.resource());
      case OperatorOverride.TargetRole target ->
          target.role() != Role.STARTED && needs(vm, target.resource());
      case OperatorOverride _ -> false;
    };
  }

  private boolean needs(ResourceId vm, ResourceId other) {
    return vm.equals(other) || new ResourceDependencies(definitions).dependsOn(vm, other);
  }
}
