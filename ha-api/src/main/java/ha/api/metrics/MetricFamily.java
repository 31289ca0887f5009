package ha.api.metrics;

import java.util.Map;
import java.util.TreeMap;

/** All samples of one metric; one for each set of labels. Not thread-safe. */
final class MetricFamily {
  private static final double EXACT = 1L << 53;

  private final String name;
  private final Type type;
  private final String help;
  private final Map<String, Double> samples = new TreeMap<>();

  enum Type {
    /** Rises and falls. */
    GAUGE,
    /** Only increases, until the daemon restarts. */
    COUNTER
  }

  /**
   * @param help one sentence without backslashes
   */
  MetricFamily(String name, Type type, String help) {
    this.name = name;
    this.type = type;
    this.help = help;
  }

  /**
   * Adds a sample. For duplicate labels, the highest value wins.
   *
   * @param labels alternating names and values
   */
  void add(double value, String... labels) {
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < labels.length; i += 2) {
      all.append(i == 0 ? "{" : ",").append(labels[i]).append("=\"");
      all.append(escaped(labels[i + 1])).append('"');
    }
    samples.merge(all.append(labels.length == 0 ? "" : "}").toString(), value, Math::max);
  }

  void add(long value, String... labels) {
    add((double) value, labels);
  }

  void add(boolean value, String... labels) {
    add(value ? 1 : 0, labels);
  }

  /** Writes nothing if there are no samples. */
  void writeTo(StringBuilder text) {
    if (samples.isEmpty()) {
      return;
    }
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(' ');
    text.append(
        switch (type) {
          case GAUGE -> "gauge";
          case COUNTER -> "counter";
        });
    text.append('\n');
    samples.forEach((labels, value) ->
        text.append(name).append(labels).append(' ').append(number(value)).append('\n'));
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  private static String number(double value) {
    if (Double.isInfinite(value)) {
      return value > 0 ? "+Inf" : "-Inf";
    }
    boolean whole = Math.rint(value) == value && Math.abs(value) < EXACT;
    return whole ? Long.toString((long) value) : Double.toString(value);
  }
}
