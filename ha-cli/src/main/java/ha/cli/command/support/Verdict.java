package ha.cli.command.support;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.cli.status.StatusLookup;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Whether the cluster has reached the state that a command requested.
 *
 * @param text describes the actual state in one sentence
 * @param causes the problems that prevented the requested state, if known
 */
public record Verdict(boolean ok, String text, List<StatusProblem> causes) {
  public Verdict {
    causes = List.copyOf(causes);
  }

  public Verdict(boolean ok, String text) {
    this(ok, text, List.of());
  }

  private static final Set<String> MIGRATION_OPERATIONS = Set.of("migrate_to", "migrate_from");

  private static final Verdict UNKNOWN =
      new Verdict(
          false, "the cluster no longer has a leader, so the state of the resources is unknown");

  /** Checks the cluster after it has settled. */
  public interface Test {
    Verdict of(ClusterStatus status);
  }

  /** Succeeds as soon as the cluster has settled. */
  public static Test settled(String text) {
    return status -> new Verdict(true, text);
  }

  /** The resource runs somewhere. */
  public static Test runs(ResourceId resource) {
    return status -> about(resource, status, !running(status, resource).isEmpty());
  }

  /** The resource runs, and the restart request has been carried out. */
  public static Test restarted(ResourceId resource) {
    return status -> {
      String key = new OperatorOverride.Restart(resource, Optional.empty()).key();
      return isPending(key, status)
          ? failed(resource + " was not restarted", status, resource).pending(key, status)
          : runs(resource).of(status);
    };
  }

  /** The resource runs nowhere. */
  public static Test stopped(ResourceId resource) {
    return status -> about(resource, status, nodes(status, resource).isEmpty());
  }

  /**
   * The resource runs on {@code to} or, without a target, on another node than before. Only a clone
   * may also be active elsewhere.
   *
   * @param before the status before the request
   */
  public static Test moved(ResourceId resource, Optional<NodeName> to, ClusterStatus before) {
    return status -> {
      SortedSet<NodeName> nodes = running(status, resource);
      boolean there =
          to.isPresent()
              ? nodes.contains(to.orElseThrow())
              : !nodes.isEmpty() && !nodes.equals(running(before, resource));
      SortedSet<NodeName> active = nodes(status, resource);
      if (there && active.size() > 1 && !isCloned(status, resource)) {
        String verb = active.equals(nodes) ? " is" : " may be";
        return failed(
            resource + verb + " active on more than one node: " + Phrases.list(active),
            status,
            resource);
      }
      if (there || status.leader().isEmpty()) {
        return about(resource, status, there);
      }
      String target = to.map(node -> " to " + node).orElse("");
      Verdict verdict =
          failed(
              resource + " was not moved" + target + "; " + where(status, resource),
              status,
              resource);
      // The cause may be another resource that has to move along and failed on the target.
      List<StatusProblem> why =
          status.problems().stream()
              .filter(p ->
                  verdict.causes().contains(p)
                      || (p.resource().isPresent()
                          && p.node().isPresent()
                          && (to.isEmpty() || p.node().equals(to))))
              .toList();
      String key =
          new OperatorOverride.Move(resource, Optional.empty(), to, Optional.empty()).key();
      return new Verdict(
              false, verdict.text() + lastMigrationFailure(before, status, resource), why)
          .pending(key, status);
    };
  }

  private static boolean isCloned(ClusterStatus status, ResourceId resource) {
    ResourceStatus found = StatusLookup.resource(status, resource).orElseThrow();
    return status.allResources().stream()
        .anyMatch(parent -> parent.kind().isClone() && parent.all().contains(found));
  }

  private static String lastMigrationFailure(
      ClusterStatus before, ClusterStatus status, ResourceId resource) {
    // The failures are compared instead of their times, because the nodes' clocks may differ.
    List<ResourceStatus.Failure> old = migrationFailures(before, resource);
    return migrationFailures(status, resource).stream()
        .max(
            Comparator.comparing((ResourceStatus.Failure failure) -> !old.contains(failure))
                .thenComparing(ResourceStatus.Failure::last))
        .map(failure -> {
          String error =
              "(%s, %s): %s"
                  .formatted(
                      failure.node(),
                      failure.last().truncatedTo(ChronoUnit.SECONDS),
                      failure.reason());
          return old.contains(failure)
              ? "; an earlier migration failed %s; to clear that failure, run: %s"
                  .formatted(error, Fix.hactl("cleanup", resource.value()).text())
              : "; last migration error " + error;
        })
        .orElse("");
  }

  private static List<ResourceStatus.Failure> migrationFailures(
      ClusterStatus status, ResourceId resource) {
    return StatusLookup.resource(status, resource).stream()
        .flatMap(found -> found.all().stream())
        .flatMap(part -> part.failures().stream())
        .filter(failure -> MIGRATION_OPERATIONS.contains(failure.operation()))
        .filter(failure -> !failure.reason().isBlank())
        .toList();
  }

  /** True if the request with this key has not been carried out or canceled yet. */
  public static boolean isPending(String key, ClusterStatus status) {
    return status.overrides().stream().anyMatch(active -> active.override().key().equals(key));
  }

  private Verdict pending(String key, ClusterStatus status) {
    String note =
        "; the request is still pending (to withdraw it: " + Fix.hactl("cancel", key).text() + ")";
    return isPending(key, status) ? new Verdict(ok, text + note, causes) : this;
  }

  /** Nothing runs on the node but the replicas that a standby keeps. */
  public static Test emptied(NodeName node) {
    return status -> {
      if (status.leader().isEmpty()) {
        return UNKNOWN;
      }
      SortedSet<ResourceId> left = StatusLookup.activeOn(status, node);
      boolean replicates =
          left.removeIf(id ->
              StatusLookup.resource(status, id).filter(r -> onlyReplicates(r, node)).isPresent());
      String idle = replicates ? "only replicas are running on " : "no resources are running on ";
      return left.isEmpty()
          ? new Verdict(true, idle + node)
          : new Verdict(false, "still running on " + node + ": " + Phrases.list(left));
    };
  }

  private static boolean onlyReplicates(ResourceStatus resource, NodeName node) {
    return resource.children().stream().allMatch(part -> onlyReplicates(part, node))
        && resource.instances().stream()
            .filter(instance -> instance.node().equals(Optional.of(node)))
            .allMatch(instance ->
                instance.state() == ResourceStatus.State.UNPROMOTED
                    && AgentTrait.DRBD.argument(resource.agent()).isPresent());
  }

  /** That incarnation of the node has ended: the node is fenced, or has a newer incarnation. */
  public static Test fenced(NodeName node, Incarnation incarnation) {
    return status -> {
      boolean over =
          status.node(node).stream()
              .anyMatch(
                  n -> n.standing() == Standing.FENCED || n.incarnation().newerThan(incarnation));
      String why = status.maintenance() ? ": the cluster is in maintenance mode" : "";
      return over
          ? new Verdict(true, node + " was fenced")
          : new Verdict(false, node + " was not fenced and may still be running" + why);
    };
  }

  /** Nodes on which the resource is active, or may be. */
  static SortedSet<NodeName> nodes(ClusterStatus status, ResourceId resource) {
    return StatusLookup.resource(status, resource)
        .map((ResourceStatus found) -> StatusLookup.activeOn(found))
        .orElseGet(TreeSet::new);
  }

  /** Nodes on which the resource runs for certain. */
  public static SortedSet<NodeName> running(ClusterStatus status, ResourceId resource) {
    return StatusLookup.resource(status, resource)
        .map(StatusLookup::runsOn)
        .orElseGet(TreeSet::new);
  }

  private static Verdict about(ResourceId resource, ClusterStatus status, boolean ok) {
    return status.leader().isEmpty()
        ? UNKNOWN
        : ok
            ? new Verdict(true, where(status, resource))
            : failed(where(status, resource), status, resource);
  }

  private static String where(ClusterStatus status, ResourceId resource) {
    SortedSet<NodeName> active = nodes(status, resource);
    SortedSet<NodeName> running = running(status, resource);
    if (active.isEmpty()) {
      return resource + " is not running";
    }
    return running.isEmpty()
        ? resource + " may still be running on " + Phrases.list(active)
        : resource + " runs on " + Phrases.list(running);
  }

  /** A failure, with the problems of the resource and of its members or instances. */
  private static Verdict failed(String how, ClusterStatus status, ResourceId resource) {
    Set<ResourceId> parts =
        StatusLookup.resource(status, resource).stream()
            .flatMap(found -> found.all().stream())
            .map(ResourceStatus::id)
            .collect(Collectors.toSet());
    List<StatusProblem> why =
        status.problems().stream()
            .filter(p ->
                p.resource()
                    .flatMap(id -> StatusLookup.resource(status, id))
                    .filter(about -> parts.contains(about.id()))
                    .isPresent())
            .toList();
    return new Verdict(
        false, how + handsOff(status, resource).map(mode -> ": " + mode).orElse(""), why);
  }

  /** Describes the maintenance mode that applies to the resource, if any. */
  private static Optional<String> handsOff(ClusterStatus status, ResourceId resource) {
    if (status.maintenance()) {
      return Optional.of("the cluster is in maintenance mode");
    }
    if (StatusLookup.resource(status, resource).filter(r -> !r.managed()).isPresent()) {
      return Optional.of(resource + " is unmanaged or in maintenance mode");
    }
    SortedSet<NodeName> nodes = nodes(status, resource);
    return status.nodes().stream()
        .filter(node -> node.maintenance() && nodes.contains(node.name()))
        .findFirst()
        .map(node -> node.name() + " is in maintenance mode");
  }
}
