package ha.cli;

import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Verdicts on VMs. */
final class SampleVerdicts {
  static final VerdictAnswer NO_RECIPIENT =
      answer(
          VerdictQuestion.ALERTS,
          VerdictResult.NO,
          VerdictCode.ALERT_RECIPIENT_MISSING.reason(
              "the cluster has no alert recipient", Fix.hactl("config", "edit")));
  static final VerdictAnswer UNTESTED_RESTORE =
      answer(
          VerdictQuestion.RESTORE,
          VerdictResult.NOT_VERIFIED,
          VerdictCode.RESTORE_NOT_TESTED.reason(
              "no restore has been tested yet", Fix.advice("test one")));

  private SampleVerdicts() {}

  static VerdictAnswer answer(
      VerdictQuestion question, VerdictResult result, VerdictReason... reasons) {
    return new VerdictAnswer(
        question,
        result,
        Optional.of(Samples.NOW.minusSeconds(300)).filter(_ -> result == VerdictResult.YES),
        List.of(reasons));
  }

  /** All other answers are yes. */
  static VmVerdict vm(String name, NodeName node, VerdictAnswer... answers) {
    return new VmVerdict(
        new ResourceId(name),
        Optional.of(node),
        Stream.of(VerdictQuestion.values())
            .map(question ->
                Stream.of(answers)
                    .filter(one -> one.question() == question)
                    .findFirst()
                    .orElseGet(() -> answer(question, VerdictResult.YES)))
            .toList());
  }

  static VerdictReason untestedFencing(NodeName node) {
    return VerdictCode.FENCING_NOT_TESTED.reason(
        node,
        "the fence device " + node + "-bmc has not been tested",
        Fix.hactl("fence", "test", node));
  }
}
