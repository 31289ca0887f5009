package ha.model.ledger;

import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Optional;

/** What a ledger entry says to people. */
final class HistoryText {

  private HistoryText() {}

  /**
   * The history line of {@code entry}; empty for what nobody wants to read.
   *
   * @param before the record to which the entry is added
   */
  static Optional<HistoryEvent> of(ClusterRecord before, Position at, LedgerEntry entry) {
    return entry instanceof LedgerEntry.AttributeChanged
            || (entry instanceof LedgerEntry.DetectionReviewed e && e.from().equals(e.to()))
        ? Optional.empty()
        : Optional.of(
            new HistoryEvent(
                at,
                entry.at(),
                text(entry),
                resource(entry).or(() -> ordered(before, entry).flatMap(HistoryText::resource)),
                node(entry).or(() -> ordered(before, entry).flatMap(HistoryText::node)),
                author(entry),
                Optional.of(gravity(before, entry))));
  }

  private static HistoryEvent.Gravity gravity(ClusterRecord before, LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.NodeLost e when isTest(before, e) -> HistoryEvent.Gravity.CHANGE;
      case LedgerEntry.NodeLost _,
          LedgerEntry.FenceFailed _,
          LedgerEntry.OperationFailed _,
          LedgerEntry.FailureCausedFence _,
          LedgerEntry.MonitorTimedOut _ ->
          HistoryEvent.Gravity.TROUBLE;
      case LedgerEntry.Noted _, LedgerEntry.FormatRaised _, LedgerEntry.NodeWatched _ ->
          HistoryEvent.Gravity.ROUTINE;
      case LedgerEntry _ -> HistoryEvent.Gravity.CHANGE;
    };
  }

  /** Only the reason tells a test from a fencing that DRBD or a lock manager has asked for. */
  private static boolean isTest(ClusterRecord before, LedgerEntry.NodeLost lost) {
    return before.overrides().stream()
        .anyMatch(fact ->
            fact.override() instanceof OperatorOverride.FenceWanted wanted
                && fact.reason().startsWith(OperatorOverride.FenceWanted.TEST)
                && wanted.node().equals(lost.node())
                && wanted.life().equals(Optional.of(lost.incarnation())));
  }

  /** The operator's order of which the entry tells. */
  private static Optional<OperatorOverride> ordered(ClusterRecord before, LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.OverrideSet e -> Optional.of(e.override());
      case LedgerEntry.OverrideLifted e -> before.override(e.key()).map(f -> f.override());
      case LedgerEntry _ -> Optional.empty();
    };
  }

  private static Optional<ResourceId> resource(OperatorOverride order) {
    return switch (order) {
      case OperatorOverride.TargetRole o -> Optional.of(o.resource());
      case OperatorOverride.Unmanaged o -> Optional.of(o.resource());
      case OperatorOverride.Move o -> Optional.of(o.resource());
      case OperatorOverride.Restart o -> Optional.of(o.resource());
      case OperatorOverride.ReplicaBehind o -> Optional.of(o.resource());
      case OperatorOverride.Standby _,
          OperatorOverride.NodeMaintenance _,
          OperatorOverride.ClusterMaintenance _,
          OperatorOverride.Ticket _,
          OperatorOverride.FenceWanted _ ->
          Optional.empty();
    };
  }

  private static Optional<NodeName> node(OperatorOverride order) {
    return switch (order) {
      case OperatorOverride.Standby o -> Optional.of(o.node());
      case OperatorOverride.NodeMaintenance o -> Optional.of(o.node());
      case OperatorOverride.FenceWanted o -> Optional.of(o.node());
      case OperatorOverride.ReplicaBehind o -> Optional.of(o.node());
      case OperatorOverride.ClusterMaintenance _,
          OperatorOverride.TargetRole _,
          OperatorOverride.Unmanaged _,
          OperatorOverride.Move _,
          OperatorOverride.Restart _,
          OperatorOverride.Ticket _ ->
          Optional.empty();
    };
  }

  private static String text(LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.TermBegan e ->
          "term " + e.term() + " began, leader " + e.leader() + ", members " + names(e);
      case LedgerEntry.DefinitionsApplied e -> "definitions applied" + because(e.reason());
      case LedgerEntry.NodeLeft e when e.incarnation().equals(Incarnation.UNKNOWN) ->
          e.node() + " is new, so nothing can run there before it has come";
      case LedgerEntry.NodeLeft e -> e.node() + " left the cluster";
      case LedgerEntry.NodeKeeps e -> e.node() + " leaves running: " + e.resources();
      case LedgerEntry.NodeWatched e ->
          e.resetWithin()
              .map(within -> e.node() + " is guarded by its watchdog, " + within.toSeconds() + " s")
              .orElse(e.node() + " is not guarded by a watchdog any more");
      case LedgerEntry.NodeLost e -> e.node() + " lost: " + e.how();
      case LedgerEntry.FenceOrdered e -> "fencing " + e.node() + because(e.reason());
      case LedgerEntry.FenceConfirmed e -> e.node() + " is off: " + how(e);
      case LedgerEntry.FenceFailed e ->
          "fencing " + e.node() + " failed: " + e.cause() + by(e.device());
      case LedgerEntry.AttributeChanged e -> e.attribute() + " of " + e.node() + " changed";
      case LedgerEntry.OperationFailed e -> failure(e);
      case LedgerEntry.FailureCausedFence e ->
          "%s is banned from %s until a cleanup: its failed %s requires fencing the node"
              .formatted(e.resource(), e.node(), e.operation());
      case LedgerEntry.MonitorTimedOut e ->
          "monitor of %s on %s timed out, asked again%s"
              .formatted(e.resource(), e.node(), because(e.reason()));
      case LedgerEntry.FailuresCleared e ->
          "failures of " + e.resource() + " forgotten" + because(e.reason());
      case LedgerEntry.OverrideSet e ->
          "override " + e.override().key() + " set" + because(e.reason());
      case LedgerEntry.OverrideLifted e -> "override " + e.key() + " lifted" + because(e.reason());
      case LedgerEntry.FormatRaised e ->
          "the cluster works in format " + e.format() + ", which all daemons know";
      case LedgerEntry.DetectionReviewed e ->
          "detection is %s, not %s%s"
              .formatted(Durations.text(e.to()), Durations.text(e.from()), because(e.reason()));
      case LedgerEntry.Noted e -> e.text();
    };
  }

  /** A fencer tells it in a sentence of its own, which names the node and the devices. */
  private static String how(LedgerEntry.FenceConfirmed e) {
    String subject = e.node() + " ";
    return e.device().isEmpty() || !e.how().startsWith(subject)
        ? e.how() + by(e.device())
        : ("it " + e.how().substring(subject.length())).replace("it is off, ", "");
  }

  private static String failure(LedgerEntry.OperationFailed e) {
    return "%s of %s on %s failed (exit code %d)%s"
        .formatted(e.operation(), e.resource(), e.node(), e.exitCode(), because(e.exitReason()));
  }

  private static Optional<NodeName> node(LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.NodeLeft e -> Optional.of(e.node());
      case LedgerEntry.NodeKeeps e -> Optional.of(e.node());
      case LedgerEntry.NodeWatched e -> Optional.of(e.node());
      case LedgerEntry.NodeLost e -> Optional.of(e.node());
      case LedgerEntry.FenceOrdered e -> Optional.of(e.node());
      case LedgerEntry.FenceConfirmed e -> Optional.of(e.node());
      case LedgerEntry.FenceFailed e -> Optional.of(e.node());
      case LedgerEntry.AttributeChanged e -> Optional.of(e.node());
      case LedgerEntry.OperationFailed e -> Optional.of(e.node());
      case LedgerEntry.FailureCausedFence e -> Optional.of(e.node());
      case LedgerEntry.MonitorTimedOut e -> Optional.of(e.node());
      case LedgerEntry.FailuresCleared e -> e.node();
      case LedgerEntry.Noted e -> e.node();
      case LedgerEntry.TermBegan _,
          LedgerEntry.FormatRaised _,
          LedgerEntry.DetectionReviewed _,
          LedgerEntry.DefinitionsApplied _,
          LedgerEntry.OverrideSet _,
          LedgerEntry.OverrideLifted _ ->
          Optional.empty();
    };
  }

  private static Optional<ResourceId> resource(LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.OperationFailed e -> Optional.of(e.resource());
      case LedgerEntry.FailureCausedFence e -> Optional.of(e.resource());
      case LedgerEntry.MonitorTimedOut e -> Optional.of(e.resource());
      case LedgerEntry.FailuresCleared e -> Optional.of(e.resource());
      case LedgerEntry.Noted e -> e.resource();
      case LedgerEntry _ -> Optional.empty();
    };
  }

  private static String author(LedgerEntry entry) {
    return switch (entry) {
      case LedgerEntry.DefinitionsApplied e -> e.author();
      case LedgerEntry.FenceConfirmed e -> e.author();
      case LedgerEntry.AttributeChanged e -> e.author();
      case LedgerEntry.FailuresCleared e -> e.author();
      case LedgerEntry.OverrideSet e -> e.author();
      case LedgerEntry.OverrideLifted e -> e.author();
      case LedgerEntry _ -> LedgerEntry.CLUSTER;
    };
  }

  private static String names(LedgerEntry.TermBegan e) {
    return String.join(" ", e.members().keySet().stream().map(NodeName::value).toList());
  }

  private static String because(String reason) {
    return reason.isEmpty() ? "" : ": " + reason;
  }

  private static String by(String device) {
    return device.isEmpty() ? "" : " (" + device + ")";
  }
}
