package ha.daemon.call;

import ha.api.Endpoint;
import ha.api.Endpoints;
import java.util.List;

/**
 * What is worked out beside the core has a thread for each of these, so that nothing urgent ever
 * waits for what takes long.
 */
public enum Lane {
  /** What the cluster does next: resources that have failed wait for it. */
  PLAN,
  /** Programs that hold writes back until they are answered. */
  URGENT,
  /** What people look at and order. */
  SHORT,
  /** Whole files of definitions; however many ask what might be, they get their turn. */
  DEFINITIONS,
  /** Plans for what might be. */
  LONG;

  private static final List<Endpoint<?, ?>> LONG_ONES =
      List.of(Endpoints.PREVIEW, Endpoints.SITUATION, Endpoints.EXPLAIN, Endpoints.WHAT_IF);

  /** Where a call of that kind is considered. */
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
