package ha.api.metrics;

import ha.api.MetricFacts;
import ha.model.outage.Availability;

/** The outages and the availability of each service. */
final class OutageMetrics {
  private OutageMetrics() {}

  static void add(MetricFacts facts, MetricFamilies families) {
    MetricFamily down =
        families.gauge(
            "had_service_down", "1 if the service has an ongoing outage, planned or not.");
    MetricFamily ratio =
        families.gauge(
            "had_service_availability_ratio",
            "Share of the last 30 days without an unplanned outage of the service.");
    MetricFamily outages =
        families.gauge(
            "had_service_outages", "Number of outages of the service in the last 30 days.");
    MetricFamily downtime =
        families.gauge(
            "had_service_downtime_seconds",
            "Total duration of the service's outages in the last 30 days.");
    for (Availability one : facts.availability()) {
      String name = one.service().value();
      down.add(one.down(), "service", name);
      ratio.add(one.ratio(), "service", name);
      outages.add(one.failures(), "service", name, "kind", "unplanned");
      outages.add(one.interruptions(), "service", name, "kind", "planned");
      downtime.add(MetricFamilies.seconds(one.downtime()), "service", name, "kind", "unplanned");
      downtime.add(
          MetricFamilies.seconds(one.plannedDowntime()), "service", name, "kind", "planned");
    }
  }
}
