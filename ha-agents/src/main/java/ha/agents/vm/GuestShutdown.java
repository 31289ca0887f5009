package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.model.Durations;
import ha.model.ledger.OperatorOverride;
import java.time.Duration;

/** The time that a guest gets to shut down before it is destroyed. */
public final class GuestShutdown {
  private static final Duration MAX_DESTROY_TIME = Duration.ofSeconds(30);

  private GuestShutdown() {}

  /** False near the stop timeout, at the deadline of a cluster shutdown, and for a forced stop. */
  public static boolean hasTimeLeft(AgentCall stop, ClusterView cluster) {
    return timeLeft(stop, cluster).isPositive();
  }

  /** Zero or negative if the guest must be destroyed now. */
  public static Duration timeLeft(AgentCall stop, ClusterView cluster) {
    if (isForced(stop, cluster)) {
      return Duration.ZERO;
    }
    Duration own = stop.remaining().minus(stop.share(4, MAX_DESTROY_TIME));
    return cluster
        .shutdownDeadline()
        .map(deadline -> Durations.min(own, deadline.since(stop.clock().now())))
        .orElse(own);
  }

  /** The result of a stop that destroys the guest because no time is left. */
  public static AgentResult expired(AgentCall stop, ClusterView cluster) {
    if (isForced(stop, cluster)) {
      return AgentResult.OK;
    }
    if (cluster.shutdownDeadline().filter(end -> !stop.clock().now().before(end)).isPresent()) {
      return unclean(
          "the guest did not shut down before the deadline of the cluster or host shutdown; to"
              + " allow more time, use a longer deadline, or put the host in standby first");
    }
    return unclean(
        "the guest did not shut down within %s; to allow more time, set 'operations: {stop: {timeout: %s}}' on the VM"
            .formatted(
                Durations.text(stop.timeout().minus(stop.share(4, MAX_DESTROY_TIME))),
                Durations.text(stop.timeout().multipliedBy(4))));
  }

  /** The result of a stop without a shutdown. The leader records the cause as a forced stop. */
  public static AgentResult unclean(String cause) {
    return new AgentResult.Ok(true, cause);
  }

  private static boolean isForced(AgentCall stop, ClusterView cluster) {
    return cluster.record().overrides().stream()
        .anyMatch(fact ->
            fact.override() instanceof OperatorOverride.TargetRole request
                && request.forces()
                && request.resource().equals(stop.resource()));
  }
}
