package ha.api.metrics;

import ha.api.ClusterStatus;
import ha.api.MetricFacts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The metrics of a node as text. */
public final class Metrics {
  /** The HTTP content type of {@link #text}. */
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private Metrics() {}

  /**
   * All metrics, in the text format of Prometheus.
   *
   * @param status absent if the query failed or timed out; its metrics are omitted then
   * @param took the duration of the queries
   */
  public static String text(Optional<ClusterStatus> status, MetricFacts facts, Duration took) {
    MetricFamilies families = new MetricFamilies();
    status.ifPresent(known -> {
      NodeMetrics.add(known, families);
      new ResourceMetrics(known, facts, families).add();
    });
    DefinitionMetrics.add(facts, families);
    QuorumMetrics.add(facts, families);
    ReplicaMetrics.add(facts, families);
    scrape(status.isPresent(), took, families);
    status.ifPresent(known -> StatusMetrics.add(known, families));
    status.flatMap(ClusterStatus::detection).ifPresent(d -> DetectionMetrics.add(d, families));
    status.ifPresent(known -> HardwareMetrics.add(known, families));
    status.ifPresent(known -> BackupMetrics.add(known, families));
    DaemonMetrics.add(facts, families);
    OutageMetrics.add(facts, families);
    return families.text();
  }

  private static void scrape(boolean known, Duration took, MetricFamilies families) {
    MetricFamily success =
        families.gauge(
            "ha_cluster_scrape_success", "1 if the collector gathered all of its metrics.");
    MetricFamily duration =
        families.gauge(
            "ha_cluster_scrape_duration_seconds", "Time that was needed to collect the metrics.");
    for (String part : List.of("pacemaker", "corosync", "drbd")) {
      success.add(known || !part.equals("pacemaker"), "collector", part);
      duration.add(MetricFamilies.seconds(took), "collector", part);
    }
  }
}
