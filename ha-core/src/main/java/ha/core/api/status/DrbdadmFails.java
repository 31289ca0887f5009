package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.volume.DrbdToolFault;
import java.util.List;
import java.util.Optional;

/** The {@link DrbdToolFault}s of one node. {@code cause} is that of the first resource. */
public record DrbdadmFails(NodeName node, List<String> resources, String cause)
    implements ProblemKind {

  static List<StatusProblem> in(ApiView view) {
    return view.reports().keySet().stream()
        .flatMap(node -> on(node, view).stream())
        .map(fault -> StatusProblem.of(Problem.Severity.WARNING, fault.node(), fault))
        .toList();
  }

  private static Optional<DrbdadmFails> on(NodeName node, ApiView view) {
    List<DrbdToolFault> faults = DrbdToolFault.on(node, view.record().attributes());
    List<String> resources = faults.stream().map(DrbdToolFault::resource).toList();
    return faults.stream().findFirst().map(one -> new DrbdadmFails(node, resources, one.cause()));
  }

  @Override
  public Message message() {
    return Message.of(
            "%s cannot promote or resynchronize %s: %s"
                .formatted(node, Phrases.few(resources, 3, ", "), cause))
        .fixes(
            Fix.advice(
                "on %s, correct the files in /etc/drbd.d, and check that 'uname -n' prints the name after 'on' in those files"
                    .formatted(node)));
  }
}
