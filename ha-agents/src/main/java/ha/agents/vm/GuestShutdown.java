package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import java.time.Duration;

/** The time that a guest gets to shut down before it is destroyed. */
public final class GuestShutdown {
  private static final Duration MAX_DESTROY_TIME = Duration.ofSeconds(30);

  private GuestShutdown() {}

  /** False near the timeout of the stop, and from the deadline of a cluster shutdown on. */
  public static boolean hasTimeLeft(AgentCall stop, ClusterView cluster) {
    return stop.remaining().compareTo(stop.share(4, MAX_DESTROY_TIME)) > 0
        && cluster.shutdownDeadline().map(stop.clock().now()::before).orElse(true);
  }
}
