package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.ClusterStatus.DownService;
import ha.model.ResourceId;
import ha.model.definition.AlertDefinition;
import ha.model.definition.WebhookFormat;
import ha.model.key.Spelling;
import ha.model.plan.Problem;
import ha.model.yaml.YamlReader;
import ha.posix.ProgramFiles;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The built-in formats and templates, from the configuration to a stand-in for each service. */
class WebhookFormatTest {
  static final Duration TIMEOUT = Duration.ofMinutes(1);
  static final AlertMessage TEST =
      new AlertText("night", AlertScene.ALICE, ZoneOffset.UTC)
          .test(new Alert.Serial("a", 1), Instant.ofEpochSecond(86_400, 5), "jörg");
  private static final String AWKWARD = "<!channel> & \"a\\b\" *x* $1 {{token}} ä 😀";

  @TempDir private Path directory;

  @BeforeEach
  void writeToken() throws IOException {
    ProgramFiles.write(directory.resolve("token"), "rw-------", StandInService.ROUTING_KEY + "\n");
  }

  static AlertDefinition.ByWebhook read(String recipient) {
    String yaml =
        "cluster: {name: a, fencing: false}\nnodes: {alice: {links: [127.0.0.1]}}\nalerts: {a: %s}"
            .formatted(recipient);
    AlertDefinition alert =
        new YamlReader().read("test", yaml).definitions().orElseThrow().alerts().get("a");
    return (AlertDefinition.ByWebhook) Objects.requireNonNull(alert).channel();
  }

  private static String recipient(StandInService service, String keys) {
    return "{webhook: '%s', token-file: token, %s}".formatted(service.url(), keys);
  }

  private Webhook webhook(StandInService service, String keys) {
    return new Webhook(read(recipient(service, keys)), directory, new ProxySettings(Map.of()));
  }

  private AlertScene scene(StandInService service, String keys) {
    AlertScene scene = new AlertScene(directory, recipient(service, keys));
    scene.realTransport = true;
    return scene;
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "JSON")
  void everyAlertArrivesWithinTheLimitsOfTheService(WebhookFormat format) throws Exception {
    String keys = "format: " + Spelling.of(format);
    try (StandInService service = new StandInService(format);
        AlertScene scene = scene(service, keys)) {
      webhook(service, keys).deliver(TEST, TIMEOUT);
      for (int i = 0; i < 12; i++) {
        scene.failsWith(
            "vm" + i, scene.wall(), AWKWARD + List.of("語", "&", "*", "\"").get(i % 4).repeat(900));
      }
      scene.problems = AlertingTest.problem(Problem.Severity.ERROR, "web: " + "&*語😀".repeat(300));
      scene.pass(15);

      assertThat(service.violations).isEmpty();
      assertThat(service.shown.getFirst()).contains("test alert from alice, requested by jörg");
      String shown = String.join("\n", service.shown);
      for (int i = 0; i < 12; i++) {
        assertThat(shown)
            .containsOnlyOnce("of vm" + i + " on bob failed (exit code 7): " + AWKWARD);
      }
      assertThat(shown).contains("ERROR: web: &*語😀");
    }
  }

  @Test
  void aTextIsNeverTruncatedWithinACharacterOrAnEscape() {
    assertThat(TextLimit.bytes(10).apply("😀😀😀")).isEqualTo("😀…");
    assertThat(TextLimit.characters(9, text -> text.replace("&", "&amp;")).apply("a&&"))
        .isEqualTo("a&amp;…");
  }

  @Test
  void pagerDutyResolvesTheIncidentWhenTheProblemEnds() throws Exception {
    try (StandInService service = new StandInService(WebhookFormat.PAGERDUTY);
        AlertScene scene = scene(service, "format: pagerduty, after: 1s")) {
      scene.problems = AlertingTest.problem(Problem.Severity.ERROR, "web is down");
      scene.pass(5);
      scene.problems = List.of();
      scene.pass(5);

      String key = service.requests.getFirst().json().path("dedup_key").asString();
      assertThat(service.shown)
          .containsExactly("trigger " + key + " night: ERROR: web is down", "resolve " + key);
      assertThat(service.requests.getFirst().header("Authorization")).isEmpty();
    }
  }

  @Test
  void aTemplateIsEscapedAsJsonAndSentForEachAlert() throws Exception {
    String keys =
        """
        template: '{"id": "{{key}}", "a": {"b": "{{ text }}"}, "c": "{{resource}} {{state}}"}',\
         headers: {Authorization: 'Key {{token}}'}\
        """;
    try (StandInService service = new StandInService(WebhookFormat.JSON);
        AlertScene scene = scene(service, keys)) {
      scene.failsWith("web", scene.wall(), AWKWARD);
      scene.fails("db");
      scene.pass(4);

      assertThat(service.requests)
          .extracting(request -> request.json().path("c").asString())
          .containsExactly("web firing", "db firing");
      StandInService.Request first = service.requests.getFirst();
      assertThat(first.json().path("a").path("b").asString()).contains(AWKWARD);
      assertThat(first.header("Authorization")).isEqualTo("Key " + StandInService.ROUTING_KEY);
    }
  }

  @Test
  void aTemplateGetsTheTypedValuesAndTheServicesThatAreDown() throws Exception {
    String keys =
        "template: '{{code}}|{{down}}|{{needs-action}}|{{fixes}}|{{fields}}', headers:"
            + " {Content-Type: text/plain}, after: 1s";
    try (StandInService service = new StandInService(WebhookFormat.NTFY);
        AlertScene scene = scene(service, keys)) {
      scene.problems = AlertingTest.problem(Problem.Severity.ERROR, "x");
      scene.down =
          List.of(new DownService(new ResourceId("web"), Optional.empty(), Optional.empty(), true));
      scene.pass(5);

      assertThat(service.requests.getFirst().body())
          .isEqualTo(
              "sample|web|true|hactl explain web|{\"next\":\"tries"
                  + " again\",\"subject\":\"x\",\"text\":\"x\"}");
    }
  }

  @Test
  void aTemplateForAFormIsUrlEncoded() throws Exception {
    String form = "application/x-www-form-urlencoded";
    try (StandInService service = new StandInService(WebhookFormat.JSON)) {
      webhook(
              service,
              "template: 'key={{token}}&m={{text}}', headers: {content-type: " + form + "}")
          .deliver(TEST, TIMEOUT);

      StandInService.Request request = service.requests.getFirst();
      assertThat(request.body()).doesNotContain(" ");
      assertThat(URLDecoder.decode(request.body(), StandardCharsets.UTF_8))
          .isEqualTo("key=" + StandInService.ROUTING_KEY + "&m=" + TEST.text());
      assertThat(request.header("Content-Type")).isEqualTo(form);
      assertThat(request.header("Authorization")).isEmpty();
    }
  }

  @Test
  void theResponseDeterminesWhatIsRetried() throws IOException {
    try (StandInService service = new StandInService(WebhookFormat.TEAMS)) {
      assertThat(failure(service, 400, "", "").fault()).isEqualTo(DeliveryException.Fault.MESSAGE);
      assertThat(failure(service, 500, "", "").fault()).isEqualTo(DeliveryException.Fault.UNKNOWN);
      assertThat(failure(service, 401, "", "").fault())
          .isEqualTo(DeliveryException.Fault.RECIPIENT);
      assertThat(failure(service, 429, "2.5", "").retryAfter()).contains(Duration.ofSeconds(3));
      assertThat(failure(service, 429, "soon", "").retryAfter()).isEmpty();
      assertThat(failure(service, 200, "", "Microsoft Teams endpoint returned HTTP error 413"))
          .hasMessageEndingWith("status 413");
    }
  }

  private DeliveryException failure(
      StandInService service, int status, String retryAfter, String body) {
    service.forced = new StandInService.Response(status, retryAfter, body);
    return catchThrowableOfType(
        DeliveryException.class, () -> webhook(service, "format: teams").deliver(TEST, TIMEOUT));
  }

  @Test
  void theUrlOfAKnownServiceGetsAHint() {
    assertThat(Webhook.formatHint("https://prod-1.westus.logic.azure.com:443/workflows/1"))
        .contains("format: teams");
    assertThat(Webhook.formatHint("https://discord.com/api/webhooks/1/a")).contains("discord");
    assertThat(Webhook.formatHint("https://discord.com/api/webhooks/1/a/slack")).isEmpty();
  }
}
