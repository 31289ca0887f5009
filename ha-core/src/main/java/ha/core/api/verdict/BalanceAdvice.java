package ha.core.api.verdict;

import ha.api.VerdictCode;
import ha.api.VerdictReason;
import ha.core.api.view.ApiView;
import ha.core.balance.VmBalancer;
import ha.jobs.BalanceGoal;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.job.MigrationDetail;
import ha.model.message.Fix;
import ha.policy.vms.VmLayout;
import ha.vm.move.BalanceJobs;
import ha.vm.move.VmMarks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Offers {@code hactl vm balance}, typically after a failover. It does not question where a person
 * has moved a VM. It needs the scheduler, so the status uses the result of a background task.
 */
final class BalanceAdvice {
  private BalanceAdvice() {}

  static Optional<VerdictReason> of(ApiView view, Definitions definitions) {
    if (view.format() < MigrationDetail.FORMAT
        || definitions.vms().size() < 2
        || BalanceJobs.isAutomatic(definitions)
        || BalanceJobs.areVmsMoving(definitions, view.record())) {
      return Optional.empty();
    }
    List<VmLayout.Move> moves =
        VmBalancer.choose(
            LiveMoves.layout(view, definitions),
            new BalanceGoal(
                new TreeSet<>(definitions.servers()),
                (vm, target) -> !VmMarks.LEFT.isSet(vm, target, view.record()),
                Map.of(),
                Map.of(),
                /* automatic= */ true));
    if (moves.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        VerdictCode.VMS_UNBALANCED.reason(
            "the VMs are spread unevenly, and %s could take %s"
                .formatted(
                    Phrases.all(moves.stream().map(VmLayout.Move::to).distinct().sorted().toList()),
                    Phrases.counted(
                        moves.stream().mapToInt(move -> move.vms().size()).sum(), "VM")),
            Fix.hactl("vm", "balance").after("to even them out by live migration, run")));
  }
}
