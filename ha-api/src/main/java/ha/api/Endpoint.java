package ha.api;

import ha.model.definition.AccessRole;

/**
 * One thing that can be asked for.
 *
 * @param path from the root, without variables
 * @param request record that is sent: as JSON with POST, as query parameters with GET
 * @param answer record that comes back with status 200; any other status comes with {@link
 *     ApiError}
 * @param role what somebody must be who is not root
 * @param reach by which doors it can be called, whatever the role
 * @param purpose one line for the documentation
 */
public record Endpoint<Q extends Record, A>(
    Method method,
    String path,
    Class<Q> request,
    Class<A> answer,
    AccessRole role,
    Reach reach,
    String purpose) {

  /** GET asks, POST may change something. */
  public enum Method {
    GET,
    POST
  }

  /** Where a call may come in. */
  public enum Reach {
    ANY_DOOR,
    /** Not through the console: it carries a secret, or is for daemons and agents. */
    SOCKET_ONLY
  }
}
