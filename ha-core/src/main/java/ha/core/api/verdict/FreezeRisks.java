package ha.core.api.verdict;

import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.PredictedLoss;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.core.api.view.ApiView;
import ha.core.api.whatif.PredictedFreezes;
import ha.core.api.whatif.SurvivingNodes;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.message.Fix;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds the resources that would freeze on a surviving server to the verdict.
 *
 * @param byLoss for each server, the resources that its failure would freeze, with the cause
 */
record FreezeRisks(SortedMap<NodeName, SortedMap<ResourceId, String>> byLoss) {
  static FreezeRisks of(ApiView view, Definitions definitions, List<NodeName> servers) {
    SortedMap<NodeName, SortedMap<ResourceId, String>> byLoss = new TreeMap<>();
    for (NodeName server : servers) {
      SurvivingNodes survivors = SurvivingNodes.of(view, definitions, List.of(server));
      byLoss.put(server, PredictedFreezes.after(survivors, view, definitions));
    }
    byLoss.values().removeIf(Map::isEmpty);
    return new FreezeRisks(byLoss);
  }

  FailoverReadiness addTo(FailoverReadiness readiness) {
    List<PredictedLoss> losses = readiness.losses().stream().map(this::addTo).toList();
    return losses.equals(readiness.losses()) ? readiness : FailoverReadiness.of(losses);
  }

  private PredictedLoss addTo(PredictedLoss loss) {
    TreeMap<ResourceId, String> frozen =
        new TreeMap<>(byLoss.getOrDefault(loss.node(), new TreeMap<>()));
    if (loss.verdict() == FailoverReadiness.Survival.AT_RISK) {
      loss.affected().forEach(frozen::remove);
    }
    return frozen.isEmpty()
        ? loss
        : loss.freezing(List.copyOf(frozen.keySet()), frozen.firstEntry().getValue());
  }

  VmVerdict addTo(VmVerdict vm) {
    return new VmVerdict(
        vm.vm(),
        vm.node(),
        vm.answers().stream()
            .map(one -> one.question() == VerdictQuestion.FAILOVER ? addTo(one, vm.vm()) : one)
            .toList());
  }

  /** A fault of the VM's own failover comes first, and usually has the same fix. */
  private VerdictAnswer addTo(VerdictAnswer failover, ResourceId vm) {
    List<VerdictReason> reasons =
        byLoss.entrySet().stream()
            .filter(loss -> loss.getValue().containsKey(vm))
            .map(loss ->
                VerdictCode.FAILOVER_AT_RISK.reason(
                    "it would freeze if " + loss.getKey() + " fails: " + loss.getValue().get(vm),
                    Fix.hactl("status", "--problems").after("fix the cause; for details, run")))
            .toList();
    return reasons.isEmpty() || failover.showsFault()
        ? failover
        : new VerdictAnswer(failover.question(), VerdictResult.NO, Optional.empty(), reasons);
  }
}
