package ha.model.ledger;

import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;

/**
 * The history's wording up to format 4. A daemon rebuilds the history from the log when it starts,
 * so an upgrade would otherwise change the text of events that were already shown.
 */
final class LegacyHistoryText {
  private LegacyHistoryText() {}

  static String of(LedgerEntry entry, String current) {
    return switch (entry) {
      case LedgerEntry.TermBegan e ->
          "term " + e.term() + " began, leader " + e.leader() + ", members " + names(e);
      case LedgerEntry.DefinitionsApplied e -> "definitions applied" + because(e.reason());
      case LedgerEntry.NodeLeft e when e.incarnation().equals(Incarnation.UNKNOWN) ->
          e.node() + " is new, so nothing can run there before it has come";
      case LedgerEntry.NodeLeft e -> e.node() + " left the cluster";
      case LedgerEntry.NodeKeeps e -> e.node() + " leaves running: " + e.resources();
      case LedgerEntry.SurvivorRecorded e -> e.node() + " has quorum without the witness";
      case LedgerEntry.TieBreakerChanged e -> e.reason();
      case LedgerEntry.NodeWatched e ->
          e.resetWithin()
              .map(within -> e.node() + " is guarded by its watchdog, " + within.toSeconds() + " s")
              .orElse(e.node() + " is not guarded by a watchdog any more");
      case LedgerEntry.NodeLost e -> e.node() + " lost: " + e.how();
      case LedgerEntry.FenceOrdered e -> "fencing " + e.node() + because(e.reason());
      case LedgerEntry.FenceConfirmed e -> e.node() + " is off: " + how(e);
      case LedgerEntry.FenceFailed e ->
          "fencing " + e.node() + " failed: " + e.cause() + by(e.device());
      case LedgerEntry.OperationFailed e -> failure(e);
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
      case LedgerEntry.AttributeChanged _,
          LedgerEntry.ConsoleChanged _,
          LedgerEntry.FailureCausedFence _,
          LedgerEntry.Noted _,
          LedgerEntry.JobChanged _,
          LedgerEntry.VmOperationChanged _,
          LedgerEntry.VmOperationEnded _,
          LedgerEntry.BackupChanged _,
          LedgerEntry.RepositoryChanged _,
          LedgerEntry.VmChanged _,
          LedgerEntry.ImageChanged _,
          LedgerEntry.VolumeChanged _,
          LedgerEntry.ServicesChanged _ ->
          current;
    };
  }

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
