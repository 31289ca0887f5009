package ha.api;

import ha.model.json.Json;
import java.nio.charset.StandardCharsets;

/** Serializes HTTP/1.1 requests (RFC 9112). */
final class HttpRequest {
  private HttpRequest() {}

  static <Q extends Record> byte[] bytes(Endpoint<Q, ?> endpoint, Q request) {
    return switch (endpoint.method()) {
      case GET -> {
        String query = QueryString.of(request);
        String target = query.isEmpty() ? endpoint.path() : endpoint.path() + "?" + query;
        yield head("GET", target, "").getBytes(StandardCharsets.US_ASCII);
      }
      case POST -> {
        byte[] body = Json.bytes(request);
        String about = "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n";
        // The node is in the URL, so that a daemon can route the request without parsing it.
        String target =
            request instanceof Queries.ForNode one
                ? endpoint.path() + "?" + QueryString.of(new Queries.OfNode(one.node()))
                : endpoint.path();
        byte[] head = head("POST", target, about).getBytes(StandardCharsets.US_ASCII);
        byte[] all = new byte[head.length + body.length];
        System.arraycopy(head, 0, all, 0, head.length);
        System.arraycopy(body, 0, all, head.length, body.length);
        yield all;
      }
    };
  }

  /** The header with the user who ran sudo, so that the history can name that user. */
  private static String login() {
    String login = System.getenv().getOrDefault("SUDO_USER", "");
    boolean plain = login.matches("[A-Za-z0-9_.@-]{1,64}");
    return plain ? ApiSocket.LOGIN + ": " + login + "\r\n" : "";
  }

  private static String head(String method, String target, String about) {
    return method
        + " "
        + target
        + " HTTP/1.1\r\nHost: had\r\nAccept: application/json\r\nConnection: close\r\n"
        + login()
        + about
        + "\r\n";
  }
}
