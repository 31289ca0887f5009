package ha.model.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An operator's setting that takes precedence over the configuration. A new override replaces an
 * existing one with the same {@link #key()}.
 */
public sealed interface OperatorOverride {
  /** Identifies the override. At most one override per key is active. */
  String key();

  /** The expiry time (UTC). */
  Optional<Instant> expires();

  /** Whether the override has not expired. */
  default boolean isActiveAt(Instant at) {
    return expires().map(at::isBefore).orElse(true);
  }

  /**
   * Only unpromoted DRBD replicas may run on the node.
   *
   * @param offline true if its replicas stop too, so that no writer waits for it when it is fenced
   */
  record Standby(
      NodeName node,
      Optional<Instant> expires,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> offline)
      implements OperatorOverride {
    public Standby(NodeName node, Optional<Instant> expires) {
      this(node, expires, Optional.empty());
    }

    @Override
    public String key() {
      return "standby/" + node;
    }
  }

  /** The cluster does not manage the resources on the node. */
  record NodeMaintenance(NodeName node, Optional<Instant> expires) implements OperatorOverride {
    @Override
    public String key() {
      return key(node);
    }

    public static String key(NodeName node) {
      return "maintenance/" + node;
    }
  }

  /** The cluster does not manage any resource. */
  record ClusterMaintenance(Optional<Instant> expires) implements OperatorOverride {
    @Override
    public String key() {
      return "maintenance";
    }
  }

  /**
   * All nodes except witnesses stop their resources and leave.
   *
   * @param members the override ends with the first term that has none of these incarnations
   */
  record ClusterShutdown(ShutdownRequest request, SortedMap<NodeName, Incarnation> members)
      implements OperatorOverride {
    public ClusterShutdown {
      members = FixedMap.copyOf(members);
    }

    /** The shutdown that is in progress. */
    public static Optional<ClusterShutdown> in(ClusterRecord record) {
      for (ClusterRecord.OverrideFact fact : record.overrides()) {
        if (fact.override() instanceof ClusterShutdown shutdown) {
          return Optional.of(shutdown);
        }
      }
      return Optional.empty();
    }

    boolean endsWith(LedgerEntry.TermBegan term) {
      return Collections.disjoint(members.entrySet(), term.members().entrySet());
    }

    @Override
    public String key() {
      return "shutdown";
    }

    @Override
    public Optional<Instant> expires() {
      return Optional.empty();
    }
  }

  /**
   * The resource is to be in this role.
   *
   * @param force true if a VM is powered off without a shutdown
   */
  record TargetRole(
      ResourceId resource,
      Role role,
      Optional<Instant> expires,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> force)
      implements OperatorOverride {
    public TargetRole(ResourceId resource, Role role, Optional<Instant> expires) {
      this(resource, role, expires, Optional.empty());
    }

    public boolean forces() {
      return force.orElse(false);
    }

    @Override
    public String key() {
      return "target-role/" + resource;
    }
  }

  /** The cluster does not manage the resource. */
  record Unmanaged(ResourceId resource, Optional<Instant> expires) implements OperatorOverride {
    @Override
    public String key() {
      return "unmanaged/" + resource;
    }
  }

  /**
   * A request to move a resource from {@code from} to {@code to}, or to the best node if {@code to}
   * is empty. The override is removed when the resource arrives or the request expires. It leaves
   * no constraint behind.
   *
   * @param evacuation true if the cluster moves a VM off failing hardware; such a move stays active
   *     after the VM has arrived
   */
  record Move(
      ResourceId resource,
      Optional<NodeName> from,
      Optional<NodeName> to,
      Optional<Instant> expires,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> evacuation)
      implements OperatorOverride {
    private static final String KIND = "move/";

    /** An administrator's move. */
    public Move(
        ResourceId resource,
        Optional<NodeName> from,
        Optional<NodeName> to,
        Optional<Instant> expires) {
      this(resource, from, to, expires, Optional.empty());
    }

    public static Move evacuating(ResourceId vm, NodeName from, NodeName to) {
      return new Move(vm, Optional.of(from), Optional.of(to), Optional.empty(), Optional.of(true));
    }

    public boolean evacuates() {
      return evacuation.orElse(false) && from.isPresent() && to.isPresent();
    }

    @Override
    public String key() {
      return key(resource);
    }

    /** The key of such an override, and the ID of its constraint. */
    public static String key(ResourceId resource) {
      return KIND + resource;
    }

    /** Whether the constraint with this ID represents a move. */
    public static boolean isKey(String constraint) {
      return constraint.startsWith(KIND);
    }
  }

  /** A restart in progress. It stops the resource, and is lifted once that is done on all nodes. */
  record Restart(ResourceId resource, Optional<Instant> expires) implements OperatorOverride {
    @Override
    public String key() {
      return "restart/" + resource;
    }
  }

  /**
   * An administrator's consent to stop a VM for one with a higher priority. It is lifted when the
   * VM has stopped, or when no plan needs it.
   */
  record Displacement(ResourceId resource, Optional<Instant> expires) implements OperatorOverride {
    /** The first cluster format with this override. */
    public static final int FORMAT = 11;

    @Override
    public String key() {
      return "displace/" + resource;
    }
  }

  /**
   * An outdated mark: the replica on this node may lack an acknowledged write, and must not be
   * promoted. The leader lifts the mark on {@link ReplicaEvidence} from both sides.
   *
   * @param epoch the log index at which the mark was last set
   * @param writesLost present if no replica may have every write, so that only an administrator can
   *     lift the marks of this resource
   */
  record ReplicaBehind(
      ResourceId resource,
      NodeName node,
      long epoch,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> writesLost)
      implements OperatorOverride {
    public ReplicaBehind(ResourceId resource, NodeName node, long epoch) {
      this(resource, node, epoch, Optional.empty());
    }

    /** The key of such an override. */
    public static String key(ResourceId resource, NodeName node) {
      return "replica-behind/" + resource + "/" + node;
    }

    @Override
    public String key() {
      return key(resource, node);
    }

    @Override
    public Optional<Instant> expires() {
      return Optional.empty();
    }
  }

  /**
   * Grants a ticket to this site. Without this override, the ticket is not granted.
   *
   * @param standby true if the resources that need the ticket must not run for now
   */
  record Ticket(String ticket, boolean standby, Optional<Instant> expires)
      implements OperatorOverride {
    /** The key of such an override. */
    public static String key(String ticket) {
      return "ticket/" + ticket;
    }

    @Override
    public String key() {
      return key(ticket);
    }
  }

  /**
   * Requests a fence of a node even if it responds. Lifted after the fence.
   *
   * @param life the incarnation to fence; absent in requests of older versions
   * @param test whether the request only tests the fencing; absent in requests of older versions
   * @param level the fencing level under test, from 1; absent before format {@link #LEVEL_FORMAT}
   */
  record FenceWanted(
      NodeName node,
      Optional<Incarnation> life,
      FenceMode mode,
      Optional<Instant> expires,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> test,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> level)
      implements OperatorOverride {
    /** The first cluster format in which a test names its level. */
    public static final int LEVEL_FORMAT = 11;

    /** A request that is not fulfilled in this time expires. */
    public static final Duration DEADLINE = Duration.ofMinutes(15);

    /** Released daemons recognize a test by this start of its reason. */
    public static final String TEST = LegacyText.FENCE_TEST;

    public FenceWanted(
        NodeName node, Optional<Incarnation> life, FenceMode mode, Optional<Instant> expires) {
      this(node, life, mode, expires, Optional.empty(), Optional.empty());
    }

    /** The same request, marked as a fence test. */
    public FenceWanted asTest(Optional<Integer> testedLevel) {
      return new FenceWanted(node, life, mode, expires, Optional.of(true), testedLevel);
    }

    @Override
    public String key() {
      return "fence/" + node;
    }
  }
}
