package ha.api.metrics;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.MetricFacts;
import ha.api.NodeStatus.LinkState;

/** Metrics for this node's quorum and links, named as in ha_cluster_exporter. */
final class QuorumMetrics {
  private QuorumMetrics() {}

  static void add(MetricFacts facts, MetricFamilies families) {
    QuorumStatus quorum = facts.quorum();
    families.gauge("ha_cluster_corosync_quorate", "1 if this node has quorum.").add(quorum.held());
    MetricFamily votes =
        families.gauge("ha_cluster_corosync_quorum_votes", "Vote counts, as seen by this node.");
    votes.add(quorum.total(), "type", "expected_votes");
    votes.add(quorum.total(), "type", "highest_expected");
    votes.add(quorum.votes(), "type", "total_votes");
    votes.add(quorum.needed(), "type", "quorum");
    MetricFamily members =
        families.gauge(
            "ha_cluster_corosync_member_votes", "Votes of each member of this node's partition.");
    facts
        .votes()
        .forEach((node, count) -> {
          String local = Boolean.toString(node.equals(facts.node()));
          members.add(count, "node_id", node.value(), "node", node.value(), "local", local);
        });
    links(facts, families);
  }

  private static void links(MetricFacts facts, MetricFamilies families) {
    MetricFamily rings =
        families.gauge(
            "ha_cluster_corosync_rings",
            "1 if the link reaches all nodes that are not powered off.");
    int faulty = 0;
    for (int number = 0; number < facts.addresses().size(); number++) {
      boolean healthy = isHealthy(number, facts);
      faulty += healthy ? 0 : 1;
      rings.add(
          healthy,
          "ring_id",
          facts.cluster(),
          "node_id",
          facts.node().value(),
          "number",
          Integer.toString(number),
          "address",
          facts.addresses().get(number));
    }
    families
        .gauge("ha_cluster_corosync_ring_errors", "Number of faulty links of this node.")
        .add(faulty);
  }

  private static boolean isHealthy(int number, MetricFacts facts) {
    return facts.links().values().stream()
        .flatMap(links -> links.stream())
        .noneMatch(link -> link.number() == number && link.state() == LinkState.DOWN);
  }
}
