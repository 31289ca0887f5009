package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.volume.ReplicationHold;
import java.util.Collections;
import java.util.List;

/** A node keeps replicas disconnected. All its volumes on one link share this problem. */
public record ReplicationLinkStalls(
    NodeName node, ReplicationHold.Cause cause, List<String> addresses) implements ProblemKind {

  static List<StatusProblem> in(ApiView view) {
    return view.reports().keySet().stream()
        .flatMap(node ->
            ReplicationHold.in(
                    view.record().attributes().getOrDefault(node, Collections.emptySortedMap()))
                .stream()
                .map(hold -> new ReplicationLinkStalls(node, hold.cause(), hold.addresses())))
        .distinct()
        .map(kind -> StatusProblem.of(Problem.Severity.WARNING, kind.node(), kind))
        .toList();
  }

  @Override
  public Message message() {
    Message message =
        Message.of(
                "%s has stopped replicating, so that its VMs can write: %s"
                    .formatted(node, new ReplicationHold(cause, addresses).text()))
            .subject(cause + " " + String.join(" ", addresses))
            .needsAction(true);
    return switch (cause) {
      case LARGE_PACKETS_DROPPED ->
          message
              .next("the replicas reconnect when packets of full size arrive again")
              .fixes(
                  Fix.advice(
                      "set the same MTU on both nodes and on every switch and tunnel between"
                          + " them"));
      case REPEATED_STALLS ->
          message
              .next("the cluster retries within 5 minutes")
              .fixes(
                  Fix.advice(
                      "check the cable and the network ports for packet loss, and the other"
                          + " node's disk for slow writes"));
    };
  }
}
