package ha.daemon.call;

import ha.api.Endpoint;
import ha.api.Endpoints;
import java.util.List;

/**
 * The worker threads outside the core. Each lane has its own, so slow work never delays urgent
 * work.
 */
public enum Lane {
  /** Scheduler runs, which the recovery of failed resources waits for. */
  PLAN,
  /** Calls from programs that block disk writes until they get a reply. */
  URGENT,
  /** Ordinary queries and requests. */
  SHORT,
  /** Configuration changes, kept separate so that simulations cannot starve them. */
  DEFINITIONS,
  /** Simulations and previews. */
  LONG;

  private static final List<Endpoint<?, ?>> LONG_ONES =
      List.of(Endpoints.PREVIEW, Endpoints.SITUATION, Endpoints.EXPLAIN, Endpoints.WHAT_IF);

  /** The lane that evaluates calls to the endpoint. */
  public static Lane of(Endpoint<?, ?> endpoint) {
    if (endpoint.equals(Endpoints.FENCE_PEER)) {
      return URGENT;
    } else if (endpoint.equals(Endpoints.APPLY)
        || endpoint.equals(Endpoints.SUBMIT_JOB)
        || endpoint.equals(Endpoints.REPORT_STEP)) {
      return DEFINITIONS;
    }
    return LONG_ONES.contains(endpoint) ? LONG : SHORT;
  }
}
