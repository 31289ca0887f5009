package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.model.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parameters of {@code drbd}. */
final class DrbdParameters {
  private static final String RESOURCE = "resource";
  private static final String CONNECT_TIMEOUT = "connect-timeout";
  private static final Duration DEFAULT_CONNECT_TIMEOUT = Duration.ofSeconds(15);

  /** A name that begins with '-' would be taken for an option. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.][A-Za-z0-9_.+-]*");

  static final AgentMetadata METADATA = AgentTable.of("drbd");

  private DrbdParameters() {}

  static Optional<String> resource(AgentCall call) {
    return call.parameter(RESOURCE).filter(n -> NAME.matcher(n).matches());
  }

  static Duration connectTimeout(AgentCall call) {
    return call.parameter(CONNECT_TIMEOUT)
        .flatMap(Durations::readAny)
        .orElse(DEFAULT_CONNECT_TIMEOUT);
  }

  static Optional<String> problem(AgentCall call) {
    List<String> names = METADATA.problems(call.parameters().keySet());
    if (!names.isEmpty()) {
      return Optional.of(String.join("; ", names));
    }
    if (resource(call).isEmpty()) {
      return Optional.of(
          "parameter 'resource': '"
              + call.parameter(RESOURCE).orElse("")
              + "' is not a valid DRBD resource name; expected a name from drbd.conf, such as r0");
    }
    return call.parameter(CONNECT_TIMEOUT)
        .filter(t -> Durations.readAny(t).isEmpty())
        .map(
            t -> "parameter 'connect-timeout': '" + t + "' is not a duration such as 500ms or 15s");
  }
}
