package ha.daemon.http;

import ha.api.ApiSocket;
import ha.api.ExitReasonFile;
import ha.api.ShutdownResult;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.fencing.watchdog.RealTimePriority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the API over HTTP. No thread blocks on a client or a pending response, so clients that
 * wait for events never delay a new request.
 */
public final class ApiServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

  private static final int THREADS = 8;

  /** Linux's default limit. While the queue is full, a nonblocking client such as curl fails. */
  private static final int ACCEPT_QUEUE = 4096;

  private static final Duration STOPPING = Duration.ofSeconds(2);

  private final Server server;
  private final Path socket;

  private ApiServer(Server server, Path socket) {
    this.server = server;
    this.socket = socket;
  }

  /**
   * Starts listening.
   *
   * @param socket created with mode 0600, replacing a stale socket
   * @param node name appended to callers' user names
   * @param loop passes an API call to the event loop and returns the reply
   * @throws IOException if the socket cannot be created; the message gives the reason
   */
  public static ApiServer start(
      Path socket, String node, Function<ApiCall, CompletableFuture<ApiReply>> loop)
      throws IOException {
    return start(
        socket,
        new SocketUsers(node),
        threads -> new ApiHttpHandler(loop, ApiHttpHandler.PATIENCE, threads));
  }

  /**
   * As {@link #start(Path, String, Function)}.
   *
   * @param doors creates the handler of requests for the server's thread pool
   */
  static ApiServer start(Path socket, SocketUsers users, Function<Executor, ApiHttpHandler> doors)
      throws IOException {
    checkPlace(socket);
    Files.deleteIfExists(socket);
    QueuedThreadPool threads =
        new QueuedThreadPool(
            THREADS,
            2,
            Math.toIntExact(ApiHttpHandler.PATIENCE.toMillis()),
            -1,
            null,
            null,
            RealTimePriority.preferredThreads("api"));
    Server server = new Server(threads);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setSendDateHeader(false);
    LimitedConnector connector =
        new LimitedConnector(server, new HttpConnectionFactory(http), users::isRoot);
    connector.setUnixDomainPath(socket);
    connector.setAcceptQueueSize(ACCEPT_QUEUE);
    connector.setIdleTimeout(ApiHttpHandler.PATIENCE.multipliedBy(2).toMillis());
    server.addConnector(connector);
    ApiHttpHandler door = doors.apply(threads);
    Handler handler =
        new Handler.Abstract.NonBlocking() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            String login =
                Objects.requireNonNullElse(request.getHeaders().get(ApiSocket.LOGIN), "");
            connector
                .uid(request)
                .ifPresentOrElse(
                    uid -> door.take(request, users.visitor(uid, login), response, callback),
                    () -> callback.failed(new EofException("the connection is closed")));
            return true;
          }
        };
    // Lets waiting clients receive an error when the daemon exits.
    server.setHandler(new GracefulHandler(handler));
    server.setStopTimeout(STOPPING.toMillis());
    try {
      server.start();
    } catch (Exception e) {
      throw new IOException("cannot listen on " + socket + ": " + e.getMessage(), e);
    }
    ApiServer started = new ApiServer(server, socket);
    started.admit(false);
    ExitReasonFile.forget(socket);
    ShutdownResult.delete(socket);
    return started;
  }

  /** Sets whether non-root users may connect. Each of their calls is checked against their role. */
  void admit(boolean others) throws IOException {
    Files.setPosixFilePermissions(
        socket, PosixFilePermissions.fromString(others ? "rw-rw-rw-" : "rw-------"));
  }

  private static void checkPlace(Path socket) throws IOException {
    int length = socket.toString().getBytes(StandardCharsets.UTF_8).length;
    if (length > ApiSocket.LONGEST_PATH) {
      throw new IOException(
          "the path of the API socket has "
              + length
              + " bytes, but Linux allows "
              + ApiSocket.LONGEST_PATH
              + " at most: "
              + socket
              + "; choose a shorter 'socket' in the configuration file");
    }
    Path directory = socket.toAbsolutePath().getParent();
    if (directory == null || !Files.isDirectory(directory)) {
      throw new IOException(
          "there is no directory for the API socket " + socket + "; create it, or change 'socket'");
    }
    if (Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_WRITE)) {
      LOG.warn(
          "the directory of the API socket, {}, is world-writable; run chmod o-w on it", directory);
    }
  }

  @Override
  public void close() {
    try {
      server.stop();
      Files.deleteIfExists(socket);
    } catch (Exception e) {
      LOG.debug("closing the API", e);
    }
  }
}
