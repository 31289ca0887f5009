package ha.core.api.status;

import ha.api.NodeHardware;
import ha.api.NodeHardware.Source;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.status.HardwareInventory.KnownPart;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Described;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/** The result of {@code hactl hardware accept}: the log entries, and the text for the user. */
public record HardwareAcceptance(List<LedgerEntry> entries, String text) {
  /** An administrator has accepted that parts are gone. */
  public record HardwareAccepted(
      NodeName node, List<String> components, String author, String reason) implements Described {
    @Override
    public String text() {
      return author
          + " accepted that "
          + node
          + " no longer has "
          + Phrases.list(components)
          + (reason.isEmpty() ? "" : ": " + reason);
    }
  }

  /** Removes only the parts that are known to be missing. An unreadable source keeps its parts. */
  public static HardwareAcceptance of(ApiView view, NodeName node, String author, String reason)
      throws Refusal {
    HardwareReadings readings = new HardwareReadings(view);
    List<KnownPart> missing = readings.missing(node);
    if (missing.isEmpty()) {
      if (readings.of(node).filter(HardwareAcceptance::listsAllParts).isEmpty()) {
        throw new Refusal(
            RequestError.HARDWARE_NOT_READ,
            "the cluster has no complete hardware readings of " + node,
            Fix.hactl("status", "--node", node)
                .after(
                    "check that 'hardware-monitoring' is true and that the server and its BMC are"
                        + " online"));
      }
      return new HardwareAcceptance(
          List.of(), "no part of " + node + " is reported as missing; nothing to do");
    }
    var event =
        new HardwareAccepted(
            node, missing.stream().map(part -> part.asMissing().label()).toList(), author, reason);
    String remaining = HardwareInventory.of(view.record(), node).without(missing).write();
    return new HardwareAcceptance(
        List.of(
            new LedgerEntry.AttributeChanged(
                view.at(), node, HardwareInventory.ATTRIBUTE, Optional.of(remaining), author),
            LedgerEntry.Noted.of(view.at(), event, Optional.empty(), Optional.of(node))),
        event.text());
  }

  private static boolean listsAllParts(NodeHardware hardware) {
    return hardware.unreadable().stream().allMatch(gap -> gap.source() == Source.SMART);
  }
}
