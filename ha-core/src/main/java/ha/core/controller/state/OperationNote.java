package ha.core.controller.state;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.event.GuestEvents;
import ha.model.event.NodeEvents;
import ha.model.event.ResourceEvents;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeLoss;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Information about an operation for administrators, in addition to its result. */
public sealed interface OperationNote {
  /** The log entry for this note of that node. */
  default LedgerEntry entry(NodeName node, Instant at) {
    return switch (this) {
      case TimedOut note ->
          new LedgerEntry.MonitorTimedOut(at, note.resource(), node, note.reason());
      case FenceFailed note ->
          LedgerEntry.Noted.of(
              note.attempt().at(),
              new NodeEvents.FenceFailed(
                  note.target(), note.attempt().device(), note.attempt().cause()),
              Optional.empty(),
              Optional.of(note.target()));
      case NotMigrated note ->
          LedgerEntry.Noted.of(
              at,
              new GuestEvents.VmsNotMigrated(note.vms(), node, note.cause()),
              Optional.empty(),
              Optional.of(node));
      case Unusual note ->
          LedgerEntry.Noted.of(
              at,
              new ResourceEvents.OperationNotice(
                  note.resource(), node, note.operation(), note.text()),
              Optional.of(note.resource()),
              Optional.of(node));
    };
  }

  /** A monitor timed out and was retried. This is not a failure yet. */
  record TimedOut(ResourceId resource, String reason) implements OperationNote {}

  /** This node could not fence its peer while there was no leader to record the attempt. */
  record FenceFailed(NodeName target, NodeLoss.FailedFence attempt) implements OperationNote {}

  /** The operation needed force or a second check, or its program printed a failure reason. */
  record Unusual(ResourceId resource, String operation, String text) implements OperationNote {}

  /** This node leaves before another one has the data of these VMs. */
  record NotMigrated(List<ResourceId> vms, String cause) implements OperationNote {}
}
