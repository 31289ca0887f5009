package ha.api;

/**
 * One API endpoint.
 *
 * @param path an absolute path, without variables
 * @param request the request type, sent as JSON for POST and as query parameters for GET
 * @param answer the response type for status 200; any other status has an {@link ApiError}
 * @param purpose one line for the documentation
 */
public record Endpoint<Q extends Record, A>(
    Method method, String path, Class<Q> request, Class<A> answer, String purpose) {

  /** GET is read-only, and POST may make changes. */
  public enum Method {
    GET,
    POST
  }
}
