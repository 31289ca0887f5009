package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.FailoverReadiness;
import ha.api.StatusProblem;
import ha.api.VerdictAnswer;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VmVerdict;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The faults of the verdict in the form of problems, so that a script notices them. */
public final class VerdictProblems {
  private VerdictProblems() {}

  /** The failover, unless a problem already explains its risk, and each restore that is a no. */
  public static List<StatusProblem> of(ClusterStatus status) {
    Stream<StatusProblem> failover =
        status.failover().stream()
            .filter(_ -> status.problems().isEmpty() && isFailoverAtRisk(status))
            .map(readiness ->
                problem(
                    Optional.empty(),
                    VerdictCode.FAILOVER_AT_RISK.reason(readiness.summary(), Fix.hactl("doctor")),
                    ""));
    Stream<StatusProblem> restores =
        status.protection().stream()
            .flatMap(protection -> protection.vms().stream())
            .flatMap(vm -> restore(vm, status).stream());
    return Stream.concat(failover, restores).toList();
  }

  static boolean isFailoverAtRisk(ClusterStatus status) {
    return status.failover().stream()
        .anyMatch(readiness -> readiness.verdict() == FailoverReadiness.Survival.AT_RISK);
  }

  private static Optional<StatusProblem> restore(VmVerdict vm, ClusterStatus status) {
    VerdictAnswer answer = vm.answer(VerdictQuestion.RESTORE);
    return answer.reasons().stream()
        .filter(reason ->
            answer.showsFault()
                && status.problems().stream()
                    .noneMatch(listed -> listed.code().equals(Optional.of(reason.code()))))
        .findFirst()
        .map(reason -> problem(Optional.of(vm.vm()), reason, vm.vm() + " cannot be restored: "));
  }

  private static StatusProblem problem(
      Optional<ResourceId> vm, VerdictReason reason, String prefix) {
    return new StatusProblem(
        Problem.Severity.WARNING,
        vm,
        reason.node(),
        prefix + reason.text(),
        Optional.empty(),
        "",
        Optional.empty(),
        Optional.of(reason.code()),
        new TreeMap<>(),
        reason.fixes(),
        Optional.empty(),
        Optional.of(true));
  }
}
