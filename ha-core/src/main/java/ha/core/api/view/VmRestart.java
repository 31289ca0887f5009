package ha.core.api.view;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.EffectiveConfig;
import ha.core.controller.plan.PlanInputs;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.plan.Decision;
import java.util.List;
import java.util.Optional;

/** Predicts whether VMs start again after a shutdown. On an overcommitted server, they may not. */
public final class VmRestart {
  private VmRestart() {}

  /** The decisions for the VMs that run now, but not after a restart of the resource. */
  public static List<Decision> leftOff(ResourceId resource, PlanInputs inputs, Decider decider) {
    Definitions effective = inputs.definitions();
    var restart =
        new ClusterRecord.OverrideFact(
            new OperatorOverride.Restart(resource, Optional.empty()),
            inputs.at(),
            LedgerEntry.CLUSTER,
            "");
    PreviewedPlan down =
        PreviewedPlan.of(
            new PlanInputs(
                EffectiveConfig.apply(effective, List.of(restart), inputs.at()),
                inputs.snapshot(),
                inputs.at()),
            decider);
    PreviewedPlan up = down.then(effective, decider);
    PreviewedPlan otherwise = PreviewedPlan.of(inputs, decider);
    return effective
        .vmResources()
        .map(ResourceDefinition::id)
        .filter(vm -> down.decision(vm).filter(StoppedVms::stops).isPresent())
        .filter(vm -> otherwise.decision(vm).filter(StoppedVms::stops).isEmpty())
        .flatMap(vm -> up.decision(vm).stream())
        .filter(decision -> decision.kind() == Decision.Kind.REMAIN_STOPPED)
        .toList();
  }

  /** Refuses unless all VMs that a restart of the resource shuts down would start again. */
  public static void requirePossible(ResourceId resource, PlanInputs inputs, Decider decider)
      throws Refusal {
    List<Decision> off = leftOff(resource, inputs, decider);
    if (!off.isEmpty()) {
      throw refusal(off.getFirst());
    }
  }

  private static Refusal refusal(Decision vm) {
    return new Refusal(
        RequestError.VM_WOULD_NOT_START,
        "%s would not start again (%s); nothing was changed"
            .formatted(vm.resource(), StoppedVms.cause(vm)),
        Fix.advice("first remove that cause, for example by stopping or moving another VM"),
        Fix.hactl("stop", vm.resource()).after("to shut it down anyway, run"));
  }
}
