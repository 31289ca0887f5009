package ha.agents;

import ha.model.FixedMap;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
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
 * What an agent may know of the cluster around its node. Callable from any thread; may take some
 * seconds.
 */
@FunctionalInterface
public interface ClusterView {
  /** Knows nobody, so nobody counts as off. */
  ClusterView NONE = () -> Facts.UNKNOWN;

  /** What is known at this moment. */
  Facts facts();

  /**
   * Present during a cluster shutdown: the time at which a stop should use force, even if its own
   * timeout is longer. It can appear or change while an operation runs. Returns immediately.
   */
  default Optional<MonoTime> shutdownDeadline() {
    return Optional.empty();
  }

  /** The local copy of the cluster state. Returns immediately. */
  default ClusterRecord record() {
    return ClusterRecord.EMPTY;
  }

  /** An attribute of this node in the local copy of the cluster state. Returns immediately. */
  default Optional<String> recordedAttribute(String name) {
    return Optional.empty();
  }

  /** All that there is to know; empty without a leader, or without an answer in time. */
  default Optional<ClusterPicture> picture() {
    return Optional.empty();
  }

  /**
   * Has it noted that the replica on another node is behind the one here, so that it is promoted
   * nowhere before it has caught up.
   *
   * @param device the device's own name for the resource, such as {@code r0}
   * @param epoch of an earlier answer, to learn what has become of it
   * @param asking for how long this has been asked since the connection was lost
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

  /** Whether the nodes have reported a split brain of the resource. Returns immediately. */
  default boolean hasSplitBrain(ResourceId resource) {
    return false;
  }

  /**
   * What has become of it.
   *
   * @param epoch to ask again with; absent: it was not taken
   * @param inForce whether it is on record, and the other replica can do no harm
   * @param text why, or why not
   */
  record Declaration(Optional<Long> epoch, boolean inForce, String text) {}

  /**
   * Facts of the cluster's record.
   *
   * @param nodes how each node stands, this one too; empty if that cannot be told now
   * @param behind resources whose replica on this node was declared behind, with the epoch of that
   *     declaration
   * @param present by resource, the nodes where a copy is, unless it is being stopped, or is on
   *     record as behind and not promoted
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

    /** Where a copy of {@code resource} is that may be written. */
    public Set<NodeName> present(ResourceId resource) {
      return present.getOrDefault(new ResourceId(resource.base()), Set.of());
    }

    /** Epoch of the declaration that this node's replica of {@code resource} is behind. */
    public OptionalLong behind(String resource) {
      return behind.entrySet().stream()
          .filter(e -> e.getKey().value().equals(resource))
          .mapToLong(java.util.Map.Entry::getValue)
          .findFirst();
    }
  }

  /** Whether everything on a node is certainly at an end: it was fenced, or left cleanly. */
  static boolean isOff(Standing standing) {
    return standing == Standing.FENCED || standing == Standing.LEFT;
  }
}
