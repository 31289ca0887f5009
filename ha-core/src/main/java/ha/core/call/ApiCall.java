package ha.core.call;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.QueryString;
import ha.api.RequestLimits;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * An API request as a node received it.
 *
 * @param query raw query string, empty for none
 * @param body JSON, empty for none
 * @param author {@code user@node}: from the socket's peer credentials, never from the request
 * @param groups the groups of a user who is subject to access control; empty for root or a daemon
 * @param browser the browser's address, if the call came through the console
 * @param tokenRole the role of the caller's token, which takes the place of the configured roles
 */
public record ApiCall(
    String method,
    String path,
    String query,
    String body,
    String author,
    Optional<List<String>> groups,
    Optional<String> browser,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<AccessRole> tokenRole) {

  /** A call with full privileges. */
  public ApiCall(String method, String path, String query, String body, String author) {
    this(method, path, query, body, author, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** A daemon's call without a query string. */
  public static ApiCall to(Endpoint<?, ?> endpoint, String body, String author) {
    return new ApiCall(endpoint.method().name(), endpoint.path(), "", body, author);
  }

  /** A call with full privileges to a node-specific endpoint. */
  public static <Q extends Record> ApiCall toNode(
      NodeName node, Endpoint<Q, ?> endpoint, Q request, String author) {
    String query = QueryString.of(new Queries.OfNode(node));
    return new ApiCall(
        endpoint.method().name(), endpoint.path(), query, Json.text(request), author);
  }

  /** The same caller's call with another body. */
  public ApiCall withBody(String other) {
    return new ApiCall(method, path, query, other, author, groups, browser, tokenRole);
  }

  /** The author without the node name. */
  public String user() {
    return author.substring(0, author.lastIndexOf('@'));
  }

  /** The node that first received the call, as recorded by its daemon. */
  public NodeName receivedBy() {
    return new NodeName(author.substring(author.lastIndexOf('@') + 1));
  }

  /** Empty if the method and path match no endpoint. */
  public Optional<Endpoint<?, ?>> endpoint() {
    return Endpoints.find(method, path);
  }

  /** Whether it goes to the path of that endpoint. */
  public boolean isTo(Endpoint<?, ?> endpoint) {
    return path.equals(endpoint.path());
  }

  /**
   * Parses the body.
   *
   * @throws IllegalArgumentException if it is not of that type, or a field is out of bounds
   */
  public <T> T read(Class<T> type) {
    return RequestLimits.read(body.getBytes(StandardCharsets.UTF_8), type);
  }

  /** Decodes the query or the body, whichever the endpoint uses. Throws like {@link #read}. */
  public <Q extends Record> Q request(Endpoint<Q, ?> endpoint) {
    return endpoint.method() == Endpoint.Method.GET
        ? QueryString.read(query, endpoint.request())
        : read(endpoint.request());
  }

  /** Without the body, which may hold a secret. */
  @Override
  public String toString() {
    return method + " " + path + " by " + author;
  }
}
