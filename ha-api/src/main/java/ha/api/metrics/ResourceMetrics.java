package ha.api.metrics;

import ha.api.ClusterStatus;
import ha.api.MetricFacts;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Failure;
import ha.api.ResourceStatus.Instance;
import ha.api.ResourceStatus.State;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Metrics for the location and state of resources, named as in ha_cluster_exporter. */
final class ResourceMetrics {
  private final ClusterStatus status;
  private final MetricFacts facts;
  private final Set<NodeName> inMaintenance;
  private final MetricFamily resources;
  private final MetricFamily failCounts;
  private final MetricFamily thresholds;

  ResourceMetrics(ClusterStatus status, MetricFacts facts, MetricFamilies families) {
    this.status = status;
    this.facts = facts;
    this.inMaintenance =
        status.nodes().stream()
            .filter(NodeStatus::maintenance)
            .map(NodeStatus::name)
            .collect(Collectors.toSet());
    resources =
        families.gauge(
            "ha_cluster_pacemaker_resources", "1 if the resource has this status on the node.");
    failCounts =
        families.gauge(
            "ha_cluster_pacemaker_fail_count", "Number of failures of the resource on the node.");
    thresholds =
        families.gauge(
            "ha_cluster_pacemaker_migration_threshold",
            "Number of failures after which the resource moves to another node; 1000000 means"
                + " never.");
  }

  void add() {
    status.resources().forEach(resource -> resource(resource, "", ""));
  }

  /**
   * @param group the enclosing group, or empty
   * @param clone the enclosing clone, or empty
   */
  private void resource(ResourceStatus resource, String group, String clone) {
    String id = resource.id().value();
    String inClone = resource.kind().isClone() ? id : clone;
    String inGroup = resource.kind() == ResourceStatus.Kind.GROUP ? id : group;
    resource.children().forEach(child -> resource(child, inGroup, inClone));
    resource.instances().forEach(one -> instance(resource, one, inGroup, inClone));
    Map<Place, Score> failures = new TreeMap<>();
    for (Instance one : resource.instances()) {
      one.node().ifPresent(node -> failures.put(new Place(one.id().base(), node), Score.ZERO));
    }
    for (Failure failure : resource.failures()) {
      Place place = new Place(failure.resource().base(), failure.node());
      failures.merge(place, failure.count(), Score::plus);
    }
    failures.forEach(this::failed);
  }

  /** A resource on a node. */
  private record Place(String resource, NodeName node) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int byNode = node.compareTo(other.node);
      return byNode != 0 ? byNode : resource.compareTo(other.resource);
    }
  }

  private void failed(Place place, Score count) {
    String[] labels = {"node", place.node().value(), "resource", place.resource()};
    failCounts.add(count.isInfinite() ? Double.POSITIVE_INFINITY : count.value(), labels);
    Score threshold =
        facts.thresholds().getOrDefault(new ResourceId(place.resource()), Score.INFINITY);
    thresholds.add(threshold.value(), labels);
  }

  private void instance(ResourceStatus resource, Instance one, String group, String clone) {
    boolean failed = one.state() == State.FAILED;
    boolean managed =
        resource.managed()
            && !status.maintenance()
            && one.node().map(node -> !inMaintenance.contains(node)).orElse(true);
    String[] labels = {
      "node",
      one.node().map(NodeName::value).orElse(""),
      "resource",
      one.id().base(),
      "role",
      role(one.state()),
      "managed",
      Boolean.toString(managed),
      "agent",
      resource.agent(),
      "group",
      group,
      "clone",
      clone,
      "status",
      ""
    };
    status(labels, "active", one.state().runs() || failed);
    status(labels, "orphaned", false); // The status lists only configured resources.
    status(labels, "blocked", !resource.blocked().isEmpty());
    status(labels, "failed", failed);
    status(labels, "failure_ignored", false);
  }

  private void status(String[] labels, String status, boolean is) {
    labels[labels.length - 1] = status;
    resources.add(is, labels);
  }

  /** A failed instance may still be running. */
  private static String role(State state) {
    return switch (state) {
      case STOPPED -> "stopped";
      case STARTED, FAILED -> "started";
      case UNPROMOTED -> "unpromoted";
      case PROMOTED -> "promoted";
      case UNKNOWN -> "unknown";
    };
  }
}
