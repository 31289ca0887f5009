package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.ledger.ClusterRecord.TimeoutFact;
import ha.model.vm.MigrationProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One resource of the tree.
 *
 * @param agent as written, {@code ocf:heartbeat:IPaddr2}; empty for groups and clones of groups
 * @param targetRole the desired role; {@link Role#STOPPED} if it was stopped on purpose
 * @param managed whether the cluster may start and stop it
 * @param blocked why a necessary action cannot run; empty if the resource is not blocked
 * @param instances one for a primitive (two during a migration), one for each clone instance, and
 *     none for a group
 * @param failures the failures that have not expired
 * @param timeouts the tolerated monitor timeouts since the last cleanup
 * @param children members of a group, or the group inside a clone
 * @param vm present if the agent runs a virtual machine
 */
public record ResourceStatus(
    ResourceId id,
    Kind kind,
    String agent,
    Role targetRole,
    boolean managed,
    String blocked,
    List<Instance> instances,
    List<Failure> failures,
    List<TimeoutFact> timeouts,
    List<ResourceStatus> children,
    Optional<VmStatus> vm) {
  public ResourceStatus {
    timeouts = List.copyOf(timeouts);
    instances = List.copyOf(instances);
    failures = List.copyOf(failures);
    children = List.copyOf(children);
  }

  /** The node on which it runs, or else a node on which it may be active. */
  public Optional<NodeName> activeNode() {
    return instances.stream()
        .filter(instance -> instance.state() != State.STOPPED)
        .sorted(Comparator.comparing(instance -> !instance.state().runs()))
        .flatMap(instance -> instance.node().stream())
        .findFirst();
  }

  /**
   * The details of a virtual machine.
   *
   * @param lastMigrationPause how long the guest was paused in its last live migration, if measured
   * @param diskBytes the total size of its managed volumes
   * @param address the IP address that cloud-init sets
   * @param replication the worst state among its DRBD volumes; absent if it depends on none
   * @param ownResources the top-level resources of the volumes that only this VM uses
   */
  public record VmStatus(
      Optional<Duration> lastMigrationPause,
      Optional<Long> memoryBytes,
      Optional<Integer> cpus,
      Optional<Long> diskBytes,
      Optional<String> address,
      Optional<String> description,
      Optional<VmReplication> replication,
      List<ResourceId> ownResources) {}

  /**
   * Whether a second server has a VM's data.
   *
   * @param text a few words for people
   */
  public record VmReplication(Redundancy state, String text) {}

  /** From the best to the worst. */
  public enum Redundancy {
    IN_SYNC,
    STOPPED,
    UNKNOWN,
    RESYNCING,
    SINGLE_REPLICA,
    DEGRADED
  }

  /** This resource and its descendants, parents before children. */
  public List<ResourceStatus> all() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(c -> c.all().stream()))
        .toList();
  }

  public enum Kind {
    PRIMITIVE,
    GROUP,
    CLONE,
    PROMOTABLE_CLONE;

    public boolean isClone() {
      return this == CLONE || this == PROMOTABLE_CLONE;
    }
  }

  /**
   * One instance on one node.
   *
   * @param node absent if it is stopped everywhere, or there is no leader
   * @param running the operation in flight
   * @param caveat present if the state alone would be misleading
   */
  public record Instance(
      ResourceId id,
      Optional<NodeName> node,
      State state,
      Optional<InFlight> running,
      Optional<Caveat> caveat) {
    public Instance(
        ResourceId id, Optional<NodeName> node, State state, Optional<InFlight> running) {
      this(id, node, state, running, Optional.empty());
    }

    public boolean has(Caveat wanted) {
      return caveat.equals(Optional.of(wanted));
    }
  }

  /** The reason why a running instance may not provide its service. */
  public enum Caveat {
    /** A volume that it depends on completes no writes. */
    FROZEN,
    /** The state is from before the maintenance began. */
    NOT_MONITORED
  }

  /** The last known state of an instance. */
  public enum State {
    STOPPED,
    STARTED,
    UNPROMOTED,
    PROMOTED,
    /** The instance or its stop has failed. It may still be active. */
    FAILED,
    /** The state cannot be determined. This must never be treated as stopped. */
    UNKNOWN;

    /** Whether it runs for certain, and has not failed. */
    public boolean runs() {
      return switch (this) {
        case STARTED, UNPROMOTED, PROMOTED -> true;
        case STOPPED, FAILED, UNKNOWN -> false;
      };
    }
  }

  /**
   * An operation that runs now.
   *
   * @param operation {@code start}, {@code migrate_to} …
   * @param since when it began (UTC)
   * @param deadline when it times out (UTC); absent if the agent determines the timeout
   * @param target the target of a migration
   * @param progress the progress of a migration, if the agent reports it
   */
  public record InFlight(
      String operation,
      Instant since,
      Optional<Instant> deadline,
      Optional<NodeName> target,
      Optional<MigrationProgress> progress) {}

  /**
   * The failures of one operation on one node.
   *
   * @param limit the count at which the resource leaves the node; INFINITY for no limit
   * @param last the time of the last failure (UTC)
   * @param expires when the failures expire (UTC); absent if only a cleanup clears them
   * @param exitCode the OCF exit code of the last failure
   * @param reason the agent's message
   */
  public record Failure(
      ResourceId resource,
      NodeName node,
      String operation,
      Score count,
      Score limit,
      Instant last,
      Optional<Instant> expires,
      int exitCode,
      String reason) {}
}
