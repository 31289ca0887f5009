package ha.api.metrics;

import ha.api.FenceChecks;
import ha.api.MetricFacts;
import ha.api.NodeStatus.CheckState;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.model.NodeName;

/** Metrics for the local daemon, its links and the fence devices. */
final class DaemonMetrics {
  private static final double PERCENT = 100;

  private DaemonMetrics() {}

  static void add(MetricFacts facts, MetricFamilies families) {
    fenceChecks(facts, families);
    links(facts, families);
    alerts(facts, families);
    MetricFacts.Counts counts = facts.counts();
    families
        .counter("had_decisions_total", "Number of plans that this node has computed.")
        .add(counts.decisions());
    families
        .counter(
            "had_decision_seconds_total", "Total time that this node has spent computing plans.")
        .add(MetricFamilies.seconds(counts.deciding()));
    MetricFamily runTimes =
        families.gauge(
            "had_operation_seconds", "Duration of the latest run of the operation on this node.");
    facts
        .runTimes()
        .forEach(run ->
            runTimes.add(
                MetricFamilies.seconds(run.took()),
                "resource",
                run.resource().base(),
                "operation",
                run.operation()));
    MetricFamily history =
        families.counter(
            "had_history_entries_total",
            "Number of log entries since this daemon started, by kind.");
    counts.history().forEach((kind, count) -> history.add(count, "kind", kind));
  }

  private static void alerts(MetricFacts facts, MetricFamilies families) {
    MetricFamily failing =
        families.gauge(
            "had_alert_failing_nodes",
            "Number of nodes whose last attempt to reach the alert recipient failed.");
    facts.alerts().forEach((name, nodes) -> failing.add(nodes.size(), "alert", name));
  }

  private static void fenceChecks(MetricFacts facts, MetricFamilies families) {
    MetricFamily success =
        families.gauge(
            "had_fence_check_success",
            "1 if the node's fence device passed the latest check that the member ran.");
    MetricFamily times =
        families.gauge(
            "had_fence_check_timestamp_seconds",
            "Time of the latest check of the fence device, in Unix seconds.");
    for (FenceChecks node : facts.fenceChecks()) {
      for (FenceChecks.Check check : node.checks()) {
        String[] labels = {
          "node", node.node().value(), "device", check.device().value(), "by", check.by().value()
        };
        success.add(check.state() == CheckState.OK, labels);
        check.at().ifPresent(at -> times.add(MetricFamilies.seconds(at), labels));
      }
    }
  }

  private static void links(MetricFacts facts, MetricFamilies families) {
    MetricFamily up =
        families.gauge("had_link_up", "1 if the link to the peer works in both directions.");
    MetricFamily lost =
        families.gauge("had_link_lost_ratio", "Share of the packets to the peer that are lost.");
    facts
        .links()
        .forEach((node, links) -> {
          for (LinkStatus link : links) {
            String[] labels = labels(node, link);
            if (link.state() != LinkState.UNKNOWN) {
              up.add(link.state() == LinkState.UP, labels);
              lost.add(link.lostPercent().orElse(0) / PERCENT, labels);
            }
          }
        });
  }

  private static String[] labels(NodeName node, LinkStatus link) {
    return new String[] {
      "peer", node.value(), "link", Integer.toString(link.number()), "address", link.address()
    };
  }
}
