package ha.daemon.http;

import ha.api.RequestError;
import ha.core.call.ApiReply;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;

/**
 * Accepts connections to the API socket, up to a limit for each user. The connections of root are
 * counted separately, so other users cannot lock root out or use up the file descriptors.
 */
final class LimitedConnector extends UnixDomainServerConnector {
  static final int MAX_PER_USER = 128;
  private static final int MAX_OF_ALL_USERS = 512;
  private static final int MAX_OF_ROOT = 1024;

  private final IntPredicate isRoot;
  private final Map<SocketChannel, Integer> uids = new ConcurrentHashMap<>();

  /**
   * @param isRoot tests whether a user ID has all rights
   */
  LimitedConnector(Server server, ConnectionFactory factory, IntPredicate isRoot) {
    super(server, 1, 1, factory);
    this.isRoot = isRoot;
  }

  /** The user ID of the client; empty if the connection is already closed. */
  Optional<Integer> uid(Request request) {
    Object transport = request.getConnectionMetaData().getConnection().getEndPoint().getTransport();
    return Optional.ofNullable(uids.get((SocketChannel) transport));
  }

  @Override
  protected void accept(int acceptor) throws IOException {
    if (!(getTransport() instanceof ServerSocketChannel listener)) {
      return;
    }
    SocketChannel channel = listener.accept();
    try {
      channel.configureBlocking(false);
      int uid = PeerUid.of(channel);
      uids.keySet().removeIf(other -> !other.isOpen());
      Optional<String> refusal = refusal(uid);
      if (refusal.isPresent()) {
        refuse(channel, refusal.get());
      } else {
        uids.put(channel, uid);
        getBean(SelectorManager.class).accept(channel);
      }
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private Optional<String> refusal(int uid) {
    if (isRoot.test(uid)) {
      return limit(isRoot, MAX_OF_ROOT, "root has");
    }
    return limit(other -> other == uid, MAX_PER_USER, "this user has")
        .or(() -> limit(isRoot.negate(), MAX_OF_ALL_USERS, "users other than root have"));
  }

  private Optional<String> limit(IntPredicate counted, int maximum, String who) {
    return uids.values().stream().filter(counted::test).count() < maximum
        ? Optional.empty()
        : Optional.of(
            who + " " + maximum + " open connections to the daemon, and no more are allowed");
  }

  private static void refuse(SocketChannel channel, String message) {
    ApiReply reply =
        ApiReply.failed(
            RequestError.DAEMON_BUSY, message, Fix.advice("close unused connections and retry"));
    String response =
        "HTTP/1.1 "
            + reply.status()
            + " Too Many Connections\r\nContent-Type: application/json\r\nContent-Length: "
            + reply.body().length()
            + "\r\nConnection: close\r\n\r\n"
            + reply.body();
    try (channel) {
      channel.write(StandardCharsets.US_ASCII.encode(response));
    } catch (IOException e) {
      // The client has already closed the connection.
    }
  }
}
