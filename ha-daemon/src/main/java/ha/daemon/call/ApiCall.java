package ha.daemon.call;

import ha.api.ApiJson;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.QueryString;
import ha.model.NodeName;
import ha.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * One request of the API, as it came in at some node.
 *
 * @param query raw query string, empty for none
 * @param body JSON, empty for none
 * @param author {@code user@node}: from the socket's peer credentials, never from the request
 * @param groups of a user who may do only what the definitions say; absent: root's, or a daemon's
 * @param browser its address, if the call came through the console
 */
public record ApiCall(
    String method,
    String path,
    String query,
    String body,
    String author,
    Optional<List<String>> groups,
    Optional<String> browser) {

  /** Of somebody who may do everything. */
  public ApiCall(String method, String path, String query, String body, String author) {
    this(method, path, query, body, author, Optional.empty(), Optional.empty());
  }

  /** Of a daemon, without a query. */
  public static ApiCall to(Endpoint<?, ?> endpoint, String body, String author) {
    return new ApiCall(endpoint.method().name(), endpoint.path(), "", body, author);
  }

  /** Of a daemon, or of somebody who may do everything, for what only that node can answer. */
  public static <Q extends Record> ApiCall toNode(
      NodeName node, Endpoint<Q, ?> endpoint, Q request, String author) {
    String query = QueryString.of(new Queries.OfNode(node));
    return new ApiCall(
        endpoint.method().name(), endpoint.path(), query, Json.text(request), author);
  }

  /** Who asked, without the node. */
  public String user() {
    return author.substring(0, author.lastIndexOf('@'));
  }

  /** The node that was asked first, whoever answers: its own daemon has written it down. */
  public NodeName askedAt() {
    return new NodeName(author.substring(author.lastIndexOf('@') + 1));
  }

  /** What is called; empty if there is no such endpoint. */
  public Optional<Endpoint<?, ?>> endpoint() {
    return Endpoints.find(method, path);
  }

  /** Whether it goes to the path of that endpoint. */
  public boolean isTo(Endpoint<?, ?> endpoint) {
    return path.equals(endpoint.path());
  }

  /**
   * What the body says.
   *
   * @throws IllegalArgumentException if it is not of that type
   */
  public <T> T read(Class<T> type) {
    return ApiJson.read(body.getBytes(StandardCharsets.UTF_8), type);
  }

  /** Without the body, which may hold a secret. */
  @Override
  public String toString() {
    return method + " " + path + " by " + author;
  }
}
