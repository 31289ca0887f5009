package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.NodeLacks;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Downtime;
import ha.api.PlanSummary.Step;
import ha.core.api.config.MissingPrerequisites;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.core.call.CallResult;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.yaml.syntax.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the prerequisite checks on the nodes before a change. */
class PrerequisiteChecksTest extends HandlerScene {
  private static final String SITE =
      YAML
          + """
            files: {agent: filesystem, with: {device: /dev/drbd0, directory: /srv/site}}
            site:
              group:
                address: {agent: ip, with: {address: 10.0.0.9}}
                server: {agent: "systemd:nginx"}
              avoids: {bob: never}
            client: {agent: dummy}
          constraints:
            - together: [client, site]
          """;

  private CallResult.NeedsNodeQuery dryRun(String yaml) {
    ApplyRequest request = new ApplyRequest("new.yaml", yaml, true, Optional.empty(), "");
    return asked(call(Endpoints.APPLY, "", Json.text(request), leading()));
  }

  private static CallResult.NeedsNodeQuery asked(List<ApiEffect> effects) {
    assertThat(effects).singleElement().isInstanceOf(ApiEffect.AskNodes.class);
    return ((ApiEffect.AskNodes) effects.getFirst()).what();
  }

  private static NodeLacks says(NodeName node, String resource, boolean prevents, String text) {
    return new NodeLacks(node, List.of(new Lack(new ResourceId(resource), prevents, text)));
  }

  private static List<String> messages(ApplyAnswer answer) {
    return ofNodes(answer).map(Finding::message).toList();
  }

  /** The risks, except the one about carol, who is lost in this test. */
  private static List<String> risks(PlanSummary plan) {
    return plan.risks().stream().filter(risk -> !risk.startsWith("carol")).toList();
  }

  private static Stream<Finding> ofNodes(ApplyAnswer answer) {
    return answer.findings().stream().filter(f -> f.message().startsWith("'"));
  }

  /** Carol is not a member. Bob may run neither the group nor resources colocated with it. */
  @Test
  void membersCheckOnlyResourcesThatMayRunOnThem() {
    Map<String, List<String>> asked = new TreeMap<>();
    for (Map.Entry<NodeName, NodeNeeds> one : dryRun(SITE).needs().entrySet()) {
      List<String> resources = new ArrayList<>();
      for (Need need : one.getValue().needs()) {
        resources.add(need.resource() + " " + need.agent() + " " + need.parameters());
      }
      asked.put(one.getKey().value(), resources);
    }
    String files = "files filesystem {device=/dev/drbd0, directory=/srv/site}";
    assertThat(asked)
        .containsOnly(
            Map.entry(
                "alice",
                List.of(
                    "address ip {address=10.0.0.9}",
                    "client dummy {}",
                    files,
                    "server systemd:nginx {}",
                    "web dummy {}")),
            Map.entry("bob", List.of(files, "web dummy {}")));
  }

  @Test
  void missingPrerequisiteIsReportedAtItsResourceAndIsARiskWhileNew() {
    List<NodeLacks> answers =
        List.of(
            says(ALICE, "server", true, "there is no unit nginx.service"),
            says(BOB, "server", true, "there is no unit nginx.service"));
    String sentence = "'server' cannot run on alice and bob: there is no unit nginx.service";

    ApplyAnswer fresh = (ApplyAnswer) dryRun(SITE).answer().apply(answers);
    assertThat(ofNodes(fresh))
        .singleElement()
        .satisfies(f -> {
          assertThat(f.message()).isEqualTo(sentence);
          assertThat(f.severity()).isEqualTo(Finding.Severity.WARNING);
          assertThat(f.position().line()).isEqualTo(14);
        });
    assertThat(risks(fresh.plan())).containsExactly(sentence);

    activeConfig = read(SITE);
    ApplyAnswer again =
        (ApplyAnswer) dryRun(SITE.replace("client", "other")).answer().apply(answers);
    assertThat(messages(again)).containsExactly(sentence);
    assertThat(risks(again.plan())).isEmpty();
  }

  @Test
  void serviceThatTheSystemAlsoStartsIsOnlyAWarning() {
    ApplyAnswer answer =
        (ApplyAnswer)
            dryRun(SITE)
                .answer()
                .apply(
                    List.of(says(ALICE, "server", false, "run systemctl disable nginx.service")));
    assertThat(messages(answer))
        .containsExactly("'server' on alice: run systemctl disable nginx.service");
    assertThat(risks(answer.plan())).isEmpty();
  }

  /** A device that another resource creates, and a file on a cluster-managed file system. */
  @Test
  void prerequisiteThatTheClusterProvidesIsNotMissing() {
    List<NodeLacks> answers =
        List.of(
            says(ALICE, "files", true, "there is no device /dev/drbd0 on this node"),
            says(ALICE, "web", true, "program '/srv/site/bin/run' is not there"),
            says(BOB, "web", true, "program '/srv/site-tools/run' is not there"));
    assertThat(messages((ApplyAnswer) dryRun(SITE).answer().apply(answers)))
        .containsExactly("'web' cannot run on bob: program '/srv/site-tools/run' is not there");
  }

  @Test
  void queriesTheTargetNodeBeforeAMove() {
    Order order = new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), "");
    CallResult.NeedsNodeQuery asking =
        asked(call(Endpoints.PREVIEW, "", Json.text(new OrderRequest(order)), leading()));
    assertThat(asking.needs()).containsOnlyKeys(BOB);

    PlanSummary plan =
        (PlanSummary) asking.answer().apply(List.of(says(BOB, "web", true, "no such user")));
    assertThat(risks(plan)).containsExactly("'web' cannot run on bob: no such user");
  }

  @Test
  void previewMarksAStepWithAMissingPrerequisiteAsFailing() {
    ResourceId db = new ResourceId("db:0");
    Step restart = new Step("restart", "db:0", Optional.of(BOB), Optional.of(BOB), "it changed");
    Step leave = new Step("move", "web", Optional.of(BOB), Optional.of(ALICE), "it is better");
    Downtime brief = new Downtime(WEB, Duration.ofSeconds(1));
    List<NodeLacks> answers =
        List.of(
            says(BOB, "db", true, "no such user"),
            says(BOB, "web", true, "no such user"),
            says(ALICE, "web", false, "each boot interrupts it"));
    PlanSummary hoped =
        new PlanSummary(
            List.of(restart, leave),
            List.of(new Downtime(db, Duration.ofSeconds(2)), brief),
            List.of());

    PlanSummary plan =
        new MissingPrerequisites(definitions().orElseThrow(), new TreeMap<>(), answers)
            .in(hoped, Map.of());

    assertThat(plan.steps())
        .extracting(Step::reason)
        .containsExactly("will fail: it cannot run on bob", "it is better");
    assertThat(plan.downtime()).containsExactly(brief, new Downtime(db, Duration.ZERO));
  }

  private static final String WITH_ROLES =
      "access: {operator: 'user:olga', admin: 'user:ada'}\n"
          + YAML
          + "  site: {agent: 'ocf:heartbeat:nginx', with: {httpd: /usr/sbin/nginx}}\n";

  private List<ApiEffect> dryRunBy(String user, String yaml) {
    activeConfig = read(WITH_ROLES);
    String body = Json.text(new ApplyRequest("new.yaml", yaml, true, Optional.empty(), ""));
    ApiCall call =
        new ApiCall(
            "POST",
            Endpoints.APPLY.path(),
            "",
            body,
            user + "@alice",
            Optional.of(List.of("users")),
            Optional.empty(),
            Optional.empty());
    ApiView s = leading();
    return considered(handler, handler.call(1, call, () -> s, NOW), s);
  }

  private static List<String> validated(List<ApiEffect> effects) {
    return asked(effects).needs().values().stream()
        .flatMap(node -> node.needs().stream())
        .map(need -> need.resource().value())
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{agent: 'ocf:heartbeat:nginx', with: {httpd: /var/tmp/mark}}",
        "{agent: 'ocf:heartbeat:apache', with: {httpd: /usr/sbin/nginx}}",
        "{agent: 'ocf:heartbeat:nginx', with: {httpd: /usr/sbin/nginx, token-file: /etc/shadow}}",
        "{agent: 'lsb:other'}"
      })
  void anOperatorsDryRunValidatesOnlyUnchangedResources(String changed) {
    // The roles in the submitted file do not count.
    String yaml = "access: {admin: 'user:olga'}\n" + YAML + "  site: " + changed + "\n";

    List<ApiEffect> effects = dryRunBy("olga", yaml);

    assertThat(validated(effects)).containsExactly("web");
    assertThat(answer(effects, ApplyAnswer.class).findings())
        .map(Finding::message)
        .anyMatch(message -> message.contains("not validated") && message.endsWith(": site"));
    assertThat(validated(dryRunBy("ada", yaml))).containsExactly("site", "web");
  }

  @Test
  void anOperatorsDryRunOfTheActiveConfigurationValidatesEverything() {
    List<ApiEffect> effects = dryRunBy("olga", WITH_ROLES + "# a comment\n");

    assertThat(validated(effects)).containsExactly("site", "web");
    assertThat(answer(effects, ApplyAnswer.class).findings())
        .noneMatch(finding -> finding.message().contains("not validated"));
  }
}
