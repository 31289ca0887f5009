package ha.cli.status;

import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Instance;
import ha.api.ResourceStatus.State;
import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries on a {@link ClusterStatus}. */
public final class StatusLookup {
  private StatusLookup() {}

  /** Finds a resource anywhere in the tree. An instance or a cloned resource finds its clone. */
  public static Optional<ResourceStatus> resource(ClusterStatus status, ResourceId id) {
    return status.resource(id);
  }

  /** Every instance of the resource and of its descendants. */
  public static List<Instance> instances(ResourceStatus resource) {
    return Stream.concat(
            resource.instances().stream(),
            resource.children().stream().flatMap(child -> instances(child).stream()))
        .toList();
  }

  /** The nodes on which the resource is active or may be active. */
  public static SortedSet<NodeName> activeOn(ResourceStatus resource) {
    return nodes(resource, state -> state != State.STOPPED);
  }

  /** The managed resources that are down, failed or blocked. Lists group members, not groups. */
  public static SortedSet<ResourceId> down(ClusterStatus status) {
    return status.allResources().stream()
        .filter(r -> r.children().isEmpty() && r.managed() && Health.of(r) == Health.BAD)
        .map(ResourceStatus::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Top-level resources that are active on {@code node}, by name. */
  public static SortedSet<ResourceId> activeOn(ClusterStatus status, NodeName node) {
    return status.resources().stream()
        .filter(r -> activeOn(r).contains(node))
        .map(ResourceStatus::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Nodes on which it runs, and has not failed. */
  public static SortedSet<NodeName> runsOn(ResourceStatus resource) {
    return nodes(resource, State::runs);
  }

  private static SortedSet<NodeName> nodes(ResourceStatus resource, Predicate<State> wanted) {
    return instances(resource).stream()
        .filter(i -> wanted.test(i.state()))
        .flatMap(i -> i.node().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The part of {@code status} that has to do with {@code node}. */
  public static ClusterStatus about(ClusterStatus status, NodeName node) {
    return new ClusterStatus(
        status.at(),
        status.cluster(),
        status.answeredBy(),
        status.leader(),
        status.term(),
        status.quorum(),
        status.revision(),
        status.lastChange(),
        status.maintenance(),
        status.settled(),
        status.nodes().stream().filter(n -> n.name().equals(node)).toList(),
        status.witnesses(),
        about(status.resources(), node),
        status.overrides(),
        status.problems().stream()
            .filter(
                p -> p.node().isEmpty() || p.node().equals(Optional.of(node)) || isWait(status, p))
            .toList(),
        status.detection(),
        status.down().stream().filter(down -> down.node().map(node::equals).orElse(true)).toList(),
        status.failover(),
        status.backups(),
        status.protection().map(all -> about(all, node)));
  }

  private static ClusterProtection about(ClusterProtection all, NodeName node) {
    return new ClusterProtection(
        all.vms().stream().filter(vm -> vm.node().equals(Optional.of(node))).toList(),
        all.advice().stream()
            .filter(advice -> advice.node().map(node::equals).orElse(true))
            .toList());
  }

  /** The missing quorum concerns every node, whichever one is waited for. */
  private static boolean isWait(ClusterStatus status, StatusProblem problem) {
    Optional<Waiting> waiting = status.quorum().waiting().filter(w -> w.problem().isPresent());
    return waiting.isPresent() && problem.since().equals(waiting.map(Waiting::since));
  }

  private static List<ResourceStatus> about(List<ResourceStatus> resources, NodeName node) {
    return resources.stream()
        .map(r ->
            new ResourceStatus(
                r.id(),
                r.kind(),
                r.agent(),
                r.targetRole(),
                r.managed(),
                r.blocked(),
                r.instances().stream().filter(i -> i.node().equals(Optional.of(node))).toList(),
                r.failures().stream().filter(f -> f.node().equals(node)).toList(),
                r.timeouts().stream().filter(t -> t.node().equals(node)).toList(),
                about(r.children(), node),
                r.vm()))
        .filter(r ->
            activeOn(r).contains(node)
                || r.all().stream().anyMatch(part -> !part.failures().isEmpty()))
        .toList();
  }
}
