package ha.core;

import ha.core.api.replica.PeerFencing;
import ha.core.controller.Controller;
import ha.membership.agreement.Agreement;
import ha.membership.agreement.AgreementEvent;
import ha.model.definition.Definitions;
import ha.model.definition.PairTopology;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.FenceDiskAccess;
import ha.model.ledger.Position;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.Optional;

/** Decides on the leader whether two servers should do without their witness or fence disk. */
final class TieBreakerReview {
  private Position reviewed = Position.START;

  /** Returns an event if the cluster state has changed. */
  Optional<AgreementEvent> update(Controller controller, Agreement agreement, Instant wall) {
    ClusterRecord record = controller.record();
    if (!controller.isLeading() || reviewed.equals(record.position())) {
      return Optional.empty();
    }
    reviewed = record.position();
    Optional<String> obstacle =
        controller
            .definitions()
            .filter(PairTopology::canSuspendTieBreaker)
            .flatMap(d -> obstacle(d, record, wall));
    return obstacle.isEmpty() && agreement.allowsSelfFencing()
        ? Optional.empty()
        : Optional.of(new AgreementEvent.TieBreakerReviewed(reviewed.index(), obstacle));
  }

  private static Optional<String> obstacle(
      Definitions definitions, ClusterRecord record, Instant wall) {
    if (new PeerFencing(Optional.of(definitions), record, wall).isInMaintenance()) {
      return Optional.of("the cluster is in maintenance mode");
    }
    if (!definitions.witnesses().isEmpty()) {
      return definitions.witnesses().stream()
          .filter(node -> record.node(node).standing() != Standing.MEMBER)
          .findFirst()
          .map(node -> "the witness " + node + " is offline");
    }
    return definitions.nodes().keySet().stream()
        .filter(node ->
            WatchdogPromise.of(definitions, node) == WatchdogPromise.DISK
                && !FenceDiskAccess.READABLE.isReportedBy(node, record))
        .findFirst()
        .map(node -> node + " cannot use the fence disk");
  }
}
