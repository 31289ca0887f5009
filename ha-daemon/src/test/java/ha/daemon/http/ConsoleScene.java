package ha.daemon.http;

import ha.api.AuditPage;
import ha.api.ConsoleLink;
import ha.api.ConsoleLogin;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.ServerCertificate;
import ha.core.api.AccessControl;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ConsoleAccess;
import ha.model.system.PrivateFiles;
import ha.model.yaml.HostName;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.YamlReader;
import ha.posix.PtyProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A console on a real port, with a fake loop that only checks roles. */
abstract class ConsoleScene {
  static final NodeName ALICE = new NodeName("alice");
  static final Duration PATIENCE = Duration.ofSeconds(60);

  /** Made once: that takes a second. */
  static final ServerCertificate CERTIFICATE = certificate();

  @TempDir Path directory;
  final AtomicInteger statuses = new AtomicInteger();
  volatile Instant now = Instant.now();
  volatile Definitions definitions = definitions("viewer");
  volatile ConsoleAccess access = ConsoleAccess.NONE;
  volatile String status = "well";
  String user = "daemon";
  ListenerBackend backend;
  WebConsole console;
  HttpClient client;

  private static ServerCertificate certificate() {
    try {
      return ServerCertificate.create(
          "localhost",
          Duration.ofDays(30),
          List.of(
              "localhost",
              "127.0.0.1",
              "alice",
              HostName.read().map(HostName::value).orElse("alice")),
          Optional.empty());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives that role, or none, to an account that every Linux has and to one that is deleted. */
  static Definitions definitions(String role) {
    String access =
        role.isEmpty() ? "" : "access: {" + role + ": ['user:daemon', 'user:ha-gone']}\n";
    String yaml = "cluster: {name: test}\nnodes: {alice: {links: [127.0.0.1]}}\n" + access;
    return new YamlReader().read("test.yaml", yaml).definitions().orElseThrow();
  }

  @BeforeEach
  void open() throws IOException, GeneralSecurityException {
    PrivateFiles.replace(directory.resolve("console-certificate.pem"), CERTIFICATE.pem());
    Audit audit =
        new Audit(
            directory,
            ALICE,
            call -> AccessControl.role(call, Optional.of(definitions)),
            () -> now);
    backend =
        new ListenerBackend(
            ALICE, this::answer, () -> definitions, () -> access, new Callers(), audit);
    console = console(NodeConfig.Opening.ON_REQUEST, Optional.empty());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("console", CERTIFICATE.certificate());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    client = HttpClient.newBuilder().sslContext(tls).build();
  }

  @AfterEach
  void close() {
    client.shutdownNow();
    console.close();
    backend.audit().close();
  }

  WebConsole console(NodeConfig.Opening opening, Optional<Path> certificate) {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    return new WebConsole(
        new NodeConfig.Console(opening, any, certificate, Optional.empty()),
        directory,
        backend,
        () -> now,
        Duration.ofMillis(100),
        this::launch);
  }

  PtyProcess launch(List<String> command) throws IOException {
    throw new IOException("this test must not run " + command);
  }

  CompletableFuture<ApiReply> answer(ApiCall call) {
    ApiReply reply = ApiReply.ok(call);
    if (call.path().equals(Endpoints.STATUS.path())) {
      int at = statuses.incrementAndGet();
      reply = new ApiReply(200, "{\"at\":\"" + at + "\",\"all\":\"" + status + "\"}");
    } else if (call.path().equals(Endpoints.PROGRESS.path())) {
      reply = ApiReply.ok(new ProgressPage("1.0", false, true, List.of()));
    }
    return CompletableFuture.completedFuture(
        backend.refusal(call).map(ApiReply::failed).orElse(reply));
  }

  /** The status for a caller who has the role, but sends neither a query nor a body. */
  static int statusWithoutFields(Endpoint<?, ?> endpoint) {
    ApiCall call = ApiCall.to(endpoint, "", "root@alice");
    return Routes.of(endpoint).clientError(call).isPresent() ? 400 : 200;
  }

  ApiReply loginLink() {
    return console.loginLink(
        new ApiCall(
            "POST",
            Endpoints.CONSOLE.path(),
            "",
            "{}",
            user + "@alice",
            Optional.of(List.of()),
            Optional.empty(),
            Optional.empty()));
  }

  /** The user's browser, with a new link. */
  Browser browser() {
    return new Browser(URI.create(Json.read(loginLink().body(), ConsoleLink.class).link()));
  }

  Browser loggedIn() {
    Browser browser = browser();
    browser.logIn();
    return browser;
  }

  List<String> audit() {
    ApiCall call = new ApiCall("GET", Endpoints.AUDIT.path(), "node=alice", "", "root@alice");
    return Json.read(backend.audit().answer(call).join().body(), AuditPage.class).entries().stream()
        .map(e -> e.result() + " " + e.user() + " " + e.browser().orElse("") + " " + e.what())
        .toList();
  }

  /** Sends requests as the console's pages do. */
  final class Browser {
    final URI link;
    String cookie = "none=";

    Browser(URI link) {
      this.link = link;
    }

    HttpResponse<String> logIn() {
      HttpResponse<String> answer =
          send("POST", "/v1/session", Json.text(new ConsoleLogin(link.getFragment())));
      answer.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";", 2)[0]);
      return answer;
    }

    HttpRequest.Builder bare(String path) {
      return HttpRequest.newBuilder(URI.create("https://localhost:" + link.getPort() + path))
          .timeout(PATIENCE)
          .header("Cookie", cookie);
    }

    HttpResponse<String> send(String method, String path, String body) {
      return send(
          bare(path)
              .header(ConsoleHandler.HEADER, "1")
              .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
      return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    int status(String path) {
      return send("GET", path, "").statusCode();
    }

    /** Its lines are taken from the server only as they are asked for. */
    Iterator<String> events() {
      return client
          .sendAsync(bare("/v1/events").build(), HttpResponse.BodyHandlers.ofInputStream())
          .thenApply(
              r -> new BufferedReader(new InputStreamReader(r.body(), StandardCharsets.UTF_8)))
          .join()
          .lines()
          .iterator();
    }
  }
}
