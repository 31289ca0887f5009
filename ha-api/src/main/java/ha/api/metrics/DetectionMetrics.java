package ha.api.metrics;

import ha.api.DetectionStatus;
import ha.model.detection.Silence;
import ha.model.key.Spelling;
import java.time.Duration;
import java.util.Comparator;

/** Metrics for the failure detection timeout, its cause and the proposed value. */
final class DetectionMetrics {
  private DetectionMetrics() {}

  static void add(DetectionStatus detection, MetricFamilies families) {
    MetricFamily times =
        families.gauge(
            "had_detection_seconds",
            "Failure detection timeout: current (in_force), minimum (least), maximum (most) and"
                + " proposed.");
    times.add(seconds(detection.inForce()), "type", "in_force");
    times.add(seconds(detection.least()), "type", "least");
    times.add(seconds(detection.most()), "type", "most");
    detection.proposal().ifPresent(p -> times.add(seconds(p.detection()), "type", "proposed"));
    families
        .gauge(
            "had_lease_seconds",
            "How long a node may continue to act after its membership was last confirmed.")
        .add(seconds(detection.lease()));
    MetricFamily lengths =
        families.gauge(
            "had_silence_seconds",
            "Heartbeat gap on which the current detection timeout is based; if there is none, the"
                + " longest recorded gap.");
    MetricFamily moments =
        families.gauge(
            "had_silence_timestamp_seconds",
            "Time at which the heartbeat gap in had_silence_seconds ended, in Unix seconds.");
    detection
        .cause()
        .or(() -> detection.silences().stream().max(Comparator.comparing(Silence::length)))
        .ifPresent(silence -> {
          String[] labels = {"node", silence.node().value(), "kind", Spelling.of(silence.kind())};
          lengths.add(seconds(silence.length()), labels);
          moments.add(MetricFamilies.seconds(silence.at()), labels);
        });
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1000.0;
  }
}
