package ha.daemon.http;

import ha.api.Endpoint;
import ha.daemon.call.ApiCall;
import java.util.List;
import java.util.Optional;

/**
 * Who stands at a door; {@link ApiCall} explains the components.
 *
 * @param author {@code user@node}
 */
public record HttpCaller(String author, Optional<List<String>> groups, Optional<String> browser) {
  /** A call of theirs. */
  public ApiCall call(String method, String path, String query, String body) {
    return new ApiCall(method, path, query, body, author, groups, browser);
  }

  /** A call of theirs that brings nothing. */
  public ApiCall call(Endpoint<?, ?> endpoint) {
    return call(endpoint.method().name(), endpoint.path(), "", "");
  }
}
