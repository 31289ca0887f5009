package ha.model.ledger;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Locale;
import java.util.Optional;

/** Describes to users the effect of setting or lifting an override. */
final class OverrideText {
  private OverrideText() {}

  static String set(OperatorOverride override) {
    return switch (override) {
      case OperatorOverride.Standby o -> o.node() + " was put on standby";
      case OperatorOverride.NodeMaintenance o -> "maintenance mode was turned on for " + o.node();
      case OperatorOverride.Unmanaged o -> "maintenance mode was turned on for " + o.resource();
      case OperatorOverride.ClusterMaintenance _ ->
          "maintenance mode was turned on for the cluster";
      case OperatorOverride.ClusterShutdown o ->
          "a shutdown of the cluster within "
              + Durations.text(o.request().deadline())
              + " was requested";
      case OperatorOverride.TargetRole o when o.forces() ->
          "a forced power-off of " + o.resource() + " was requested";
      case OperatorOverride.TargetRole o ->
          "the target role of "
              + o.resource()
              + " was set to "
              + o.role().name().toLowerCase(Locale.ROOT);
      case OperatorOverride.Move o when o.evacuates() ->
          "the evacuation of " + o.resource() + " to " + o.to().orElseThrow() + " was started";
      case OperatorOverride.Move o ->
          "a move of "
              + o.resource()
              + o.to().map(node -> " to " + node).orElse("")
              + " was requested";
      case OperatorOverride.Restart o -> "a restart of " + o.resource() + " was requested";
      case OperatorOverride.Displacement o ->
          "the shutdown of " + o.resource() + " for a VM with a higher priority was confirmed";
      case OperatorOverride.ReplicaBehind o -> replica(o) + " was marked as outdated";
      case OperatorOverride.Ticket o ->
          "ticket " + o.ticket() + (o.standby() ? " was put on standby" : " was granted");
      case OperatorOverride.FenceWanted o -> "fencing of " + o.node() + " was requested";
    };
  }

  static String lifted(OperatorOverride override) {
    return switch (override) {
      case OperatorOverride.Standby o -> o.node() + " is no longer on standby";
      case OperatorOverride.NodeMaintenance o -> "maintenance mode was turned off for " + o.node();
      case OperatorOverride.Unmanaged o -> "maintenance mode was turned off for " + o.resource();
      case OperatorOverride.ClusterMaintenance _ ->
          "maintenance mode was turned off for the cluster";
      case OperatorOverride.ClusterShutdown _ -> "the shutdown of the cluster has ended";
      case OperatorOverride.TargetRole o ->
          o.resource() + " uses the target role from the configuration again";
      case OperatorOverride.Move o -> "the request to move " + o.resource() + " was canceled";
      case OperatorOverride.Restart o -> "the request to restart " + o.resource() + " was canceled";
      case OperatorOverride.Displacement o ->
          o.resource() + " no longer has to make room for another VM";
      case OperatorOverride.ReplicaBehind o -> replica(o) + " is no longer marked as outdated";
      case OperatorOverride.Ticket o -> "ticket " + o.ticket() + " was revoked";
      case OperatorOverride.FenceWanted o -> "the request to fence " + o.node() + " was canceled";
    };
  }

  private static String replica(OperatorOverride.ReplicaBehind o) {
    return "the replica of " + o.resource() + " on " + o.node();
  }

  static Optional<ResourceId> resource(OperatorOverride override) {
    return switch (override) {
      case OperatorOverride.TargetRole o -> Optional.of(o.resource());
      case OperatorOverride.Unmanaged o -> Optional.of(o.resource());
      case OperatorOverride.Move o -> Optional.of(o.resource());
      case OperatorOverride.Restart o -> Optional.of(o.resource());
      case OperatorOverride.Displacement o -> Optional.of(o.resource());
      case OperatorOverride.ReplicaBehind o -> Optional.of(o.resource());
      case OperatorOverride _ -> Optional.empty();
    };
  }

  static Optional<NodeName> node(OperatorOverride override) {
    return switch (override) {
      case OperatorOverride.Standby o -> Optional.of(o.node());
      case OperatorOverride.NodeMaintenance o -> Optional.of(o.node());
      case OperatorOverride.FenceWanted o -> Optional.of(o.node());
      case OperatorOverride.ReplicaBehind o -> Optional.of(o.node());
      case OperatorOverride _ -> Optional.empty();
    };
  }
}
