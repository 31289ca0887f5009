package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdState;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconnects a {@code StandAlone} replica. DRBD gives up a connection if it cannot bind its
 * address, or if the settings of the two sides differ for a moment. Thread-safe.
 */
final class Reconnection {
  private static final Logger LOG = LoggerFactory.getLogger(Reconnection.class);

  /** A failed attempt is a DRBD event, which starts the next monitor immediately. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

  private final ClusterView cluster;
  private final Map<String, MonoTime> notBefore = new ConcurrentHashMap<>();
  private final Map<String, String> lastReason = new ConcurrentHashMap<>();

  Reconnection(ClusterView cluster) {
    this.cluster = cluster;
  }

  void attempt(AgentCall call, Drbd drbd, DrbdState state) throws InterruptedException {
    MonoTime now = call.clock().now();
    if (!state.isGivenUp()
        || now.before(notBefore.getOrDefault(state.resource(), now))
        || cluster.hasSplitBrain(call.resource())) {
      return;
    }
    notBefore.put(state.resource(), now.plus(MIN_INTERVAL));
    AgentResult result = drbd.adminBriefly(DrbdAction.CONNECT);
    String previous = lastReason.put(state.resource(), result.reason());
    if (!(result instanceof AgentResult.Ok) && !result.reason().equals(previous)) {
      LOG.warn(
          "{} is not reconnected; the next monitor retries: {}", state.resource(), result.reason());
    }
  }
}
