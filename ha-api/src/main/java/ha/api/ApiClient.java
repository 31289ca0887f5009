package ha.api;

import ha.api.ApiError.Kind;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A client for the local daemon.
 *
 * <p>Each request uses a new connection, so no state can become stale. Thread-safe.
 */
public final class ApiClient {
  private static final int LARGEST_ANSWER = 64 << 20;

  private final Path socket;
  private final Duration deadline;

  /**
   * Uses {@code socket}; opens nothing yet.
   *
   * @param deadline the timeout of one request, from connecting to the last byte of the response
   */
  public ApiClient(Path socket, Duration deadline) {
    this.socket = socket;
    this.deadline = deadline;
  }

  /** Sends a request, and waits for the response. */
  public <Q extends Record, A> Reply<A> call(Endpoint<Q, A> endpoint, Q request) {
    return call(endpoint, request, Duration.ZERO);
  }

  /** Like {@link #call(Endpoint, Record)}, but extends the deadline by {@code grace}. */
  public <Q extends Record, A> Reply<A> call(Endpoint<Q, A> endpoint, Q request, Duration grace) {
    try {
      HttpAnswer answer =
          exchange(() -> HttpRequest.bytes(endpoint, request), deadline.plus(grace));
      return read(endpoint, answer);
    } catch (Refusal e) {
      return new Reply.Failed<>(e.error());
    } catch (IOException e) {
      return new Reply.Failed<>(broken(String.valueOf(e.getMessage())));
    }
  }

  /** Serializes the request only after connecting, because the first serialization is slow. */
  private HttpAnswer exchange(Supplier<byte[]> request, Duration limit)
      throws IOException, Refusal {
    long end = System.nanoTime() + limit.toNanos();
    try (SocketChannel channel = connect();
        Selector selector = Selector.open()) {
      if (!ApiSocket.peerIsTrusted(channel)) {
        throw new Refusal(
            ApiError.of(
                    RequestError.SOCKET_UNTRUSTED,
                    "the process that listens on the socket runs as user '"
                        + ApiSocket.peer(channel).user().getName()
                        + "'",
                    otherSocket())
                .at(socket.toString(), "a daemon that runs as root or as your user"));
      }
      channel.configureBlocking(false);
      SelectionKey key = channel.register(selector, SelectionKey.OP_WRITE);
      ByteBuffer out = ByteBuffer.wrap(request.get());
      try {
        while (out.hasRemaining()) {
          await(selector, end, limit);
          channel.write(out);
        }
      } catch (IOException e) {
        // A daemon that refuses a request early closes the connection. Its answer is still there.
      }
      key.interestOps(SelectionKey.OP_READ);
      HttpAnswer answer = new HttpAnswer(LARGEST_ANSWER);
      ByteBuffer in = ByteBuffer.allocate(1 << 16);
      while (!answer.complete()) {
        await(selector, end, limit);
        boolean ended = channel.read(in) < 0;
        in.flip();
        answer.take(in, ended);
        in.clear();
      }
      return answer;
    }
  }

  private void await(Selector selector, long end, Duration limit) throws IOException, Refusal {
    long leftMillis = (end - System.nanoTime() + 999_999) / 1_000_000;
    if (leftMillis <= 0 || selector.select(leftMillis) == 0) {
      throw new Refusal(
          ApiError.of(
                  Kind.UNREACHABLE,
                  RequestError.DAEMON_TIMEOUT,
                  "the daemon did not respond within " + limit.toMillis() + " ms",
                  readLog().after("check its log"))
              .at(socket.toString(), ""));
    }
    selector.selectedKeys().clear();
  }

  private SocketChannel connect() throws IOException, Refusal {
    int length = socket.toString().getBytes(StandardCharsets.UTF_8).length;
    if (length > ApiSocket.LONGEST_PATH) {
      throw new Refusal(
          ApiError.of(
                  RequestError.SOCKET_PATH_TOO_LONG,
                  "the socket path is " + length + " bytes long",
                  Fix.advice("use a shorter path"))
              .at(socket.toString(), "at most " + ApiSocket.LONGEST_PATH));
    }
    SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      channel.connect(UnixDomainSocketAddress.of(socket));
      return channel;
    } catch (IOException e) {
      channel.close();
      throw new Refusal(notConnected(e));
    }
  }

  private ApiError notConnected(IOException e) {
    if (e instanceof AccessDeniedException || String.valueOf(e.getMessage()).contains("denied")) {
      return ApiError.of(
              RequestError.PERMISSION_DENIED,
              "you do not have permission to connect to the daemon",
              Fix.advice("run the command as root"),
              Fix.advice("ask an administrator for a role (docs/guides/operations/access.md)"))
          .at(socket.toString(), "");
    }
    if (socket.equals(ApiSocket.DEFAULT) && Files.notExists(Path.of(NodeConfig.USUAL_FILE))) {
      return ApiError.of(
          RequestError.NOT_IN_CLUSTER,
          "this server is not in a cluster yet",
          Fix.hactl("init").after("to create a cluster"),
          Fix.advice("run the hactl join command that another server printed"));
    }
    String state =
        Files.exists(socket)
            ? "the daemon is not listening on its socket"
            : "the daemon is not running";
    String cause = state + ExitReasonFile.read(socket).map(why -> ": " + why).orElse("");
    return ApiError.of(
            RequestError.DAEMON_NOT_RUNNING,
            cause,
            Fix.run("systemctl", "start", "had"),
            otherSocket())
        .at(socket.toString(), "");
  }

  private <Q extends Record, A> Reply<A> read(Endpoint<Q, A> endpoint, HttpAnswer answer) {
    try {
      if (answer.status() == 200) {
        return new Reply.Done<>(ApiJson.read(answer.body(), endpoint.answer()));
      }
      return new Reply.Failed<>(ApiJson.read(answer.body(), ApiError.class));
    } catch (IllegalArgumentException e) {
      return new Reply.Failed<>(
          broken("HTTP status " + answer.status() + ", and the response is " + e.getMessage()));
    }
  }

  private static Fix otherSocket() {
    return Fix.advice("select another socket with --socket PATH or " + ApiSocket.VARIABLE);
  }

  private static Fix readLog() {
    return Fix.run("journalctl", "-u", "had");
  }

  private ApiError broken(String how) {
    return ApiError.of(
            RequestError.DAEMON_CONNECTION_FAILED,
            "communication with the daemon failed: " + how,
            readLog()
                .after("check that hactl and the daemon have the same version, and read the log"))
        .at(socket.toString(), "");
  }
}
