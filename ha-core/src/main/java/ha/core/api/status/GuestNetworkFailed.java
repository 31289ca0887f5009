package ha.core.api.status;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.GuestNetworks;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.vm.NetworkEvidence;
import java.util.ArrayList;
import java.util.List;

/** The test packets on a network of the VMs no longer pass between these nodes. */
public record GuestNetworkFailed(String network, List<NodeName> nodes) implements ProblemKind {
  public static List<StatusProblem> problems(ClusterRecord record) {
    GuestNetworks networks = new GuestNetworks(record);
    List<StatusProblem> all = new ArrayList<>();
    for (String network : networks.tested()) {
      if (networks.evidence(network, record.members().keySet())
          instanceof NetworkEvidence.PacketsLost lost) {
        all.add(
            StatusProblem.of(
                Problem.Severity.WARNING,
                lost.nodes().getLast(),
                new GuestNetworkFailed(network, lost.nodes())));
      }
    }
    return all;
  }

  @Override
  public Message message() {
    return Message.of(
            "test packets on %s no longer pass between %s, so VMs may be unreachable now or after a move"
                .formatted(network, Phrases.all(nodes)))
        .fixes(
            Fix.advice(
                "check whether a firewall on these nodes drops bridged packets, as Docker's does"),
            Fix.advice("check the cables, and the VLANs of the switch ports"))
        .subject(network);
  }
}
