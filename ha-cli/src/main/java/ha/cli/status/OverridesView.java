package ha.cli.status;

import ha.api.ClusterStatus;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import java.time.ZoneId;
import java.util.Locale;
import java.util.function.Supplier;

/** The active overrides, each with its author, reason and expiry. */
record OverridesView(ClusterStatus status, Supplier<ZoneId> zone) {
  void onto(Page page) {
    if (status.overrides().isEmpty()) {
      return;
    }
    page.heading("Active overrides");
    Table table = new Table(Table.KEEP, 1, Table.KEEP, Table.KEEP);
    for (OverrideFact active : status.overrides()) {
      String until =
          active
              .override()
              .expires()
              .map(e -> "expires " + Times.ahead(e, status.at(), zone.get()))
              .orElse("no expiry");
      table.row(
          Line.of(what(active.override())),
          Line.of(Tone.FAINT, Times.ago(active.since(), status.at()) + " by " + active.author()),
          Line.of(Tone.FAINT, until),
          Line.of(Tone.FAINT, active.reason()));
    }
    table.onto(page, 2);
  }

  private static String what(OperatorOverride override) {
    return switch (override) {
      case OperatorOverride.Standby o -> "standby " + o.node();
      case OperatorOverride.NodeMaintenance o -> "maintenance of " + o.node();
      case OperatorOverride.ClusterMaintenance o -> "maintenance of the cluster";
      case OperatorOverride.ClusterShutdown _ -> "cluster shutdown, until the nodes have restarted";
      case OperatorOverride.TargetRole o ->
          o.resource() + " set to " + o.role().name().toLowerCase(Locale.ROOT);
      case OperatorOverride.Unmanaged o -> o.resource() + " unmanaged";
      case OperatorOverride.Move o ->
          (o.evacuates() ? "evacuate " : "move ") + o.resource() + target(o);
      case OperatorOverride.Restart o -> "restart " + o.resource();
      case OperatorOverride.Displacement o -> "stop " + o.resource() + " for a higher priority";
      case OperatorOverride.Ticket o ->
          "ticket " + o.ticket() + (o.standby() ? " granted, on standby" : " granted to this site");
      case OperatorOverride.FenceWanted o -> "fence " + o.node();
      case OperatorOverride.ReplicaBehind o ->
          o.resource() + " must not be promoted on " + o.node() + ": its replica may be outdated";
    };
  }

  private static String target(OperatorOverride.Move move) {
    return move.to()
        .map(NodeName::value)
        .map(node -> " to " + node)
        .orElse(move.from().map(node -> " away from " + node).orElse(""));
  }
}
