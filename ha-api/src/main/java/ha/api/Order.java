package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An administrator's request. The author comes from the socket's peer credentials, never from the
 * request itself.
 */
public sealed interface Order {
  /** The reason that the user gave. It may be empty unless the request is destructive. */
  String reason();

  /**
   * Moves a resource by live migration if possible, otherwise by stop and start. The request
   * expires when the resource has arrived or at the deadline, and leaves no constraint.
   *
   * @param to the target; absent for the best other node
   * @param within the time limit; absent for the cluster's default
   */
  record MigrateOrder(
      ResourceId resource, Optional<NodeName> to, Optional<Duration> within, String reason)
      implements Order {}

  /**
   * Puts a node in standby, which moves all resources off it, or takes it out of standby.
   *
   * @param until the expiration time (UTC)
   */
  record StandbyOrder(NodeName node, boolean on, Optional<Instant> until, String reason)
      implements Order {}

  /**
   * Turns maintenance mode on or off for the cluster, one node or one resource. At most one of
   * {@code node} and {@code resource} is present.
   *
   * @param until the expiration time (UTC)
   */
  record MaintenanceOrder(
      Optional<NodeName> node,
      Optional<ResourceId> resource,
      boolean on,
      Optional<Instant> until,
      String reason)
      implements Order {}

  /**
   * Starts, stops or demotes a resource. If the configuration already specifies {@code role}, any
   * earlier override is removed, and no new one is stored.
   *
   * @param until the expiration time (UTC)
   * @param force true to power a VM off without a shutdown
   * @param discardOverlay true to start a VM although its disk is older than an overlay
   */
  record TargetRoleOrder(
      ResourceId resource,
      Role role,
      Optional<Instant> until,
      String reason,
      Optional<Boolean> force,
      Optional<Boolean> discardOverlay)
      implements Order {
    public TargetRoleOrder(ResourceId resource, Role role, Optional<Instant> until, String reason) {
      this(resource, role, until, reason, Optional.empty(), Optional.empty());
    }
  }

  /** Restarts a resource and its dependents. */
  record RestartOrder(ResourceId resource, String reason) implements Order {}

  /**
   * Stops all resources and all daemons except witnesses. Without quorum, it stops only the node
   * that received the request.
   */
  record ShutdownOrder(Duration deadline, boolean powerOff, String reason) implements Order {}

  /** Clears failures and probes again. Without a resource or node, it clears all failures. */
  record CleanupOrder(Optional<ResourceId> resource, Optional<NodeName> node, String reason)
      implements Order {}

  /**
   * Sets the state of a ticket at this site.
   *
   * @param ticket the name that constraints use
   * @param until the time at which this site loses the ticket (UTC)
   */
  record TicketOrder(String ticket, State state, Optional<Instant> until, String reason)
      implements Order {
    /** The requested state. */
    public enum State {
      GRANTED,
      /** Granted, but the resources that need the ticket must not run. */
      STANDBY,
      REVOKED
    }
  }

  /**
   * Withdraws a pending restart, move or fence request.
   *
   * @param request the key of its override, such as {@code restart/web}
   */
  record CancelOrder(String request, String reason) implements Order {
    /** True for a request that ends once it is carried out, unlike a lasting override. */
    public static boolean appliesTo(OperatorOverride override) {
      return override instanceof OperatorOverride.Restart
          || override instanceof OperatorOverride.Move
          || override instanceof OperatorOverride.FenceWanted;
    }
  }

  /**
   * Fences a node now, whatever its state.
   *
   * @param test true if the fence only tests the devices
   */
  record FenceOrder(NodeName node, FenceMode mode, String reason, Optional<Boolean> test)
      implements Order {
    public FenceOrder(NodeName node, FenceMode mode, String reason) {
      this(node, mode, reason, Optional.empty());
    }
  }

  /** Makes every other member check the node's fence devices, without fencing it. */
  record FenceTestOrder(NodeName node, String reason) implements Order {}

  /** An administrator states that the node's fence devices are correct despite a suspicion. */
  record FenceClearOrder(NodeName node, String reason) implements Order {}

  /** An administrator states that the missing parts of a node were removed on purpose. */
  record HardwareAcceptOrder(NodeName node, String reason) implements Order {}

  /** An administrator states that a node's replica is current despite its outdated mark. */
  record ReplicaCurrentOrder(ResourceId resource, NodeName node, String reason) implements Order {}

  /**
   * An administrator states that a lost node is off. Its resources are then recovered.
   *
   * @param acceptDataLoss must be true if the node may have written alone after the takeover window
   * @param ignorePowerState true if the node's fence device wrongly reports that it is on
   */
  record FenceConfirmOrder(
      NodeName node,
      String reason,
      Optional<Boolean> acceptDataLoss,
      Optional<Boolean> ignorePowerState)
      implements Order {
    public FenceConfirmOrder(NodeName node, String reason, Optional<Boolean> acceptDataLoss) {
      this(node, reason, acceptDataLoss, Optional.empty());
    }

    public FenceConfirmOrder(NodeName node, String reason) {
      this(node, reason, Optional.empty());
    }
  }

  /**
   * Lets the answering node lead without quorum.
   *
   * @param off the nodes that the administrator confirms as off; must list every missing node
   * @param ignorePowerState true if a fence device wrongly reports that one of them is on
   */
  record LeadAloneOrder(List<NodeName> off, String reason, Optional<Boolean> ignorePowerState)
      implements Order {
    public LeadAloneOrder {
      off = List.copyOf(off);
    }

    public LeadAloneOrder(List<NodeName> off, String reason) {
      this(off, reason, Optional.empty());
    }
  }
}
