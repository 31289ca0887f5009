package ha.daemon.alert;

import static ha.daemon.alert.WebhookFormatTest.TEST;
import static ha.daemon.alert.WebhookFormatTest.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.ServerCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks behind a proxy. Nothing listens at their URLs, which are on loopback too. */
class WebhookProxyTest {
  private static final String LOGIN =
      "Basic " + Base64.getEncoder().encodeToString("anna:p@ss+1".getBytes(StandardCharsets.UTF_8));

  @TempDir private Path directory;

  private Webhook webhook(String recipient, String variable, String proxy) {
    return new Webhook(
        WebhookFormatTest.read(recipient), directory, new ProxySettings(Map.of(variable, proxy)));
  }

  @Test
  void httpGoesThroughTheProxy() throws Exception {
    String recipient = "{webhook: 'http://127.0.0.9:81/hook'}";
    try (StandInProxy proxy = new StandInProxy(Optional.empty())) {
      webhook(recipient, "http_proxy", "anna:p%40ss+1@" + proxy.address()).deliver(TEST, TIMEOUT);

      assertThat(proxy.heads.getFirst()).startsWith("POST http://127.0.0.9:81/hook ");
      assertThatThrownBy(
              () -> webhook(recipient, "http_proxy", proxy.address()).deliver(TEST, TIMEOUT))
          .hasMessage("127.0.0.9:81 (via proxy " + proxy.address() + ") returned HTTP status 407");
    }
  }

  @Test
  void httpsIsTunneledAndTheLoginStaysWithTheProxy() throws Exception {
    ServerCertificate certificate = ServerCertificate.create("hook.localhost", Duration.ofDays(1));
    Files.writeString(
        directory.resolve("ca.pem"),
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder().encodeToString(certificate.certificate().getEncoded())));
    String url = "webhook: 'https://hook.localhost:81/hook'";
    String trusting = "{" + url + ", ca-file: ca.pem}";
    try (StandInProxy proxy =
        new StandInProxy(Optional.of(certificate.context().getSocketFactory()))) {
      String wrong = "http://anna:hunter2@" + proxy.address();
      assertThatThrownBy(() -> webhook(trusting, "https_proxy", wrong).deliver(TEST, TIMEOUT))
          .hasMessageEndingWith("the proxy returned HTTP status 407")
          .hasMessageNotContaining("hunter2");
      assertThat(proxy.heads).as("one request without the login, one with it").hasSize(2);

      String right = "http://anna:p@ss+1@" + proxy.address() + "/";
      webhook(trusting, "HTTPS_PROXY", right).deliver(TEST, TIMEOUT);
      assertThat(proxy.heads.getLast()).startsWith("POST /hook ").doesNotContain(LOGIN);

      assertThatThrownBy(
              () -> webhook("{" + url + "}", "https_proxy", right).deliver(TEST, TIMEOUT))
          .hasMessageContaining("trusted CAs: ");
    }
  }

  @Test
  void noProxyListsNamesDomainsAndNetworks() throws Exception {
    String list = "Intra.example, .a.test,*.b.test c.test:8443,192.0.2.0/25,2001:db8::/32,,x/y";
    ProxySettings settings = new ProxySettings(Map.of("https_proxy", "p:3128", "NO_PROXY", list));
    for (String host :
        List.of(
            "intra.example",
            "x.intra.example.",
            "a.test",
            "x.b.test",
            "c.test:8443",
            "192.0.2.127",
            "[2001:db8::1]",
            "localhost",
            "[::1]")) {
      assertThat(settings.proxyFor(URI.create("https://" + host).toURL())).as(host).isEmpty();
    }
    for (String host : List.of("notintra.example", "c.test", "192.0.2.128", "[2001:db9::1]")) {
      assertThat(settings.proxyFor(URI.create("https://" + host).toURL())).as(host).isPresent();
    }
    assertThat(settings.proxyFor(URI.create("http://other.test").toURL())).isEmpty();
  }

  @Test
  void anUnusableProxyIsReportedWithoutItsValue() {
    for (String value : List.of("socks5://anna:hunter2@p:1080", "https://p", "p:99999", "a b")) {
      ProxySettings settings = new ProxySettings(Map.of("https_proxy", value));
      assertThatThrownBy(() -> settings.proxyFor(URI.create("https://a.test").toURL()))
          .hasMessageStartingWith("https_proxy in the daemon's environment does not have")
          .hasMessageNotContaining(value);
    }
  }

  /** Requires a login, and then plays the service itself. */
  private static final class StandInProxy implements AutoCloseable {
    private final List<String> heads = new CopyOnWriteArrayList<>();
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Optional<SSLSocketFactory> tls;

    StandInProxy(Optional<SSLSocketFactory> tls) throws IOException {
      this.tls = tls;
      Thread.ofPlatform().daemon().start(this::serve);
    }

    String address() {
      return "127.0.0.1:" + listener.getLocalPort();
    }

    private void serve() {
      while (!listener.isClosed()) {
        try (Socket socket = listener.accept()) {
          String head = read(socket);
          if (!Pattern.compile("\n(?i:Proxy-Authorization): " + Pattern.quote(LOGIN))
              .matcher(head)
              .find()) {
            answer(
                socket, "407 Login\r\nProxy-Authenticate: Basic realm=\"a\"\r\nConnection: close");
          } else if (head.startsWith("CONNECT ")) {
            answer(socket, "200 Connected");
            Socket tunnel = tls.orElseThrow().createSocket(socket, null, true);
            read(tunnel);
            answer(tunnel, "204 Done\r\nConnection: close");
          } else {
            answer(socket, "204 Done\r\nConnection: close");
          }
        } catch (IOException e) {
          // The client rejected the certificate, or the test has ended.
        }
      }
    }

    private String read(Socket socket) throws IOException {
      InputStream in = socket.getInputStream();
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        int next = in.read();
        if (next < 0) {
          throw new IOException("closed");
        }
        head.append((char) next);
      }
      String text = head.toString();
      heads.add(text);
      if (text.startsWith("POST ")) {
        in.skipNBytes(Integer.parseInt(text.replaceFirst("(?s).*Content-Length: (\\d+).*", "$1")));
      }
      return text;
    }

    private static void answer(Socket socket, String response) throws IOException {
      socket
          .getOutputStream()
          .write(("HTTP/1.1 " + response + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
      listener.close();
    }
  }
}
