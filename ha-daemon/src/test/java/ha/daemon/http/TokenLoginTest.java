package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.ConsoleClosed;
import ha.api.ConsoleLogin;
import ha.api.ConsoleMessages.NodeConsole;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.TokenSecret;
import ha.core.api.Routes;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ConsoleChange;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.NodeConfig;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests tokens on the console's listener, as browsers and scripts use them. */
@Timeout(120)
final class TokenLoginTest extends ConsoleScene {
  private static final Duration LIFE = Duration.ofDays(90);

  private URI start;

  @BeforeEach
  void enable() {
    change(new ConsoleChange.SetEnabled(true));
    start = URI.create(state().urls().getFirst());
  }

  private void change(ConsoleChange change) {
    access = access.after(new LedgerEntry.ConsoleChanged(now, change, "root@alice", ""));
  }

  private NodeConsole state() {
    return console.description().read(NodeConsole.class);
  }

  private String create(String name, AccessRole role, ResourceId... vms) {
    TokenSecret secret = TokenSecret.generate();
    change(
        new ConsoleChange.AddToken(
            new ApiToken(
                name,
                role,
                secret.id(),
                secret.hash(),
                now,
                now.plus(LIFE),
                "root@alice",
                "",
                List.of(vms),
                new TreeMap<>())));
    return secret.text();
  }

  /** A browser whose login sends this token. */
  private Browser typing(String token) {
    return new Browser(start.resolve("#" + token));
  }

  private Browser session(String token) {
    Browser browser = typing(token);
    assertThat(browser.logIn().statusCode()).isEqualTo(200);
    return browser;
  }

  private HttpRequest.Builder bearing(String token, String path) {
    return new Browser(start).bare(path).header("Authorization", "Bearer " + token);
  }

  private HttpResponse<String> get(String token) {
    return new Browser(start).send(bearing(token, "/v1/status"));
  }

  private static String mistyped(String token) {
    return token.substring(0, token.length() - 1) + (token.endsWith("a") ? "b" : "a");
  }

  @Test
  void tokenHasItsOwnRoleOnEveryEndpoint() {
    definitions = definitions("");
    for (AccessRole role : AccessRole.values()) {
      String token = create(role.name(), role);
      Browser browser = session(token);
      for (Endpoint<?, ?> endpoint : Endpoints.ALL) {
        String method = endpoint.method().name();
        HttpRequest.Builder script =
            bearing(token, endpoint.path()).method(method, HttpRequest.BodyPublishers.noBody());
        boolean may =
            role.includes(Routes.of(endpoint).role()) && !Routes.of(endpoint).isSocketOnly();
        assertThat(List.of(browser.send(script), browser.send(method, endpoint.path(), "")))
            .as("%s: %s", role, endpoint.path())
            .extracting(HttpResponse::statusCode)
            .containsOnly(may ? statusWithoutFields(endpoint) : 403);
      }
    }
  }

  @Test
  void tokenNamedLikeAUserDoesNotGetThatUsersRole() {
    definitions = definitions("admin");
    Browser browser = session(create("daemon", AccessRole.VIEWER));

    assertThat(browser.send("GET", "/v1/config", "").body())
        .contains("token:daemon has the viewer role", "use a token with the operator role");
  }

  @Test
  void revocationEndsSessionsAndStreamsEvenIfTheNameIsUsedAgain() {
    String token = create("anna", AccessRole.ADMIN);
    Browser browser = session(token);
    Browser other = session(create("carl", AccessRole.VIEWER));
    List<Iterator<String>> streams = List.of(browser.events(), events(token));
    streams.forEach(lines -> assertThat(lines.next()).isNotNull());

    change(new ConsoleChange.RemoveToken("anna"));
    String _ = create("anna", AccessRole.ADMIN);

    streams.forEach(WebConsoleTest::awaitEnd);
    assertThat(browser.status("/v1/status")).isEqualTo(401);
    assertThat(get(token).statusCode()).isEqualTo(401);
    assertThat(get(token).headers().firstValue("WWW-Authenticate")).contains("Bearer realm=\"ha\"");
    assertThat(other.status("/v1/status")).isEqualTo(200);
  }

  private Iterator<String> events(String token) {
    return client
        .sendAsync(bearing(token, "/v1/events").build(), HttpResponse.BodyHandlers.ofLines())
        .join()
        .body()
        .iterator();
  }

  @Test
  void expiryEndsSessionsAndStreams() {
    String token = create("anna", AccessRole.VIEWER);
    now = now.plus(LIFE).minusSeconds(1);
    Browser browser = session(token);
    List<Iterator<String>> streams = List.of(browser.events(), events(token));
    streams.forEach(lines -> assertThat(lines.next()).isNotNull());

    now = now.plusSeconds(1);

    streams.forEach(WebConsoleTest::awaitEnd);
    assertThat(browser.status("/v1/status")).isEqualTo(401);
    assertThat(get(token).body()).contains("token-expired");
    assertThat(typing(token).logIn().body()).contains("token-expired");
  }

  @Test
  void rememberedSessionLastsThirtyDaysAndSurvivesARestart() {
    String token = create("anna", AccessRole.VIEWER);
    Browser brief = session(token);
    String login = Json.text(new ConsoleLogin(" " + token + "\n", Optional.of(true)));
    String cookie =
        brief.send("POST", "/v1/session", login).headers().firstValue("Set-Cookie").orElseThrow();
    assertThat(cookie).contains("Max-Age=2592000").doesNotContain(token);
    assertThat(directory.resolve(WebConsole.SESSIONS))
        .content()
        .doesNotContain(token, access.tokens().getFirst().hash());

    console.close();
    console = console(NodeConfig.Opening.ON_REQUEST, Optional.empty());
    now = now.plus(Sessions.REMEMBERED_LIFE).minusSeconds(1);
    Browser later = new Browser(URI.create(state().urls().getFirst()));

    later.cookie = brief.cookie;
    assertThat(later.status("/v1/status")).isEqualTo(401);
    later.cookie = cookie.split(";", 2)[0];
    assertThat(later.status("/v1/status")).isEqualTo(200);
    now = now.plusSeconds(1);
    assertThat(later.status("/v1/status")).isEqualTo(401);
  }

  @Test
  void wrongTokensAreLimitedWithoutLockingOutValidOnes() {
    String token = create("anna", AccessRole.VIEWER);
    for (int i = 0; i < TokenVerifier.MAX_FAILURES; i++) {
      assertThat(get(TokenSecret.generate().text()).statusCode()).isEqualTo(401);
    }

    HttpResponse<String> limited = typing("wrong").logIn();

    assertThat(limited.statusCode()).isEqualTo(429);
    assertThat(limited.headers().firstValue("Retry-After")).contains("60");
    assertThat(get(token).statusCode()).isEqualTo(200);
    assertThat(session(token).status("/v1/status")).isEqualTo(200);
    assertThat(loggedIn().status("/v1/status")).isEqualTo(200);
  }

  @Test
  void mistypingOneTokenBlocksOnlyItsNewLoginsFromThatAddressForAMinute() throws Refusal {
    String token = create("anna", AccessRole.VIEWER);
    Browser before = session(token);
    for (int i = 0; i < TokenVerifier.MAX_FAILURES; i++) {
      assertThat(get(mistyped(token)).statusCode()).isEqualTo(401);
    }

    assertThat(get(token).statusCode()).isEqualTo(429);
    assertThat(before.status("/v1/status")).isEqualTo(200);
    assertThat(get(create("carl", AccessRole.VIEWER)).statusCode()).isEqualTo(200);
    now = now.plus(TokenVerifier.WINDOW);
    assertThat(get(token).statusCode()).isEqualTo(200);

    TokenVerifier verifier = new TokenVerifier(backend, () -> now);
    for (int i = 0; i <= TokenVerifier.MAX_FAILURES; i++) {
      assertThatThrownBy(() -> verifier.verify(mistyped(token), "one")).isInstanceOf(Refusal.class);
    }
    assertThat(verifier.verify(token, "another").name()).isEqualTo("anna");
  }

  @Test
  void tokenWithAnImpossibleCharacterIsNotTakenForALink() {
    String token = create("anna", AccessRole.VIEWER);

    for (String typed : List.of(token.substring(0, 42) + "0", "H" + token.substring(1))) {
      assertThat(typing(typed).logIn().body()).contains("this token is wrong; a token consists of");
    }
    assertThat(typing("x".repeat(43)).logIn().body()).contains("this link has already been used");
  }

  @Test
  void storedHashIsNoCredential() {
    String _ = create("anna", AccessRole.ADMIN);
    ApiToken stored = access.tokens().getFirst();

    for (String text : List.of(stored.hash(), stored.id(), "ha_" + stored.id() + stored.hash())) {
      assertThat(get(text).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void useIsAuditedWithoutSecrets() {
    String token = create("anna", AccessRole.OPERATOR);
    List.of(token, token, mistyped(token)).forEach(this::get);
    Browser browser = session(token);
    browser.send("POST", "/v1/orders", "");
    browser.send("POST", "/v1/tokens/revoke", "{\"name\":\"" + token + "\",\"reason\":\"\"}");
    browser.send("DELETE", "/v1/session", "");

    assertThat(audit())
        .containsExactlyInAnyOrder(
            "ALLOWED token:anna 127.0.0.1 use token",
            "REFUSED  127.0.0.1 use token",
            "ALLOWED token:anna 127.0.0.1 log in",
            "FAILED token:anna 127.0.0.1 orders, unreadable",
            "REFUSED token:anna 127.0.0.1 tokens/revoke name=<masked>",
            "ALLOWED token:anna 127.0.0.1 log out");
    assertThat(directory.resolve("attempts")).content().doesNotContain(token.substring(3, 11));
  }

  @Test
  void proxysAuthorizationHeaderDoesNotDisturbASession() {
    Browser browser = session(create("anna", AccessRole.VIEWER));
    HttpRequest.Builder request = browser.bare("/v1/status").header("Authorization", "Bearer x");

    assertThat(browser.send(request).statusCode()).as("without the header").isEqualTo(403);
    assertThat(browser.send(request.header(ConsoleHandler.HEADER, "1")).statusCode())
        .isEqualTo(200);
  }

  @Test
  void portFollowsTheSettingUnlessTheNodeForbidsIt() {
    Browser _ = session(create("anna", AccessRole.VIEWER));
    assertThat(console.endSessions().read(ConsoleClosed.class))
        .isEqualTo(new ConsoleClosed(ALICE, 1, true));
    start = URI.create(state().urls().getFirst());
    Browser _ = session(create("carl", AccessRole.VIEWER));

    change(new ConsoleChange.SetEnabled(false));
    assertThat(state().urls()).as("despite a token's session").isEmpty();

    change(new ConsoleChange.SetEnabled(true));
    console.close();
    console = console(NodeConfig.Opening.NEVER, Optional.empty());
    assertThat(state().urls()).isEmpty();
    assertThat(state().problem()).contains("console: never");
  }

  @Test
  void aScriptWithoutATokenIsAskedToLogIn() {
    Browser script = new Browser(start);

    assertThat(script.send(script.bare("/v1/status")).statusCode()).isEqualTo(401);
  }
}
