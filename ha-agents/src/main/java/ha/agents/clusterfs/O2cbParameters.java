package ha.agents.clusterfs;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.model.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The parameters of {@code o2cb}. */
final class O2cbParameters {
  private static final String CLUSTER = "cluster";
  private static final String DEAD_AFTER = "dead-after";
  private static final String IDLE = "idle-timeout";
  private static final String KEEPALIVE = "keepalive-delay";
  private static final String RECONNECT = "reconnect-delay";

  /** The O2CB heartbeat interval. The threshold is the number of intervals to wait, plus one. */
  private static final Duration BEAT = Duration.ofSeconds(2);

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]{1,16}");

  static final AgentMetadata METADATA = AgentTable.of("o2cb");

  private O2cbParameters() {}

  static Optional<String> cluster(AgentCall call) {
    return Optional.of(call.parameter(CLUSTER).orElse("ocfs2"))
        .filter(n -> NAME.matcher(n).matches());
  }

  /** The kernel settings, keyed by their path under the cluster's directory. */
  static SortedMap<String, String> settings(AgentCall call) {
    SortedMap<String, String> settings = new TreeMap<>();
    duration(call, DEAD_AFTER)
        .ifPresent(
            d -> settings.put("heartbeat/dead_threshold", Long.toString(d.dividedBy(BEAT) + 1)));
    millis(call, IDLE).ifPresent(ms -> settings.put("idle_timeout_ms", ms));
    millis(call, KEEPALIVE).ifPresent(ms -> settings.put("keepalive_delay_ms", ms));
    millis(call, RECONNECT).ifPresent(ms -> settings.put("reconnect_delay_ms", ms));
    return settings;
  }

  private static Optional<Duration> duration(AgentCall call, String name) {
    return call.parameter(name).flatMap(Durations::readAny);
  }

  private static Optional<String> millis(AgentCall call, String name) {
    return duration(call, name).map(d -> Long.toString(d.toMillis()));
  }

  static Optional<String> problem(AgentCall call) {
    List<String> problems = new ArrayList<>(METADATA.problems(call.parameters()));
    if (cluster(call).isEmpty()) {
      problems.add("parameter 'cluster': expected 1 to 16 letters and digits");
    }
    Optional<Duration> dead = duration(call, DEAD_AFTER);
    if (dead.filter(d -> d.compareTo(BEAT.multipliedBy(3)) < 0).isPresent()) {
      problems.add(
          "parameter 'dead-after': expected 6s or more; the O2CB heartbeat interval is 2s");
    }
    return problems.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", problems));
  }
}
