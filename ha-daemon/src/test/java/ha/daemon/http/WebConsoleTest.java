package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.ConsoleClosed;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.ServerCertificate;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.key.Spelling;
import ha.model.system.PrivateFiles;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the console's listener from a browser's point of view. */
@Timeout(120)
final class WebConsoleTest extends ConsoleScene {
  @Test
  void loginLinkWorksOnlyOnce() {
    Browser browser = browser();
    assertThat(browser.status("/v1/session")).isEqualTo(401);
    assertThat(browser.status("/v1/status")).isEqualTo(401);
    assertThat(browser.status("/v1/events")).isEqualTo(401);

    HttpResponse<String> first = browser.logIn();

    assertThat(first.version()).isEqualTo(HttpClient.Version.HTTP_2);
    assertThat(first.headers().firstValue("Set-Cookie").orElseThrow())
        .contains("Secure", "HttpOnly", "SameSite=Strict");
    assertThat(browser.send("GET", "/v1/session", "").body())
        .isEqualTo(
            "{\"user\":\"daemon\",\"role\":\"viewer\",\"node\":\"alice\",\"cluster\":\"test\"}");
    assertThat(new Browser(browser.link).logIn().statusCode()).isEqualTo(401);
    assertThat(browser.send("DELETE", "/v1/session", "").statusCode()).isEqualTo(200);
    assertThat(browser.status("/v1/status")).isEqualTo(401);
    assertThat(audit())
        .containsExactly(
            "ALLOWED daemon 127.0.0.1 log in",
            "REFUSED  127.0.0.1 log in",
            "ALLOWED daemon 127.0.0.1 log out");
  }

  @Test
  void loginLinksAndSessionsExpire() {
    Browser late = browser();
    Browser inTime = loggedIn();

    now = now.plus(Sessions.LINK_LIFETIME);
    assertThat(late.logIn().statusCode()).isEqualTo(401);
    assertThat(inTime.status("/v1/status")).isEqualTo(200);

    now = now.plus(Sessions.SESSION_LIFETIME).minus(Sessions.LINK_LIFETIME).minusSeconds(1);
    var _ = browser(); // so that the port stays open
    now = now.plusSeconds(1);
    assertThat(inTime.status("/v1/status")).isEqualTo(401);
  }

  @Test
  void crossOriginRequestsAreRefused() {
    Browser browser = loggedIn();

    assertThat(browser.send(browser.bare("/v1/status")).statusCode()).isEqualTo(403);
    assertThat(browser.send(browser.bare("/v1/events").header("Sec-Fetch-Site", "same-site")))
        .returns(403, HttpResponse::statusCode);
    assertThat(audit()).contains("REFUSED daemon 127.0.0.1 GET /v1/status");
  }

  @Test
  void everyCallIsCheckedAgainstTheCurrentRole() {
    Browser browser = loggedIn();
    for (String role : List.of("admin", "", "viewer", "operator")) {
      definitions = definitions(role);
      for (Endpoint<?, ?> endpoint : Endpoints.ALL) {
        boolean may =
            !role.isEmpty()
                && Spelling.constant(AccessRole.class, role).includes(Routes.of(endpoint).role())
                && !Routes.of(endpoint).isSocketOnly();
        assertThat(browser.send(endpoint.method().name(), endpoint.path(), "").statusCode())
            .as("%s: %s", role, endpoint.path())
            .isEqualTo(may ? statusWithoutFields(endpoint) : 403);
      }
    }
  }

  @Test
  void largeBodyIsAcceptedExceptOnViewerEndpoints() {
    String body =
        "{\"file\": \"a\", \"dryRun\": true, \"reason\": \"\", \"yaml\": \"%s\"}"
            .formatted("x".repeat(1 << 20));
    Browser browser = loggedIn();
    assertThat(browser.send("POST", "/v1/what-if", body).body()).contains("longer than 16384");
    definitions = definitions("operator");
    ApiCall call = Json.read(browser.send("POST", "/v1/config/apply", body).body(), ApiCall.class);

    assertThat(call.body()).hasSameSizeAs(body);
    assertThat(call.author()).isEqualTo("daemon@alice");
    assertThat(Json.read(browser.send("GET", "/v1/config?revision=1", "").body(), ApiCall.class))
        .returns("revision=1", ApiCall::query);
  }

  @Test
  void pagesHaveSecurityHeadersAndOtherFilesAreNotServed() {
    Browser browser = browser();
    HttpResponse<String> page = browser.send(browser.bare("/"));

    assertThat(page.body()).containsIgnoringCase("<!doctype html>");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .startsWith("default-src 'self';")
        .doesNotContain("unsafe");
    String tag = page.headers().firstValue("ETag").orElseThrow();
    assertThat(browser.send(browser.bare("/").header("If-None-Match", tag)).statusCode())
        .isEqualTo(304);
    assertThat(browser.status("/none.js")).isEqualTo(404);
    assertThat(browser.status("/../api/version.txt")).isIn(400, 404);
    assertThat(browser.status("/%2e%2e/api/version.txt")).isIn(400, 404);
  }

  @Test
  void sessionOutlivesTheDaemonButNotAClose() throws IOException {
    Browser before = loggedIn();
    Path kept = directory.resolve(WebConsole.SESSIONS);
    assertThat(kept).content().doesNotContain(before.cookie.split("=", 2)[1]);
    console.close();
    console = console(NodeConfig.Opening.ON_REQUEST, Optional.empty());
    Browser after = browser();
    after.cookie = before.cookie;
    assertThat(after.status("/v1/status")).isEqualTo(200);

    assertThat(console.endSessions()).isEqualTo(ApiReply.ok(new ConsoleClosed(ALICE, 1, false)));

    assertThat(kept).doesNotExist();
    assertThatThrownBy(
            () -> new Socket(InetAddress.getLoopbackAddress(), after.link.getPort()).close())
        .isInstanceOf(IOException.class);
    Browser again = browser();
    again.cookie = before.cookie;
    assertThat(again.status("/v1/status")).isEqualTo(401);
  }

  @Test
  void consoleCanBeDisabledOnANode() {
    console.close();
    console = console(NodeConfig.Opening.NEVER, Optional.empty());

    assertThat(loginLink().body()).contains("REFUSED", "console: never");
  }

  @Test
  void operatorsCertificateIsCheckedAndShown() throws IOException {
    Path own = directory.resolve("own.pem");
    console.close();
    console = console(NodeConfig.Opening.ON_REQUEST, Optional.of(own));
    String pem = CERTIFICATE.pem();
    int cut = pem.indexOf("-----BEGIN CERTIFICATE");
    String other = ServerCertificate.create("other", Duration.ofDays(1)).pem();
    assertThat(loginLink().body()).contains("own.pem does not exist");

    PrivateFiles.replace(own, pem.substring(cut));
    assertThat(loginLink().body()).contains("own.pem: no unencrypted private key", "openssl pkey");
    PrivateFiles.replace(own, pem.substring(cut) + other);
    assertThat(loginLink().body()).contains("the key does not match the first");
    PrivateFiles.replace(own, other);
    assertThatThrownBy(browser()::logIn).hasCauseInstanceOf(IOException.class);

    PrivateFiles.replace(own, pem);
    assertThat(browser().logIn().statusCode()).as("renewed while open").isEqualTo(200);
    Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(loginLink().body()).contains("chmod 600");
  }

  // ---- events --------------------------------------------------------------------------------

  /** The next event of that name. */
  private static String next(Iterator<String> lines, String name) {
    while (!lines.next().equals("event: " + name)) {
      assertThat(lines).hasNext();
    }
    return lines.next();
  }

  @Test
  void eventStreamsGetEachChangeAndKeepalives() {
    Browser browser = loggedIn();
    Iterator<String> one = browser.events();
    Iterator<String> two = browser.events();
    assertThat(next(one, "status")).contains("well");
    assertThat(next(two, "status")).contains("well");
    int looked = statuses.get();
    while (statuses.get() < looked + 2) {
      assertThat(next(one, "beat")).startsWith("data: {\"at\":");
    }

    status = "unwell";

    assertThat(next(one, "status")).contains("unwell").isEqualTo(next(two, "status"));
  }

  @Test
  void streamEndsWithTheSessionOrTheRole() {
    Browser leaves = loggedIn();
    Iterator<String> first = leaves.events();
    Iterator<String> second = loggedIn().events();

    leaves.send("DELETE", "/v1/session", "");
    awaitEnd(first);
    assertThat(next(second, "beat")).isNotEmpty();

    definitions = definitions("");
    awaitEnd(second);
  }

  /** Waits until the stream ends, either cleanly or in the middle of a write. */
  static void awaitEnd(Iterator<String> lines) {
    try {
      lines.forEachRemaining(_ -> {});
    } catch (UncheckedIOException e) {
      assertThat(Thread.currentThread().isInterrupted()).as("it did not end").isFalse();
    }
  }

  @Test
  void stalledStreamReaderIsDropped() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    AtomicInteger writes = new AtomicInteger();
    HttpFields.Mutable headers = HttpFields.build();
    Response stuck =
        (Response)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Response.class},
                (_, method, _) ->
                    method.getName().equals("write") ? writes.incrementAndGet() : headers);

    try (EventStreams streams = new EventStreams(backend, Duration.ofMillis(10))) {
      streams.add(
          "daemon", () -> CompletableFuture.completedFuture(true), stuck, Callback.from(ended));

      assertThat(ended).failsWithin(PATIENCE).withThrowableOfType(ExecutionException.class);
      assertThat(writes).as("nothing piles up").hasValue(1);
    }
  }

  @Test
  void theSessionOfADeletedAccountHasNoRole() {
    user = "ha-gone";

    HttpResponse<String> answer = loggedIn().send("GET", "/v1/status", "");

    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).contains("ha-gone(unknown account) has no role");
  }
}
