package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.vm.HostReport;
import java.util.List;
import java.util.Optional;

/** A node reports {@link HostReport#STALLED}. */
public record VmCheckStalled(NodeName node) implements ProblemKind {
  public static Optional<VmCheckStalled> on(NodeName node, ApiView view) {
    return Optional.ofNullable(view.record().attributes().get(node))
        .filter(all -> all.containsKey(HostReport.STALLED))
        .map(_ -> new VmCheckStalled(node));
  }

  static List<StatusProblem> in(ApiView view) {
    return view.reports().keySet().stream()
        .flatMap(node -> on(node, view).stream())
        .map(fault -> StatusProblem.of(Problem.Severity.WARNING, fault.node(), fault))
        .toList();
  }

  @Override
  public Message message() {
    return Message.of(
            "VMs may be unable to start on %s: the checks of its hypervisor get no result"
                .formatted(node))
        .fixes(
            Fix.advice(
                "on %s, check that 'virsh list' or 'xl list' answers, and that /run is not full"
                    .formatted(node)));
  }
}
