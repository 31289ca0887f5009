package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.Product;
import ha.model.definition.AlertDefinition;
import ha.model.json.Json;
import ha.posix.ProgramFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests alert delivery with real programs and an HTTP server on loopback. */
class TransportTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String USER = System.getProperty("user.name");
  private static final Optional<String> NONE = Optional.empty();
  private static final AlertMessage MESSAGE =
      new AlertText("nächte", AlertScene.ALICE, ZoneOffset.UTC)
          .test(new Alert.Serial("a", 1), Instant.ofEpochSecond(86_400, 5_000), "anna");

  @TempDir private Path directory;

  private Transport of(AlertDefinition.Channel channel) {
    return Transport.of(channel, directory, CommandRunner.system(CommandJournal.none()));
  }

  private String file(String name, String text) throws IOException {
    return ProgramFiles.write(directory.resolve(name), "rwx------", text).toString();
  }

  private static AlertMessage plain() {
    return new AlertMessage(
        "a\n.\nb", "night", "night", AlertScene.ALICE, true, MESSAGE.alerts(), List.of());
  }

  private Transport agent(String script) throws IOException {
    file("snmp", "hunter2\n");
    SortedMap<String, String> with =
        new TreeMap<>(Map.of("trap_community-file", "snmp", "chat", "https://chat.invalid/4711"));
    return of(
        new AlertDefinition.ByAgent(
            file("agent", "#!/bin/sh\n" + script),
            Optional.of(directory + "/out"),
            with,
            "%s.%06N",
            USER));
  }

  @Test
  void alertAgentGetsPacemakersVariables() throws Exception {
    agent("(env; crm_attribute --query -n cluster-name -q) > $CRM_alert_recipient")
        .deliver(plain(), LONG);

    assertThat(Files.readAllLines(directory.resolve("out")))
        .contains(
            "CRM_alert_kind=node",
            "CRM_alert_node=alice",
            "CRM_alert_desc=member",
            "CRM_alert_code=alert-test-requested",
            "CRM_alert_fields={\"author\":\"anna\",\"node\":\"alice\"}",
            "CRM_alert_fixes=[]",
            "CRM_alert_needs_action=false",
            "CRM_alert_down=",
            "CRM_notify_node=alice",
            "CRM_notify_desc=member",
            "CRM_alert_timestamp=86400.000005",
            "CRM_alert_timestamp_epoch=86400",
            "CRM_alert_version=" + Product.version(),
            "trap_community=hunter2")
        .endsWith("night");
  }

  @Test
  void fractionsOfASecondDoNotDependOnTheDateProgram() {
    assertThat(
            AlertAgent.withFractions(
                "%S.%06N %01N %3N %N %%N %%%2N", Instant.ofEpochSecond(1, 12_345_678)))
        .isEqualTo("%S.012345 0 012 012345678 %%N %%01");
  }

  @Test
  void theCaBundleIsFoundOnFedora44() throws IOException {
    assertThat(TrustedCertificates.systemBundle(directory)).isEmpty();
    Path bundle = directory.resolve("etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem");
    Files.createDirectories(directory.resolve("etc/pki/ca-trust/extracted/pem"));
    Files.createFile(bundle);

    assertThat(TrustedCertificates.systemBundle(directory)).contains(bundle);
  }

  @Test
  void anAgentThatFailsIsQuotedWithoutItsSecrets() throws IOException {
    Transport failing = agent("echo no such community $trap_community at $chat; exit 3");
    assertThatThrownBy(() -> failing.deliver(plain(), LONG))
        .hasMessageEndingWith("exited with code 3: no such community <masked> at <masked>");
    Transport hanging = agent("sleep 60");
    assertThatThrownBy(() -> hanging.deliver(plain(), Duration.ofSeconds(1)))
        .hasMessageEndingWith("timed out after 1s");
  }

  @Test
  void anAgentIsRunAlsoWhereNoTemporaryFileCanBeMade() {
    Map<String, String> variables = new TreeMap<>();
    try (ClusterNameTool tool = ClusterNameTool.in(directory.resolve("none"))) {
      tool.offer("night", variables);
    }

    assertThat(variables).containsOnlyKeys("HA_CLUSTER_NAME");
  }

  @Test
  void mailGoesToSendmail() throws Exception {
    String sendmail = file("sendmail", "#!/bin/sh\n(echo \"$@\"; cat) > $0.out");
    of(new AlertDefinition.ByMail(
            List.of("a@example.org", "root"), Optional.of("ha"), sendmail, USER))
        .deliver(
            new AlertMessage(
                "a\n.\nb", "nächte", "night", AlertScene.ALICE, true, List.of(), List.of()),
            LONG);

    assertThat(Files.readString(Path.of(sendmail + ".out")))
        .startsWith("-i -f ha a@example.org root\nFrom: ha\nTo: a@example.org,\n root\n")
        .contains("\nSubject: =?UTF-8?B?bsOkY2h0ZQ==?=\n")
        .endsWith("\n\na\n.\nb\n");
  }

  @Test
  void postfixFailsOnlyIfItCertainlyHasNoRoute() throws Exception {
    Transport postfix =
        of(
            new AlertDefinition.ByMail(
                List.of("root", "a@HOST.test", "b@example.test"),
                NONE,
                file("sendmail", "#!/bin/sh\ncat >/dev/null"),
                USER));
    file("postconf", "#!/bin/sh\ncat $0.out");

    file("postconf.out", "postconf: warning: unused parameter\nerror\nhost.test, localhost\n\n\n");
    assertThat(postfix.deliver(plain(), LONG).failure().orElseThrow())
        .startsWith("Postfix cannot route the mail to b@example.test");
    for (String settings :
        List.of(
            "smtp\nhost.test\n",
            "error\nhost.test example.test\n",
            "error\nhash:/etc/postfix/domains\n",
            "error\nhost.test\n\nhash:/etc/postfix/transport\n")) {
      file("postconf.out", settings);
      assertThat(postfix.deliver(plain(), LONG).result().orElseThrow()).startsWith("handed to");
    }
  }

  @Test
  void webhookPostsJsonAndErrorsOmitItsSecrets() throws Exception {
    List<String> seen = new CopyOnWriteArrayList<>();
    AtomicInteger status = new AtomicInteger(204);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/hunter2",
        exchange -> {
          seen.add(exchange.getRequestHeaders().getFirst("Authorization"));
          seen.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          if (status.get() > 0) {
            exchange.sendResponseHeaders(status.get(), -1);
          }
        });
    server.start();
    String host = "127.0.0.1:" + server.getAddress().getPort();
    Transport webhook =
        of(
            new AlertDefinition.ByWebhook(
                NONE,
                Optional.of(file("url", "http://" + host + "/hunter2")),
                Optional.of(file("token", "4711\n")),
                NONE,
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>()));
    try {
      webhook.deliver(MESSAGE, LONG);
      assertThat(seen.getFirst()).isEqualTo("Bearer 4711");
      assertThat(Json.read(seen.getLast(), AlertMessage.class)).isEqualTo(MESSAGE);
      for (int refusal : List.of(302, 401, 500)) {
        status.set(refusal);
        assertThatThrownBy(() -> webhook.deliver(MESSAGE, LONG))
            .hasMessage(host + " returned HTTP status " + refusal);
      }
      status.set(0);
      assertThatThrownBy(() -> webhook.deliver(MESSAGE, Duration.ofMillis(200)))
          .hasMessage(host + " did not respond within 200ms");
    } finally {
      server.stop(0);
    }
    assertThatThrownBy(() -> webhook.deliver(MESSAGE, LONG)).hasMessageStartingWith(host + ": ");
  }
}
