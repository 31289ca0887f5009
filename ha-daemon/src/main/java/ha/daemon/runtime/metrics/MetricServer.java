package ha.daemon.runtime.metrics;

import ha.api.metrics.Metrics;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves metrics without authentication. It uses non-blocking I/O and its own small limits on
 * threads and connections, so its load does not affect the API.
 */
public final class MetricServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetricServer.class);
  private static final int THREADS = 4;
  private static final int MAX_CONNECTIONS = 32;

  /** The idle timeout of a connection. */
  private static final Duration SILENCE = Duration.ofSeconds(20);

  private static final Duration BETWEEN_TRIALS = Duration.ofSeconds(5);

  private final Server server;
  private final Thread opening;

  private MetricServer(Server server, ServerConnector connector) {
    this.server = server;
    this.opening = Thread.ofVirtual().name("metrics").start(() -> open(server, connector));
  }

  /**
   * Starts listening in the background, so that a missing address does not block the daemon.
   *
   * @param loop answers a call of the API
   */
  public static MetricServer start(
      InetSocketAddress address,
      NodeName node,
      Function<ApiCall, CompletableFuture<ApiReply>> loop) {
    QueuedThreadPool threads = new QueuedThreadPool(THREADS, 1);
    threads.setName("metrics");
    Server server = new Server(threads);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    http.setSendDateHeader(false);
    ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(http));
    connector.setHost(address.getAddress().getHostAddress());
    connector.setPort(address.getPort());
    connector.setIdleTimeout(SILENCE.toMillis());
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, connector));
    server.setHandler(new MetricHandler(new MetricPage(loop, node, threads, System::nanoTime)));
    return new MetricServer(server, connector);
  }

  /** The address may come up after this daemon. */
  private static void open(Server server, ServerConnector connector) {
    boolean told = false;
    try {
      while (!connector.isOpen()) {
        try {
          connector.open();
        } catch (IOException e) {
          if (!told) {
            LOG.warn("cannot serve metrics yet; retrying: {}", e.getMessage());
          }
          told = true;
          Thread.sleep(BETWEEN_TRIALS);
        }
      }
      server.start();
    } catch (InterruptedException e) {
      LOG.debug("closed before it was open");
    } catch (Exception e) {
      LOG.error("cannot serve metrics: {}", e.toString());
    }
  }

  @Override
  public void close() {
    try {
      opening.interrupt();
      opening.join();
      server.stop();
    } catch (Exception e) {
      LOG.debug("closing the metrics port", e);
    }
  }

  private static final class MetricHandler extends Handler.Abstract.NonBlocking {
    private final MetricPage page;

    MetricHandler(MetricPage page) {
      this.page = page;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
      if (!HttpMethod.GET.is(request.getMethod()) && !HttpMethod.HEAD.is(request.getMethod())) {
        send(HttpStatus.METHOD_NOT_ALLOWED_405, "only GET\n", response, callback);
      } else if (!Request.getPathInContext(request).equals("/metrics")) {
        send(HttpStatus.NOT_FOUND_404, "the metrics are at /metrics\n", response, callback);
      } else {
        var _ =
            page.text()
                .whenComplete((text, failure) -> {
                  if (failure == null) {
                    send(HttpStatus.OK_200, text, response, callback);
                  } else {
                    LOG.debug("no metrics", failure);
                    String why = "the daemon did not respond in time\n";
                    send(HttpStatus.SERVICE_UNAVAILABLE_503, why, response, callback);
                  }
                });
      }
      return true;
    }

    private static void send(int status, String text, Response response, Callback callback) {
      byte[] body = text.getBytes(StandardCharsets.UTF_8);
      response.setStatus(status);
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, Metrics.CONTENT_TYPE);
      response.getHeaders().put(HttpHeader.CONTENT_LENGTH, body.length);
      response.write(true, ByteBuffer.wrap(body), callback);
    }
  }
}
