package ha.api.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Metrics in the text format that Prometheus reads (version 0.0.4). Not thread-safe. */
final class MetricFamilies {
  private static final double MILLIS_PER_SECOND = 1000;
  private static final double NANOS_PER_SECOND = 1e9;

  private final List<MetricFamily> all = new ArrayList<>();

  MetricFamily gauge(String name, String help) {
    return add(new MetricFamily(name, MetricFamily.Type.GAUGE, help));
  }

  MetricFamily counter(String name, String help) {
    return add(new MetricFamily(name, MetricFamily.Type.COUNTER, help));
  }

  private MetricFamily add(MetricFamily family) {
    all.add(family);
    return family;
  }

  /** Unix time in seconds, as Prometheus expects. */
  static double seconds(Instant moment) {
    return moment.toEpochMilli() / MILLIS_PER_SECOND;
  }

  static double seconds(Duration time) {
    return time.toNanos() / NANOS_PER_SECOND;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    all.forEach(family -> family.writeTo(text));
    return text.toString();
  }
}
