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
 * @param targetRole what it is to be; {@link Role#STOPPED} if it was stopped on purpose
 * @param managed whether the cluster may start and stop it
 * @param blocked why the cluster does nothing although something should be done; empty: it is not
 * @param instances where it is; of a primitive one (two while it migrates), of a clone one for each
 *     copy; none for groups, whose members have them
 * @param failures counted and not yet expired
 * @param timeouts of its monitors that were no failures, counted until cleanup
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

  /** A resource that is not a virtual machine. */
  public ResourceStatus(
      ResourceId id,
      Kind kind,
      String agent,
      Role targetRole,
      boolean managed,
      String blocked,
      List<Instance> instances,
      List<Failure> failures,
      List<TimeoutFact> timeouts,
      List<ResourceStatus> children) {
    this(
        id,
        kind,
        agent,
        targetRole,
        managed,
        blocked,
        instances,
        failures,
        timeouts,
        children,
        Optional.empty());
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
   */
  public record VmStatus(Optional<Duration> lastMigrationPause) {}

  /** This resource and all that it holds, parents before children. */
  public List<ResourceStatus> all() {
    return Stream.concat(Stream.of(this), children.stream().flatMap(c -> c.all().stream()))
        .toList();
  }

  /** What sort of resource. */
  public enum Kind {
    PRIMITIVE,
    GROUP,
    CLONE,
    PROMOTABLE_CLONE;

    /** Whether it has copies. */
    public boolean isClone() {
      return this == CLONE || this == PROMOTABLE_CLONE;
    }
  }

  /**
   * One copy on one node.
   *
   * @param node absent if it is stopped everywhere, or nobody leads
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

  /** What an instance is as far as is known. */
  public enum State {
    STOPPED,
    STARTED,
    UNPROMOTED,
    PROMOTED,
    /** Found broken, or its stop failed; it may still do something. */
    FAILED,
    /** Nobody can tell; never the same as stopped. */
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
   * @param deadline when it will be given up (UTC); absent where only the agent says how long it
   *     may take
   * @param target of a migration
   * @param progress of a migration, if the agent reports it
   */
  public record InFlight(
      String operation,
      Instant since,
      Optional<Instant> deadline,
      Optional<NodeName> target,
      Optional<MigrationProgress> progress) {}

  /**
   * Failures of one operation on one node.
   *
   * @param limit from this count on the resource leaves the node; INFINITY: never for this reason
   * @param last when it failed last (UTC)
   * @param expires when they are forgotten by themselves (UTC); absent: only by cleanup
   * @param exitCode of the last, as OCF numbers
   * @param reason the agent's words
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
