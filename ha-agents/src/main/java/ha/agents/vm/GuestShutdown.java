package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.model.Durations;
import ha.model.definition.AgentTrait;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction;
import ha.model.plan.SecondCopy;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/** The time that a guest gets to shut down before it is destroyed. */
public final class GuestShutdown {
  private static final Duration MAX_DESTROY_TIME = Duration.ofSeconds(30);

  /** The variable that has the rule of the scheduler that caused a stop. */
  public static final String RULE = "OCF_RESKEY_CRM_meta_stop_rule";

  /** The result of a requested stop whose guest still runs. The executor repeats the stop. */
  public static final AgentResult PENDING =
      new AgentResult.TimedOut("the guest has not finished its shutdown");

  private GuestShutdown() {}

  /** The environment of an operation. The stop of a VM also gets the rule that caused it. */
  public static SortedMap<String, String> environment(PlannedAction.Operation action) {
    if (!action.operation().equals("stop") || !action.agent().has(AgentTrait.VIRTUAL_MACHINE)) {
      return action.environment();
    }
    SortedMap<String, String> all = new TreeMap<>(action.environment());
    all.put(RULE, action.reason().rule());
    return all;
  }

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

  /** The result if no time is left. The caller destroys the guest unless it is {@link #PENDING}. */
  public static AgentResult expired(AgentCall stop, ClusterView cluster) {
    if (isForced(stop, cluster)) {
      return AgentResult.OK;
    }
    if (cluster.shutdownDeadline().filter(end -> !stop.clock().now().before(end)).isPresent()) {
      return unclean(
          "the guest did not shut down before the deadline of the cluster or host shutdown; to"
              + " allow more time, use a longer deadline, or put the host in standby first");
    }
    String rule = stop.environment().get(RULE);
    if (rule != null && cluster.isStopRequested(stop.resource(), rule)) {
      return PENDING;
    }
    return unclean(
        "the guest did not shut down within "
            + Durations.text(stop.timeout().minus(stop.share(4, MAX_DESTROY_TIME))));
  }

  /** The result of a stop without a shutdown. The leader records the cause as a forced stop. */
  public static AgentResult unclean(String cause) {
    return new AgentResult.Ok(true, cause);
  }

  private static boolean isForced(AgentCall stop, ClusterView cluster) {
    return SecondCopy.isMarked(stop.environment())
        || cluster.record().overrides().stream()
            .anyMatch(fact ->
                fact.override() instanceof OperatorOverride.TargetRole request
                    && request.forces()
                    && request.resource().equals(stop.resource()));
  }
}
