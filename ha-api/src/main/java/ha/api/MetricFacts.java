package ha.api;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.NodeStatus.LinkStatus;
import ha.model.DeviceId;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.outage.Availability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The data that metrics need in addition to the {@link ClusterStatus}. It is the local node's own
 * view, so the request is never forwarded.
 *
 * @param at the node's clock (UTC)
 * @param cluster the cluster name
 * @param votes the votes of each node in this node's partition
 * @param addresses this node's address on each link
 * @param links the links to the other nodes
 * @param fencing whether fencing is enabled
 * @param attributes the node attributes from the configuration and from agents
 * @param thresholds the number of failures after which each resource leaves a node
 * @param fenceChecks the latest fence device checks for each node
 * @param fenceDisks the paths of the shared disks that are used for fencing
 * @param alerts for each recipient, the nodes whose last delivery attempt failed
 * @param availability the availability of each service over the last 30 days
 */
public record MetricFacts(
    NodeName node,
    Instant at,
    String cluster,
    QuorumStatus quorum,
    SortedMap<NodeName, Integer> votes,
    List<String> addresses,
    SortedMap<NodeName, List<LinkStatus>> links,
    boolean fencing,
    SortedMap<NodeName, SortedMap<String, String>> attributes,
    SortedMap<ResourceId, Score> thresholds,
    List<NodePreference> preferences,
    List<FenceChecks> fenceChecks,
    SortedMap<DeviceId, String> fenceDisks,
    List<RunTime> runTimes,
    Counts counts,
    SortedMap<String, List<NodeName>> alerts,
    List<Availability> availability) {
  public MetricFacts {
    votes = FixedMap.copyOf(votes);
    addresses = List.copyOf(addresses);
    links = FixedMap.copyOf(links);
    attributes = FixedMap.copyOf(attributes);
    thresholds = FixedMap.copyOf(thresholds);
    preferences = List.copyOf(preferences);
    fenceChecks = List.copyOf(fenceChecks);
    fenceDisks = FixedMap.copyOf(fenceDisks);
    runTimes = List.copyOf(runTimes);
    alerts = FixedMap.copyOf(alerts);
    availability = List.copyOf(availability);
  }

  /**
   * A location constraint.
   *
   * @param constraint the constraint's name
   * @param node absent if a rule selects the nodes
   * @param resource a resource name or a regular expression
   */
  public record NodePreference(
      String constraint,
      Optional<NodeName> node,
      String resource,
      Optional<Role> role,
      Score score) {}

  /** How long the latest run of an operation took on this node. */
  public record RunTime(ResourceId resource, String operation, Duration took) {}

  /**
   * Counters since the start of this daemon.
   *
   * @param history the number of history events, by kind
   * @param decisions the number of computed plans
   * @param deciding the total time spent computing plans
   */
  public record Counts(SortedMap<String, Long> history, long decisions, Duration deciding) {
    public static final Counts NONE = new Counts(new TreeMap<>(), 0, Duration.ZERO);

    public Counts {
      history = FixedMap.copyOf(history);
    }
  }
}
