package ha.core.api.status;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterUplinks;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.vm.UplinkState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A network of the VMs has no uplink on one node, whether or not a VM runs there. */
public record UplinkLost(NodeName node, String network) implements ProblemKind {
  static List<StatusProblem> problems(ClusterRecord record) {
    List<StatusProblem> all = new ArrayList<>();
    ClusterUplinks.of(record)
        .nodes()
        .forEach((node, report) ->
            report
                .networks()
                .forEach((network, state) -> {
                  if (state == UplinkState.LOST) {
                    all.add(
                        StatusProblem.of(
                                Problem.Severity.WARNING, node, new UplinkLost(node, network))
                            .withTimes(report.lostSince(network), Optional.empty()));
                  }
                }));
    return all;
  }

  static Fix repair(NodeName node) {
    return Fix.advice("check the network cable and the switch port of " + node);
  }

  @Override
  public Message message() {
    return Message.of(
            network + " on " + node + " has lost its uplink, so VMs cannot use that network there")
        .fixes(
            repair(node), Fix.advice("check that the port of " + network + " has not been renamed"))
        .subject(network);
  }
}
