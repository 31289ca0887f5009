package ha.core.api.verdict;

import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictReason;
import ha.model.definition.Definitions;
import ha.model.definition.PairTopology;
import ha.model.message.Fix;
import ha.model.yaml.syntax.FindingCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The advice for a cluster without resources: the missing parts of its setup, in their order. */
final class NextSteps {
  private NextSteps() {}

  /**
   * @param fenceTests the advice about untested fence devices
   * @param sharesPower whether a server can lose its power together with all its fence devices
   */
  static List<VerdictReason> of(
      Definitions definitions,
      List<VerdictReason> fenceTests,
      boolean sharesPower,
      VerdictAnswer alerts) {
    List<VerdictReason> steps = new ArrayList<>();
    if (definitions.servers().size() < 2) {
      steps.add(
          VerdictCode.NO_SPARE_SERVER.reason(
              "the cluster has only one server, so nothing can fail over",
              Fix.hactl("init").after("to add the second server, run")));
    } else {
      steps.addAll(fenceTests);
      if (sharesPower && PairTopology.isPair(definitions)) {
        steps.add(tieBreaker());
      }
    }
    alerts.reasons().stream().findFirst().ifPresent(steps::add);
    if (definitions.backup().isEmpty()) {
      steps.add(RestoreAnswer.NO_REPOSITORY);
    }
    steps.add(
        VerdictCode.CLUSTER_EMPTY.reason(
            "the cluster has no VM and no other resource yet",
            Fix.hactl("vm", "create", "NAME", "--image", "FILE")));
    return steps;
  }

  private static VerdictReason tieBreaker() {
    return new VerdictReason(
        FindingCode.FENCE_SHARES_POWER.code(),
        Optional.empty(),
        "if a server loses mains power together with its BMC, its VMs restart only after your"
            + " confirmation",
        List.of(
            Fix.hactl("init", "--nas", "HOST:/PATH").after("add a NAS as the tie-breaker"),
            Fix.hactl("init", "--witness").after("add a small third computer")));
  }
}
