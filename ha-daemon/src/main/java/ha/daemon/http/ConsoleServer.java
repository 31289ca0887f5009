package ha.daemon.http;

import ha.api.ServerCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The web console's TLS listener. It offers HTTP/2 because browsers allow only six concurrent
 * HTTP/1.1 streams. Its threads and connections are separate and bounded, so its load does not
 * affect the API socket.
 */
final class ConsoleServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ConsoleServer.class);
  private static final int THREADS = 6;
  private static final int MAX_CONNECTIONS = 400;
  private static final int WINDOW_BYTES = 64 << 10;

  /** The idle timeout, which is longer than any response takes. */
  private static final Duration SILENCE = ApiHttpHandler.PATIENCE.plusSeconds(5);

  private final Server server;
  private final ServerConnector connector;
  private final SslContextFactory.Server tls = new SslContextFactory.Server();
  private final EventStreams streams;

  private ConsoleServer(
      ListenerBackend backend, Sessions sessions, Duration beat, SerialConsoles serial) {
    QueuedThreadPool threads = new QueuedThreadPool(THREADS, 1);
    threads.setName("console");
    threads.setDaemon(true);
    threads.setReservedThreads(0);
    server = new Server(threads);
    HttpConfiguration http = new HttpConfiguration();
    http.setSendServerVersion(false);
    // Disable the SNI host check: any name may be used, for example through a tunnel.
    http.addCustomizer(new SecureRequestCustomizer(false));
    ALPNServerConnectionFactory choice = new ALPNServerConnectionFactory("h2", "http/1.1");
    choice.setDefaultProtocol("http/1.1");
    tls.setIncludeProtocols("TLSv1.3");
    connector =
        new ServerConnector(
            server,
            0,
            1,
            new SslConnectionFactory(tls, choice.getProtocol()),
            choice,
            http2(http),
            new HttpConnectionFactory(http));
    connector.setIdleTimeout(SILENCE.toMillis());
    connector.setAcceptQueueSize(MAX_CONNECTIONS);
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, connector));
    streams = new EventStreams(backend, beat);
    server.setHandler(new ConsoleHandler(backend, sessions, streams, serial, threads));
  }

  /** By default, Jetty would buffer 1 MiB of unrequested data per connection. */
  private static HTTP2ServerConnectionFactory http2(HttpConfiguration http) {
    HTTP2ServerConnectionFactory factory = new HTTP2ServerConnectionFactory(http);
    factory.setInitialSessionRecvWindow(2 * WINDOW_BYTES);
    factory.setInitialStreamRecvWindow(WINDOW_BYTES);
    return factory;
  }

  /**
   * Starts listening.
   *
   * @param beat the keepalive interval of event streams
   * @throws IOException if the port cannot be opened
   */
  static ConsoleServer open(
      InetSocketAddress address,
      ServerCertificate certificate,
      ListenerBackend backend,
      Sessions sessions,
      Duration beat,
      SerialConsoles serial)
      throws IOException {
    SSLContext context = certificate.context();
    ConsoleServer opened = new ConsoleServer(backend, sessions, beat, serial);
    String host = address.getAddress().getHostAddress();
    opened.tls.setSslContext(context);
    opened.connector.setHost(host);
    opened.connector.setPort(address.getPort());
    try {
      opened.server.start();
      return opened;
    } catch (Exception e) {
      opened.close();
      String why = Objects.requireNonNullElse(e.getCause(), e).getMessage();
      throw new IOException(
          "cannot listen at " + host + ":" + address.getPort() + " (console-address): " + why, e);
    }
  }

  int port() {
    return connector.getLocalPort();
  }

  /** Replaces the certificate for new connections. */
  void show(ServerCertificate certificate) throws IOException {
    SSLContext context = certificate.context();
    try {
      tls.reload(factory -> factory.setSslContext(context));
    } catch (Exception e) {
      throw new IOException("cannot load the new certificate: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      LOG.debug("closing the console", e);
    }
    streams.close();
  }
}
