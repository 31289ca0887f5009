package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.ConsoleLink;
import ha.api.Endpoints;
import ha.api.TokenSecret;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.daemon.http.SerialConsoles.PtyLauncher;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ConsoleAccess;
import ha.model.ledger.ConsoleChange;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import ha.posix.PtyProcess;
import ha.vm.query.VmStatuses;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Serial consoles through the real port and a real pseudoterminal. A script replaces the guest. */
@Timeout(120)
final class SerialConsolesTest extends ConsoleScene {
  private static final List<String> VMS =
      IntStream.rangeClosed(0, SerialConsoles.MAX_CONSOLES).mapToObj(i -> "vm" + i).toList();

  private final List<List<String>> commands = new CopyOnWriteArrayList<>();
  private volatile String guest = "cat";
  private volatile String node = "alice";

  @BeforeEach
  void userIsAdmin() {
    configure("agent: xen, with: {config: /vm.cfg}");
  }

  private void configure(String resource) {
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [127.0.0.1]}, bob: {links: [127.0.0.2]}}
        access: {admin: 'user:daemon'}
        resources:
          stopped: {agent: xen, with: {config: /stopped.cfg}}
          vm0: {%s}
        """
            .formatted(resource);
    String others =
        VMS.stream()
            .skip(1)
            .map("  %1$s: {agent: xen, with: {config: /%1$s.cfg}}\n"::formatted)
            .collect(Collectors.joining());
    definitions = YamlReader.definitionsIn("test.yaml", yaml + others).orElseThrow();
  }

  @Override
  CompletableFuture<ApiReply> answer(ApiCall call) {
    return CompletableFuture.completedFuture(
        backend
            .refusal(call)
            .map(ApiReply::failed)
            .orElse(ApiReply.ok(VmStatuses.running(node, VMS))));
  }

  @Override
  PtyProcess launch(List<String> command) throws IOException {
    commands.add(command);
    // Opening /dev/tty fails without a controlling terminal.
    return PtyLauncher.SYSTEM.start(
        List.of("sh", "-c", "stty raw -echo </dev/tty && printf $$: && exec " + guest));
  }

  /** A page with an open serial console. */
  private final class SerialTab {
    final Browser browser;
    final InputStream body;
    final Iterator<String> data;
    final String input;
    final long pid;

    SerialTab(Browser browser, String vm) {
      this(browser, "serial", vm);
    }

    SerialTab(Browser browser, String kind, String vm) {
      this.browser = browser;
      HttpRequest request =
          post(browser, kind + "?vm=" + vm).header(ConsoleHandler.HEADER, "1").build();
      body = client.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream()).join().body();
      data =
          new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))
              .lines()
              .filter(line -> line.startsWith("data: "))
              .map(line -> line.substring("data: ".length()))
              .iterator();
      input = "/v1/vms/" + kind + "/input?id=" + Json.read(data.next(), Map.class).get("id");
      pid = Long.parseLong(readUntil(":").split(":", 2)[0]);
    }

    String readUntil(String text) {
      ByteArrayOutputStream output = new ByteArrayOutputStream();
      while (!output.toString(StandardCharsets.UTF_8).contains(text)) {
        output.writeBytes(Base64.getDecoder().decode(Json.read(data.next(), String.class)));
      }
      return output.toString(StandardCharsets.UTF_8);
    }

    HttpResponse<String> type(String keys) {
      return browser.send("POST", input, keys);
    }

    void awaitEnd(String reason) {
      List<String> rest = new ArrayList<>();
      data.forEachRemaining(rest::add);
      assertThat(rest.getLast()).contains(reason);
      awaitExit();
    }

    void awaitExit() {
      await().atMost(PATIENCE).until(() -> ProcessHandle.of(pid).isEmpty());
    }
  }

  private static HttpRequest.Builder post(Browser browser, String rest) {
    return browser.bare("/v1/vms/" + rest).POST(HttpRequest.BodyPublishers.noBody());
  }

  private static String refusal(Browser browser, String vm) {
    return browser.send("POST", "/v1/vms/serial?vm=" + vm, "").body();
  }

  @Test
  void aVmTokenReachesOnlyItsOwnScreenAndPowerButtons() {
    TokenSecret secret = TokenSecret.generate();
    var token =
        new ApiToken(
            "anna",
            AccessRole.VIEWER,
            secret.id(),
            secret.hash(),
            now,
            now.plusSeconds(600),
            "",
            "",
            List.of(new ResourceId("vm1")),
            new TreeMap<>());
    access =
        access.after(
            new LedgerEntry.ConsoleChanged(now, new ConsoleChange.AddToken(token), "", ""));
    Browser anna =
        new Browser(
            URI.create(loginLink().read(ConsoleLink.class).link()).resolve("#" + secret.text()));
    assertThat(anna.logIn().statusCode()).isEqualTo(200);
    String order = "{\"order\":{\"type\":\"%s\",\"resource\":\"%s\",\"reason\":\"\"}}";

    assertThat(
            Stream.of(
                order.formatted("RestartOrder", "vm1"),
                order.formatted("RestartOrder", "vm2"),
                order.formatted("MigrateOrder", "vm1")))
        .map(body -> anna.send("POST", "/v1/orders", body).statusCode())
        .containsExactly(200, 403, 403);
    assertThat(Endpoints.ALL)
        .filteredOn(one -> anna.send(one.method().name(), one.path(), "").statusCode() != 403)
        .containsExactly(Endpoints.STATUS, Endpoints.ORDER);
    assertThat(anna.send("GET", "/v1/status", "").body()).doesNotContain("vm2");
    assertThat(anna.status("/v1/events")).isEqualTo(403);
    assertThat(refusal(anna, "vm2")).contains("permission-denied");
    SerialTab tab = new SerialTab(anna, "screen", "vm1");
    tab.type("x");
    assertThat(tab.readUntil("x")).isEqualTo("x");
    access = ConsoleAccess.NONE;
    tab.awaitExit();
  }

  @Test
  void keystrokesReachTheGuestButNotTheAuditLog() throws IOException {
    SerialTab tab = new SerialTab(loggedIn(), "vm0");
    String keys = "secret \3\0\r~.ä";
    tab.type(keys);
    assertThat(tab.readUntil("ä")).isEqualTo(keys);
    assertThat(commands).containsExactly(List.of("xl", "console", "--", "vm0"));

    tab.body.close();
    tab.awaitExit();
    await().atMost(PATIENCE).until(() -> audit().size() >= 3);
    assertThat(audit())
        .containsExactlyInAnyOrder(
            "ALLOWED daemon 127.0.0.1 log in",
            "ALLOWED daemon 127.0.0.1 open serial console vm=vm0 node=alice",
            "ALLOWED daemon 127.0.0.1 close serial console vm=vm0 node=alice");
  }

  @Test
  void remoteCommandQuotesParametersAndDisablesEscapes() {
    node = "bob";
    configure(
        "agent: libvirt, with: {config: /vm.xml, connection: 'a; b', migration-hosts: bob=-v}");
    var _ = new SerialTab(loggedIn(), "vm0");
    assertThat(commands.getFirst())
        .contains("-oEscapeChar=none", "-oBatchMode=yes")
        .endsWith("root@bob", "virsh '--quiet' '--connect=a; b' console '--' vm0");
  }

  @Test
  void screenIsASecondConsoleForAdmins() {
    node = "bob";
    Browser browser = loggedIn();
    SerialTab serial = new SerialTab(browser, "vm0");
    SerialTab screen = new SerialTab(browser, "screen", "vm0");
    screen.type("v");
    serial.type("s");
    assertThat(screen.readUntil("v")).isEqualTo("v");
    assertThat(serial.readUntil("s")).isEqualTo("s");
    assertThat(commands.getLast()).containsSubsequence("ssh", "-T", "-oBatchMode=yes", "root@bob");
    assertThat(audit()).contains("ALLOWED daemon 127.0.0.1 open screen vm=vm0 node=bob");

    definitions = definitions("operator");
    screen.awaitEnd("UNAUTHORIZED");
    assertThat(browser.send("POST", "/v1/vms/screen?vm=vm0", "").statusCode()).isEqualTo(403);
  }

  @Test
  void aDemoStartsNoProcess() {
    String yaml =
        """
        cluster: {name: demo, fencing: false}
        nodes: {alice: {links: [127.0.0.1], attributes: {hactl-demo: "true"}}}
        access: {admin: 'user:daemon'}
        resources: {vm0: {agent: xen, with: {config: /vm.cfg}}}
        """;
    definitions = YamlReader.definitionsIn("test.yaml", yaml).orElseThrow();

    assertThat(refusal(loggedIn(), "vm0")).contains("not-in-demo");
    assertThat(commands).isEmpty();
  }

  @Test
  void invalidRequestsStartNoProcess() {
    Browser browser = loggedIn();
    assertThat(refusal(browser(), "vm0")).contains("console-login-required");
    assertThat(browser.send(post(browser, "serial?vm=vm0")).statusCode()).isEqualTo(403);
    assertThat(browser.send(post(browser, "serial/input")).statusCode()).isEqualTo(403);
    assertThat(refusal(browser, "other")).contains("no-such-vm");
    assertThat(refusal(browser, "stopped")).contains("vm-not-running");
    assertThat(refusal(browser, "")).contains("malformed-request");
    definitions = definitions("operator");
    assertThat(refusal(browser, "vm0")).contains("requires the admin role");
    assertThat(audit()).contains("REFUSED daemon 127.0.0.1 open serial console vm=vm0");
    assertThat(commands).isEmpty();
  }

  @Test
  void endsWithTheSessionTheRoleOrThePort() {
    SerialTab loggedOut = new SerialTab(loggedIn(), "vm0");
    loggedOut.browser.send("DELETE", "/v1/session", "");
    loggedOut.awaitEnd("UNAUTHORIZED");

    SerialTab expired = new SerialTab(loggedIn(), "vm0");
    now = now.plus(Sessions.SESSION_LIFETIME).minusSeconds(1);
    Browser later = loggedIn();
    now = now.plusSeconds(1);
    expired.awaitEnd("UNAUTHORIZED");

    SerialTab demoted = new SerialTab(later, "vm0");
    definitions = definitions("operator");
    assertThat(demoted.type("x").statusCode()).isEqualTo(403);
    demoted.awaitEnd("UNAUTHORIZED");

    userIsAdmin();
    SerialTab closed = new SerialTab(later, "vm0");
    console.endSessions();
    closed.awaitExit();
  }

  @Test
  void onlyTheNewestTabCanType() {
    guest = "head -c 1";
    SerialTab first = new SerialTab(loggedIn(), "vm0");
    SerialTab second = new SerialTab(loggedIn(), "vm0");
    first.awaitEnd("REPLACED");
    assertThat(first.type("a").statusCode()).isEqualTo(404);
    assertThat(first.browser.send("POST", second.input, "b").statusCode()).isEqualTo(404);
    second.type("c");
    assertThat(second.readUntil("c")).isEqualTo("c");
    second.awaitEnd("EXITED");
  }

  @Test
  void consolesAndInputAreBounded() {
    guest = "sleep 120";
    Browser browser = loggedIn();
    List<SerialTab> tabs = VMS.stream().skip(1).map(vm -> new SerialTab(browser, vm)).toList();
    assertThat(refusal(browser, "vm0")).contains("daemon-busy");

    String keys = "x".repeat(SerialConsoles.MAX_INPUT_BYTES);
    await()
        .atMost(PATIENCE)
        .until(() -> tabs.getFirst().type(keys).body().equals("{\"accepted\":0}"));
    assertThat(tabs.getFirst().type(keys + "x").statusCode()).isEqualTo(400);
  }
}
