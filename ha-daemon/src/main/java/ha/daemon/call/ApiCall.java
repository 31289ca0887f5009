package ha.daemon.call;

import ha.model.NodeName;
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
  /** Of somebody at the socket. */
  public ApiCall(
      String method,
      String path,
      String query,
      String body,
      String author,
      Optional<List<String>> groups) {
    this(method, path, query, body, author, groups, Optional.empty());
  }

  /** Of somebody who may do everything. */
  public ApiCall(String method, String path, String query, String body, String author) {
    this(method, path, query, body, author, Optional.empty());
  }

  /** Who asked, without the node. */
  public String user() {
    return author.substring(0, author.lastIndexOf('@'));
  }

  /** The node that was asked first, whoever answers: its own daemon has written it down. */
  public NodeName askedAt() {
    return new NodeName(author.substring(author.lastIndexOf('@') + 1));
  }

  /** Without the body, which may hold a secret. */
  @Override
  public String toString() {
    return method + " " + path + " by " + author;
  }
}
