package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.NodeConsole;
import ha.api.ConsoleMessages.TokenCreation;
import ha.api.ConsoleMessages.TokenRevocation;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.TokenSecret;
import ha.api.WhatIfRequest;
import ha.e2e.Requires.HostFeature;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.snapshot.Standing;
import ha.testing.NeedsPackages;
import ha.testing.Slow;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** Tokens on real daemons: the servers alice and bob, and the witness carol. */
@TakesLong
@Slow
class ConsoleTokenTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(3, Site.Fencing.WITNESS);

  private static final List<String> SERVERS = List.of("alice", "bob");

  @BeforeEach
  void enable(TestCluster cluster) {
    cluster.request("bob", Endpoints.ENABLE_CONSOLE, new ConsoleSwitch(true, ""));
  }

  /** Waits for the port, because generating the certificate can time out on a busy host. */
  private static NodeConsole console(TestCluster cluster, String node) {
    Queries.OfNode query = new Queries.OfNode(new NodeName(node));
    return Awaitility.await("the console of " + node)
        .pollDelay(Duration.ZERO)
        .atMost(TestCluster.PATIENCE)
        .until(
            () -> cluster.call(node, Endpoints.NODE_CONSOLE, query).done(),
            answer -> answer.filter(console -> !console.urls().isEmpty()).isPresent())
        .orElseThrow();
  }

  private static TokenSecret create(TestCluster cluster, String name, AccessRole role) {
    TokenSecret secret = TokenSecret.generate();
    Instant until = Instant.now().plus(Duration.ofDays(3));
    cluster.request(
        "alice",
        Endpoints.CREATE_TOKEN,
        new TokenCreation(name, role, secret.id(), secret.hash(), until, ""));
    return secret;
  }

  private static void revoke(TestCluster cluster, String asked, String name) {
    cluster.request(asked, Endpoints.REVOKE_TOKEN, new TokenRevocation(name, ""));
  }

  private static int status(TestCluster cluster, String node, TokenSecret token)
      throws GeneralSecurityException {
    try (TokenClient client = new TokenClient(console(cluster, node), token.text())) {
      return client.get("/v1/status").statusCode();
    }
  }

  private static void awaitAccepted(TestCluster cluster, String node, TokenSecret token) {
    TestCluster.await(node + " has the token", () -> status(cluster, node, token) == 200);
  }

  @Test
  void scriptUsesTheApiAsDescribedAndSeesNoHash(TestCluster cluster) throws Exception {
    Tool.Result enabled = cluster.hactl("alice", "console", "--enable");
    assertThat(enabled.said()).contains(console(cluster, "bob").urls()).doesNotContain("carol");
    String created =
        cluster.hactl("bob", "token", "create", "script", "--role", "admin", "-o", "json").said();
    TokenSecret token =
        TokenSecret.of(String.valueOf(Json.read(created, Map.class).get("token"))).orElseThrow();
    String follower = cluster.other(cluster.leader(), "carol").name();
    awaitAccepted(cluster, follower, token);
    List<String> seen = new ArrayList<>();

    try (TokenClient client = new TokenClient(console(cluster, follower), token.text())) {
      change(cluster, client);
      for (Endpoint<?, ?> endpoint : Endpoints.ALL) {
        if (endpoint.method() == Endpoint.Method.GET) {
          seen.add(client.get(endpoint.path() + query(endpoint)).body());
        }
      }
      assertThat(client.get("/v1/session").body()).contains("token:script", "tokenExpires");
      assertThat(Json.read(client.get("/v1/openapi").body(), Object.class))
          .isEqualTo(Json.read(OpenApiTest.GENERATED, Object.class));
    }

    assertThat(seen.stream().filter(body -> !body.startsWith("{\"kind\":"))).hasSizeGreaterThan(24);
    assertThat(String.join("", seen)).contains("\"token:script@" + follower, "name=script");
    assertThat(seen + cluster.site().logs()).doesNotContain(token.hash(), token.id());
    assertThat(Tool.run("grep", "-rlF", token.text(), cluster.site().root().toString()).said())
        .isEmpty();
  }

  private static void change(TestCluster cluster, TokenClient client) {
    NodeName node = new NodeName(cluster.webNode());
    String yaml = cluster.site().definitions("  extra: {agent: dummy}\n");
    Order standby = new Order.StandbyOrder(node, true, Optional.empty(), "");
    Order cleanup = new Order.CleanupOrder(Optional.empty(), Optional.empty(), "");
    assertThat(
            List.of(
                client.post("/v1/config/apply", apply("nodes: 1")),
                client.post("/v1/config/apply", apply(yaml)),
                client.post("/v1/orders/preview", new OrderRequest(standby)),
                client.post("/v1/orders", new OrderRequest(cleanup)),
                client.post("/v1/what-if", new WhatIfRequest(List.of(node)))))
        .allSatisfy(
            response -> assertThat(response.statusCode()).as(response.body()).isEqualTo(200));
  }

  private static ApplyRequest apply(String yaml) {
    return new ApplyRequest("e2e.yaml", yaml, false, Optional.empty(), "");
  }

  /** Values for the required parameters. An endpoint with other ones returns an error. */
  private static String query(Endpoint<?, ?> endpoint) {
    Map<String, String> values = Map.of("node", "bob", "resource", Site.WEB);
    return Stream.of(endpoint.request().getRecordComponents())
        .filter(part -> part.getType() != Optional.class)
        .map(part -> part.getName() + "=" + values.getOrDefault(part.getName(), "none"))
        .collect(Collectors.joining("&", "?", ""));
  }

  @Test
  void serverThatRestartsAloneAcceptsValidTokensOnly(TestCluster cluster) throws Exception {
    TokenSecret kept = create(cluster, "kept", AccessRole.VIEWER);
    TokenSecret revoked = create(cluster, "revoked", AccessRole.VIEWER);
    awaitAccepted(cluster, "bob", revoked);
    revoke(cluster, "alice", "revoked");
    TestCluster.await("bob knows", () -> status(cluster, "bob", revoked) == 401);
    // Without the witness, the next term begins only when bob has the entry on its disk.
    cluster.node("carol").killDaemon();
    cluster.await("bob", "two go on", s -> TestCluster.standing(s, "carol") != Standing.MEMBER);

    cluster.atOnce(TestNode::killDaemon);
    TestCluster.await(
        "all are gone", () -> cluster.nodes().stream().noneMatch(TestNode::daemonIsAlive));
    cluster.node("bob").startDaemon();

    assertThat(status(cluster, "bob", kept)).isEqualTo(200);
    assertThat(status(cluster, "bob", revoked)).isEqualTo(401);
    assertThat(cluster.status("bob").orElseThrow().quorum().held()).isFalse();
    cluster.node("alice").startDaemon();
    cluster.node("carol").startDaemon();
    cluster.awaitWhole();
  }

  @Test
  void witnessStaysClosedAndRefusesTokens(TestCluster cluster) throws Exception {
    TokenSecret token = create(cluster, "not-there", AccessRole.VIEWER);
    SERVERS.forEach(server -> awaitAccepted(cluster, server, token));
    Queries.OfNode carol = new Queries.OfNode(new NodeName("carol"));
    assertThat(cluster.request("bob", Endpoints.NODE_CONSOLE, carol).urls()).isEmpty();

    String _ = ConsolePagesTest.link(cluster, "carol");

    try (TokenClient client = new TokenClient(console(cluster, "carol"), token.text())) {
      assertThat(client.get("/v1/status").body()).contains("carol is a witness");
    }
  }

  @Test
  @Requires(HostFeature.BROWSER)
  @NeedsPackages
  void browserLogsInAndContinuesOnTheOtherServer(TestCluster cluster) {
    try (Browser browser = new Browser()) {
      TokenSecret token = create(cluster, "phone", AccessRole.OPERATOR);
      SERVERS.forEach(server -> awaitAccepted(cluster, server, token));
      browser.open(console(cluster, "alice").urls().getFirst() + "#/timeline");
      browser.awaitText("h1", "Not logged in");
      inspect(browser, "console-login");
      logIn(browser, "ha_mistyped");
      browser.awaitText("[role=alert]", "This token is wrong");
      inspect(browser, "console-login-refused");
      logIn(browser, token.text());
      browser.awaitText(".truth", "your token expires in");
      browser.awaitText(".who", "token:phone · operator");
      assertThat(browser.holds("localStorage.length + sessionStorage.length === 0")).isTrue();
      browser.await(
          "the address of bob is known",
          "performance.getEntriesByType('resource').some((e) =>"
              + " e.name.endsWith('console?node=bob'))");

      cluster.node("alice").staysOff(true);
      cluster.node("alice").powerOff();
      browser.awaitText(".truth", "Continue on bob");
      assertThat(browser.texts(".other-console")).hasSize(1);
      inspect(browser, "console-other-node");
      browser.tabTo("Continue on bob");
      browser.press(Keys.ENTER);
      browser.awaitText("h1", "Not logged in");
      logIn(browser, token.text());
      browser.awaitText(".events .is-bad", "alice lost");
      browser.awaitText(".truth", "from bob");

      revoke(cluster, "bob", "phone");
      browser.awaitText("h1", "Not logged in");
      checkChoiceOfAddress(browser);
      assertThat(browser.complaints()).isEmpty();
    }
    cluster.awaitWebElsewhere("alice");
    cluster.node("alice").staysOff(false);
    cluster.node("alice").powerOff();
    cluster.node("alice").powerOn();
  }

  /** Fills the field as a password manager may do, without key events. */
  private static void logIn(Browser browser, String token) {
    browser.run(
        "document.querySelector('form [autocomplete=current-password]').value = arguments[0]",
        token);
    browser.click("Log in");
  }

  private static void inspect(Browser browser, String picture) {
    assertThat(browser.barriers()).isEmpty();
    browser.photograph(picture);
    browser.size(390, 800);
    browser.photograph(picture + "-phone");
    assertThat(browser.holds("document.documentElement.scrollWidth <= innerWidth")).isTrue();
    browser.size(1280, 800);
  }

  /** Only computes the links, and opens none of them. */
  private static void checkChoiceOfAddress(Browser browser) {
    assertThat(
            browser.strings(
                """
                const { byLikelihood } = await import("/parts/other-consoles.js");
                const urls = ["bob", "198.51.100.2", "192.0.2.12", "[2001:db8:0:0:0:0:0:2]"]
                  .map((host) => `https://${host}:7806/`);
                return ["192.0.2.11", "alice", "alice.example.com", "[2001:db8::1]"]
                  .map((here) => byLikelihood(urls, here)[0].host);
                """))
        .containsExactly(
            "192.0.2.12:7806", "bob:7806", "bob.example.com:7806", "[2001:db8::2]:7806");
  }
}
