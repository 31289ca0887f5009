package ha.core.api.status;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.GuestNetworks;
import ha.model.ledger.NetworkProbeReport;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.List;

/** A bridge drops packets that the same network carries on another node. */
public record GuestNetworkMtuDiffers(NodeName node, String network, int mtu, int needed)
    implements ProblemKind {
  static List<StatusProblem> problems(ClusterRecord record) {
    GuestNetworks networks = new GuestNetworks(record);
    List<StatusProblem> all = new ArrayList<>();
    for (String network : networks.tested()) {
      var reports = networks.reports(network);
      reports.forEach((node, own) -> {
        int needed =
            reports.values().stream()
                .filter(peer -> peer.passing().contains(node))
                .mapToInt(NetworkProbeReport::mtu)
                .max()
                .orElse(0);
        if (own.mtu() < needed) {
          all.add(
              StatusProblem.of(
                  Problem.Severity.WARNING,
                  node,
                  new GuestNetworkMtuDiffers(node, network, own.mtu(), needed)));
        }
      });
    }
    return all;
  }

  @Override
  public Message message() {
    return Message.of(
            "%s on %s has the MTU %d instead of %d, so VMs can lose large packets there"
                .formatted(network, node, mtu, needed))
        .fixes(Fix.advice("give " + network + " and its ports the same MTU on all servers"))
        .subject(network);
  }
}
