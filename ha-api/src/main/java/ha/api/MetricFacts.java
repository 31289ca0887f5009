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
 * What metrics tell beside the {@link ClusterStatus}: what the asked node has on record, sees of
 * the others and did itself. Never passed on to another node.
 *
 * @param at clock of the node (UTC)
 * @param cluster its name
 * @param quorum as this node sees it
 * @param votes of the nodes that agree with this one
 * @param addresses the node's own, one a link
 * @param links to the other nodes, as this node sees them
 * @param fencing whether lost nodes are fenced
 * @param attributes of the nodes, by the definitions and by agents
 * @param thresholds number of failures after which each resource leaves a node
 * @param fenceChecks whether each node could be fenced, as every other member found last
 * @param fenceDisks paths of the shared disks over which nodes are fenced
 * @param alerts of each recipient the nodes whose last attempt to reach it failed
 * @param availability of each service over the last 30 days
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

  /** The facts of a cluster that has recorded no service. */
  public MetricFacts(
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
      SortedMap<String, List<NodeName>> alerts) {
    this(
        node,
        at,
        cluster,
        quorum,
        votes,
        addresses,
        links,
        fencing,
        attributes,
        thresholds,
        preferences,
        fenceChecks,
        fenceDisks,
        runTimes,
        counts,
        alerts,
        List.of());
  }

  /**
   * How much a resource wants a node.
   *
   * @param constraint its name in the definitions
   * @param node absent: those for which a rule holds
   * @param resource a name, or the regular expression for several
   */
  public record NodePreference(
      String constraint,
      Optional<NodeName> node,
      String resource,
      Optional<Role> role,
      Score score) {}

  /** How long the newest run of an operation took on this node. */
  public record RunTime(ResourceId resource, String operation, Duration took) {}

  /**
   * What was counted since this daemon began.
   *
   * @param history lines of the history, by kind
   * @param decisions plans that were made
   * @param deciding how long that took in all
   */
  public record Counts(SortedMap<String, Long> history, long decisions, Duration deciding) {
    public static final Counts NONE = new Counts(new TreeMap<>(), 0, Duration.ZERO);

    public Counts {
      history = FixedMap.copyOf(history);
    }
  }
}
