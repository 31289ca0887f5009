package ha.api;

import ha.model.definition.AccessRole;

/**
 * One API endpoint.
 *
 * @param path an absolute path, without variables
 * @param request the request type, sent as JSON for POST and as query parameters for GET
 * @param answer the response type for status 200; any other status has an {@link ApiError}
 * @param role the role that a user other than root needs
 * @param reach the listeners that accept the request, regardless of the role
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

  /** GET is read-only, and POST may make changes. */
  public enum Method {
    GET,
    POST
  }

  /** The listeners that accept a request. */
  public enum Reach {
    ANY_DOOR,
    /** Not available in the console, because it carries a secret or is for daemons and agents. */
    SOCKET_ONLY
  }
}
