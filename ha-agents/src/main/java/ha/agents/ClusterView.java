package ha.agents;

import ha.agents.command.MonoClock;
import ha.host.view.HostView;
import ha.model.FixedMap;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.MigrationSettings;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OutdatedCause;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An agent's access to the cluster state. Methods may be called from any thread, and may block for
 * several seconds.
 */
@FunctionalInterface
public interface ClusterView {
  /** A view without any nodes, so no node is considered off. */
  ClusterView NONE = () -> Facts.UNKNOWN;

  /** The current state of the nodes and replicas. */
  Facts facts();

  /**
   * Present during a cluster shutdown: the time at which a stop should use force, even if its own
   * timeout is longer. It can appear or change while an operation runs. Returns immediately.
   */
  default Optional<MonoTime> shutdownDeadline() {
    return Optional.empty();
  }

  /**
   * Whether a person has asked for the stop of a VM, so that its guest may take any time to shut
   * down. Returns immediately.
   *
   * @param rule the scheduler's rule that caused the stop
   */
  default boolean isStopRequested(ResourceId vm, String rule) {
    return false;
  }

  /** The local copy of the cluster state. Returns immediately. */
  default ClusterRecord record() {
    return ClusterRecord.EMPTY;
  }

  /** For the built-in agents, which call this once. Outside a daemon, each gets its own view. */
  default HostView host() {
    return new HostView(MonoClock.SYSTEM);
  }

  /** From the current configuration. Returns immediately. */
  default MigrationSettings migrationSettings() {
    return MigrationSettings.DEFAULT;
  }

  /** An attribute of this node in the local copy of the cluster state. Returns immediately. */
  default Optional<String> recordedAttribute(String name) {
    return Optional.empty();
  }

  /** A full snapshot; empty if there is no leader or the query times out. */
  default Optional<ClusterPicture> picture() {
    return Optional.empty();
  }

  /**
   * Asks the cluster to mark the peer's replica as outdated, so that it cannot be promoted until it
   * has caught up.
   *
   * @param device the storage layer's name of the resource, such as {@code r0}
   * @param epoch the epoch of an earlier response, to poll the status of that request
   * @param asking how long the caller has been asking since the connection was lost
   */
  default Declaration declareBehind(
      String device, NodeName peer, Optional<Long> epoch, Duration asking) {
    return new Declaration(epoch, false, "cannot query the cluster");
  }

  /**
   * Marks a replica as outdated, and waits until the mark is committed. Never fences a node.
   *
   * @param device DRBD's name of the resource
   * @return the reason if the caller must not continue
   */
  default Optional<String> markOutdated(String device, NodeName node, OutdatedCause cause) {
    Declaration declared = declareBehind(device, node, Optional.empty(), Duration.ZERO);
    return declared.epoch().isPresent() ? Optional.empty() : Optional.of(declared.text());
  }

  /** The epochs of the resource's outdated marks, by node. Returns immediately. */
  default SortedMap<NodeName, Long> outdatedReplicas(ResourceId resource) {
    return new TreeMap<>();
  }

  /** Whether the resource is known to be in maintenance mode, so a monitor must change nothing. */
  default boolean isUnmanaged(ResourceId resource) {
    return false;
  }

  /** Whether this node may write to the volume without quorum, after the takeover window. */
  default boolean continuesAlone(ResourceId resource) {
    return false;
  }

  /** Whether this is one of two servers, and has lost both its peer and the voting witness. */
  default boolean isIsolated() {
    return false;
  }

  /**
   * Whether the cluster's link to this numeric address is up, but loses packets of its full MTU.
   * False if it is not a link of another node. Returns immediately.
   */
  default boolean dropsLargePackets(String address) {
    return false;
  }

  /** Whether the nodes have reported a split brain of the resource. Returns immediately. */
  default boolean hasSplitBrain(ResourceId resource) {
    return false;
  }

  /**
   * The status of a request to mark a replica as outdated.
   *
   * @param epoch the value to poll with; absent if the request was not accepted
   * @param inForce whether the mark is committed and the other replica can do no harm
   * @param text the reason for this status
   */
  record Declaration(Optional<Long> epoch, boolean inForce, String text) {}

  /**
   * An extract of the cluster state.
   *
   * @param nodes the state of each node, including this one; empty if currently unknown
   * @param behind the resources whose local replica is marked outdated, with the epoch of the mark
   * @param present the nodes that have an instance of each resource, except instances that are
   *     stopping, or that are marked outdated and not promoted
   */
  record Facts(
      SortedMap<NodeName, Standing> nodes,
      SortedMap<ResourceId, Long> behind,
      SortedMap<ResourceId, Set<NodeName>> present) {
    public static final Facts UNKNOWN =
        new Facts(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public Facts {
      nodes = FixedMap.copyOf(nodes);
      behind = FixedMap.copyOf(behind);
      present = FixedMap.copyOf(present);
    }

    /** The nodes on which an instance of {@code resource} may be written to. */
    public Set<NodeName> present(ResourceId resource) {
      return present.getOrDefault(new ResourceId(resource.base()), Set.of());
    }

    /** The epoch of the outdated mark on this node's replica of {@code resource}. */
    public OptionalLong behind(String resource) {
      return behind.entrySet().stream()
          .filter(e -> e.getKey().value().equals(resource))
          .mapToLong(java.util.Map.Entry::getValue)
          .findFirst();
    }
  }

  /** True if the node certainly runs no resources, because it was fenced or left cleanly. */
  static boolean isOff(Standing standing) {
    return standing == Standing.FENCED || standing == Standing.LEFT;
  }
}
