package ha.api.metrics;

import ha.api.FenceChecks;
import ha.api.MetricFacts;
import ha.api.MetricFacts.NodePreference;
import ha.api.NodeStatus.CheckState;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.Score;
import java.util.Locale;

/** Metrics for the configuration and node attributes, named as in ha_cluster_exporter. */
final class DefinitionMetrics {
  private DefinitionMetrics() {}

  static void add(MetricFacts facts, MetricFamilies families) {
    families
        .gauge("ha_cluster_pacemaker_stonith_enabled", "1 if fencing is enabled.")
        .add(facts.fencing());
    MetricFamily attributes =
        families.gauge(
            "ha_cluster_pacemaker_node_attributes", "A node attribute; the value is always 1.");
    facts
        .attributes()
        .forEach((node, values) ->
            values.forEach((name, value) ->
                attributes.add(1, "node", node.value(), "name", name, "value", value)));
    MetricFamily preferences =
        families.gauge(
            "ha_cluster_pacemaker_location_constraints", "Score of the location constraint.");
    facts.preferences().forEach(preference -> preference(preference, preferences));
    MetricFamily disks =
        families.gauge(
            "ha_cluster_sbd_devices",
            "A shared disk that is used for fencing; the value is always 1.");
    facts
        .fenceDisks()
        .forEach((device, path) ->
            disks.add(
                1, "device", path, "status", isHealthy(device, facts) ? "healthy" : "unhealthy"));
  }

  private static void preference(NodePreference preference, MetricFamily family) {
    Score score = preference.score();
    double value =
        score.isInfinite()
            ? Double.POSITIVE_INFINITY
            : score.isMinusInfinite() ? Double.NEGATIVE_INFINITY : score.value();
    family.add(
        value,
        "constraint",
        preference.constraint(),
        "node",
        preference.node().map(NodeName::value).orElse(""),
        "resource",
        preference.resource(),
        "role",
        preference.role().map(role -> role.name().toLowerCase(Locale.ROOT)).orElse(""));
  }

  /** Uses only this node's own checks. */
  private static boolean isHealthy(DeviceId device, MetricFacts facts) {
    return facts.fenceChecks().stream()
        .flatMap(node -> node.checks().stream())
        .filter(check -> check.device().equals(device) && check.by().equals(facts.node()))
        .map(FenceChecks.Check::state)
        .noneMatch(CheckState.FAILED::equals);
  }
}
