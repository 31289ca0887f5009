package ha.core.api.status;

import ha.api.Replica;
import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.core.controller.state.DaemonAbsence;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.NodeFact;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.FencingProblems;
import ha.model.plan.Problem.Severity;
import java.util.List;
import java.util.Optional;

/**
 * A daemon has left its resources running, so the cluster would not notice a failure of the node.
 *
 * @param waiting the resources that cannot start or be promoted on another node
 * @param disconnected whether a replica on a member has lost its connection to the node
 */
public record NodeStateUnknown(NodeName node, List<ResourceId> waiting, boolean disconnected)
    implements ProblemKind {
  static List<StatusProblem> in(ApiView view) {
    return view.record().nodes().keySet().stream()
        .filter(node -> !view.reports().containsKey(node))
        .flatMap(node -> of(node, view).stream())
        .map(kind ->
            StatusProblem.of(kind.disconnected ? Severity.ERROR : Severity.WARNING, kind.node, kind)
                .withTimes(Optional.of(view.record().node(kind.node).since()), Optional.empty()))
        .toList();
  }

  /**
   * A daemon restart with a time limit, as in an upgrade, is no problem while DRBD is connected.
   */
  private static Optional<NodeStateUnknown> of(NodeName node, ApiView view) {
    ClusterRecord record = view.record();
    NodeFact fact = record.node(node);
    if (!DaemonAbsence.is(fact) || DaemonAbsence.isOverdue(record, node, view.at())) {
      return Optional.empty();
    }
    boolean disconnected =
        fact.keeps().stream()
            .flatMap(volume ->
                view.reports().keySet().stream()
                    .flatMap(member -> Replica.of(record.attributes(), volume, member).stream()))
            .map(Replica::peers)
            .anyMatch(
                peers -> !peers.isEmpty() && peers.stream().noneMatch(Replica.Peer::isConnected));
    boolean limited = record.maintenance(node).flatMap(m -> m.override().expires()).isPresent();
    List<ResourceId> waiting =
        fact.keeps().stream().filter(id -> !fact.keepsSecondary(id)).toList();
    return Optional.of(new NodeStateUnknown(node, waiting, disconnected))
        .filter(_ -> disconnected || !limited);
  }

  @Override
  public Message message() {
    return Message.of(
            "the daemon on "
                + node
                + (disconnected
                    ? " is stopped and its replicas are disconnected, so the node may be powered"
                        + " off"
                    : " is stopped, so it is unknown whether the node still runs")
                + (waiting.isEmpty()
                    ? ""
                    : "; " + Phrases.few(waiting, 5, ", ") + " cannot fail over"))
        .next(
            "its resources are not recovered until the daemon returns or the node is confirmed off")
        .fixes(
            Fix.advice("boot " + node + ", or start the daemon on it, and end the maintenance"),
            FencingProblems.confirm(node).after("if " + node + " is powered off, run"),
            Fix.hactl("fence", "now", node).after("to have the cluster fence it, run"))
        .needsAction(true);
  }
}
