package ha.daemon.http;

import ha.api.Endpoint;
import ha.core.call.ApiCall;
import ha.model.definition.AccessRole;
import java.util.List;
import java.util.Optional;

/**
 * An authenticated HTTP client. {@link ApiCall} describes the components.
 *
 * @param author {@code user@node}
 */
public record HttpCaller(
    String author,
    Optional<List<String>> groups,
    Optional<String> browser,
    Optional<AccessRole> tokenRole) {
  /** A Unix user. */
  public HttpCaller(String author, Optional<List<String>> groups, Optional<String> browser) {
    this(author, groups, browser, Optional.empty());
  }

  /** Creates a call by this caller. */
  public ApiCall call(String method, String path, String query, String body) {
    return new ApiCall(method, path, query, body, author, groups, browser, tokenRole);
  }

  /** Creates a call without a query or body. */
  public ApiCall call(Endpoint<?, ?> endpoint) {
    return call(endpoint.method().name(), endpoint.path(), "", "");
  }
}
