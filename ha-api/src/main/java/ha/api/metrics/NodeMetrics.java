package ha.api.metrics;

import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.model.snapshot.Standing;
import java.util.Optional;

/** Metrics for node states and cluster-wide settings, named as in ha_cluster_exporter. */
final class NodeMetrics {
  private NodeMetrics() {}

  static void add(ClusterStatus status, MetricFamilies families) {
    MetricFamily nodes =
        families.gauge("ha_cluster_pacemaker_nodes", "1 if the node has this status.");
    status.nodes().forEach(node -> node(node, status, nodes));
    families
        .gauge(
            "ha_cluster_pacemaker_maintenance_mode_enabled",
            "1 if the whole cluster is in maintenance mode.")
        .add(status.maintenance());
    MetricFamily change =
        families.gauge(
            "ha_cluster_pacemaker_config_last_change",
            "Time of the last configuration change, in Unix seconds.");
    status.lastChange().ifPresent(last -> change.add(last.at().getEpochSecond()));
  }

  private static void node(NodeStatus node, ClusterStatus status, MetricFamily nodes) {
    Standing standing = node.standing();
    boolean member = standing == Standing.MEMBER;
    boolean lost = standing == Standing.LOST;
    boolean leaving = standing == Standing.LEAVING;
    boolean leads = status.leader().equals(Optional.of(node.name()));
    status(nodes, node, "online", member || leaving);
    status(nodes, node, "standby", node.standby());
    status(nodes, node, "standby_onfail", false); // Reported as ordinary standby.
    status(nodes, node, "maintenance", node.maintenance());
    status(nodes, node, "pending", standing == Standing.JOINING);
    status(nodes, node, "unclean", lost);
    status(nodes, node, "shutdown", leaving);
    status(nodes, node, "expected_up", member || lost);
    status(nodes, node, "dc", leads);
  }

  private static void status(MetricFamily nodes, NodeStatus node, String status, boolean is) {
    nodes.add(is, "node", node.name().value(), "type", "member", "status", status);
  }
}
