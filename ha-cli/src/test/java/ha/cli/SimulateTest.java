package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterSituation;
import ha.api.Endpoints;
import ha.api.SituationAnswer;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.snapshot.Snapshot;
import ha.model.yaml.YamlReader;
import ha.policy.whatif.LookAhead;
import ha.policy.whatif.WhatIf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hactl simulate}, which needs no daemon. */
class SimulateTest {
  private static final String YAML =
      """
      cluster: {name: two}
      nodes:
        alice: {links: [10.0.0.1, 10.1.0.1], fence: [a]}
        bob: {links: [10.0.0.2, 10.1.0.2], fence: [b]}
      fence-devices: {a: {agent: fence_a}, b: {agent: fence_b}}
      resources:
        disk: {agent: dummy, prefers: {alice: 100}}
        web: {agent: dummy}
      constraints:
        - order: [disk, web]
        - together: [web, disk]
      """;

  @TempDir private Path directory;

  @Test
  void theExampleIsAtRestUntilSomethingHappens() {
    String example = "../config-examples/pacemaker-cib.xml";

    assertThat(simulate("--cib", example).out()).contains("No actions are needed.");
    assertThat(simulate("--cib", example, "--node-down", "alice").out())
        .contains("start web-ip")
        .doesNotContain("the definition has changed");
  }

  @Test
  void textSaysWhatHappensAndWhy() throws IOException {
    Run run = simulate("-f", yaml(), "--date", "2026-03-04T12:00:00Z");

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OK);
    Golden.check("simulate", run.out().replace(directory.toString(), "DIR"));
  }

  @Test
  void aLostNodeIsFencedFirst() throws IOException {
    Run run = simulate("-f", yaml(), "--node-down", "alice");

    assertThat(run.out()).contains("alice  fence").contains("Changes").contains("Problems");
  }

  @Test
  void injectedFailureAssumesTheResourceRanOnThatNode() throws IOException {
    for (String node : List.of("alice", "bob")) {
      assertThat(simulate("-f", yaml(), "--fail", "web:monitor@" + node + "=1").out())
          .containsPattern(" " + node + " +stop web ")
          .doesNotContain("active on 2 nodes");
    }
  }

  @Test
  void manyFilesAreDoneInOrderAndABadOneDoesNotHarmTheOthers() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("--format", "json", "--cib"));
    for (int i = 0; i < 40; i++) {
      arguments.add(i == 7 ? "missing.xml" : cib(i));
    }

    Run run = simulate(arguments.toArray(String[]::new));
    List<String> lines = run.out().lines().toList();

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(lines).hasSize(40);
    assertThat(lines.get(6)).startsWith("{\"test\":\"s6\",\"after\":");
    assertThat(lines.get(7)).startsWith("{\"test\":\"missing\",\"error\":");
    assertThat(lines.get(39)).startsWith("{\"test\":\"s39\",\"after\":");
  }

  @Test
  void snapshotsAreRead() throws IOException {
    String snapshot =
        Json.text(
            WhatIf.allUp(new YamlReader().lenient().read("x", YAML).definitions().orElseThrow()));
    Path file = Files.writeString(directory.resolve("state.json"), snapshot);

    assertThat(simulate("-f", yaml(), "--snapshot", file.toString()).out())
        .contains("starts on alice");
    Files.writeString(file, "{\"quorate\": 1");
    assertThat(simulate("-f", yaml(), "--snapshot", file.toString()).err())
        .contains("a snapshot as JSON");
  }

  @Test
  void withoutFilesTheClusterIsAsked() throws Exception {
    Definitions definitions =
        new YamlReader().lenient().read("x", YAML).definitions().orElseThrow();
    Instant at = Instant.parse("2026-03-04T12:00:00Z");
    String saved = directory.resolve("now.json").toString();
    try (FakeDaemon daemon = new FakeDaemon(directory.resolve("api.sock"))) {
      daemon.on(
          Endpoints.SITUATION,
          all ->
              SituationAnswer.of(
                  new ClusterSituation(
                      at.plusNanos(240_581_197), 7, definitions, WhatIf.allUp(definitions))));
      Run.How how = new Run.How(daemon.socket());

      Run live = how.hactl("simulate", "--standby", "alice", "--save", saved);

      assertThat(live.code()).as(live.err()).isEqualTo(ExitCode.OK);
      assertThat(live.out())
          .startsWith("two  as of 2026-03-04T12:00:00Z")
          .contains("starts on bob");
    }
    assertThat(simulate("--snapshot", saved).out()).contains("starts on alice");
    assertThat(simulate("-f", yaml(), "--snapshot", saved, "--standby", "alice").out())
        .contains("starts on bob");
  }

  @Test
  void unknownStateIsAssumedAndCanBeOverridden() throws IOException {
    String file =
        Files.writeString(
                directory.resolve("unknown.yaml"),
                """
                cluster: {name: two, fencing: false}
                nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
                resources:
                  store: {agent: "ocf:our:store", promotable: true}
                  scout: {agent: ping, with: {hosts: router}, clone: true}
                  web: {agent: dummy}
                  far: {agent: dummy}
                constraints:
                  - together: [web, store.promoted]
                  - {location: far, rule: {attribute: connectivity, less: 1}, score: never}
                  - {location: far, rule: {attribute: rack, is: b}, score: 10}
                  - {ticket: site, resources: [far]}
                """)
            .toString();

    assertThat(simulate("-f", file).out().replaceAll("\\s+", " "))
        .contains(
            "assumed: no resource is running yet; this site has the tickets site; store can be"
                + " promoted")
        .contains("agents set connectivity=1")
        .contains("unknown attributes, assumed to be unset: rack");
    assertThat(simulate("-f", file).out())
        .containsPattern("web +alice\n")
        .containsPattern("far +(alice|bob)\n");
    assertThat(simulate("-f", file, "--score", "store@alice=-INFINITY").out())
        .containsPattern("web +bob\n")
        .containsPattern("store +alice \\(unpromoted\\), bob \\(promoted\\)");
    assertThat(simulate("-f", file, "--attribute", "alice:connectivity=0").out())
        .containsPattern("far +bob\n");
    assertThat(simulate("-f", file, "--attribute", "bob:rack=b").out())
        .doesNotContain("not known")
        .containsPattern("far +bob\n");
    assertThat(simulate("-f", file, "--ticket", "site=revoked").out())
        .contains("all resources were running normally")
        .containsPattern("far +stops on");
    assertThat(simulate("-f", file, "--format", "json").out())
        .contains("\"assumptions\":[\"assumed: no resource is running yet");
  }

  @Test
  void aStateWithoutDefinitionsIsNoSituation() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("state.json"), "{\"quorate\": true, \"nodes\": {}, \"tickets\": {}}");

    assertThat(simulate("--snapshot", file.toString()).err()).contains("-f cluster.yaml");
  }

  @Test
  void drawings() throws IOException {
    assertThat(simulate("-f", yaml(), "--format", "svg").out())
        .startsWith("<svg ")
        .contains("start disk")
        .endsWith("</svg>\n");
    assertThat(simulate("-f", yaml(), "--format", "dot").out())
        .startsWith("digraph \"ha\" {")
        .contains("[label=\"start web\"")
        .contains(" -> ");
  }

  @Test
  void invalidArgumentIsRefusedWithAHint() throws IOException {
    assertThat(simulate("-f", yaml(), "--standby", "alic").err()).contains("perhaps alice");
    assertThat(simulate("-f", yaml(), "--fail", "wbe:monitor@bob=1").err()).contains("perhaps web");
    assertThat(simulate("-f", yaml(), "--fail", "web:montor@bob=1").err())
        .contains("perhaps monitor");
    assertThat(simulate("-f", yaml(), "--fail", "web").err()).contains("web:monitor@alice=1");
    assertThat(simulate("-f", yaml(), "--quorum", "maybe").err()).contains("yes or no");
    assertThat(simulate("-f", yaml(), "--ticket", "t=grantd").err()).contains("perhaps t=granted");
    assertThat(simulate("-f", yaml(), "--score", "wbe@bob=1").err()).contains("perhaps web");
    assertThat(simulate("-f", yaml(), "--score", "web@bob=much").err()).contains("--score");
    assertThat(simulate("-f", yaml(), "--score", "web=5").err()).contains("disk@bob=100");
    assertThat(simulate("-f", yaml(), "--attribute", "rack=b").err()).contains("NODE:NAME=VALUE");
    assertThat(simulate("-f", yaml(), "--attribute", "bbo:rack=b").err()).contains("perhaps bob");
    assertThat(simulate("-f", yaml(), "--date", "soon").err()).contains("is not a valid time");
    assertThat(simulate("-f", yaml(), "--cib", cib(1)).err()).contains("cannot be used together");
    assertThat(simulate().err()).contains("the daemon is not running");
    assertThat(simulate("-f", yaml(), "--node-down", "carol").code()).isNotEqualTo(ExitCode.OK);
  }

  private String yaml() throws IOException {
    return Files.writeString(directory.resolve("ha.yaml"), YAML).toString();
  }

  private String cib(int number) throws IOException {
    return Files.writeString(
            directory.resolve("s" + number + ".xml"),
            "<cib have-quorum=\"1\"><configuration><crm_config/><nodes><node id=\"1\""
                + " uname=\"alice\"/></nodes><resources/><constraints/></configuration>"
                + "<status/></cib>")
        .toString();
  }

  private Run simulate(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "simulate";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return new Run.How(directory.resolve("no.sock")).hactl(all);
  }

  @Test
  void removedResourcesStopInOrderAndTheirSecretsAreMasked() throws IOException {
    String empty = "cluster: {name: test, fencing: false}\nnodes: {alice: {links: [127.0.0.1]}}\n";
    String resources =
"""
resources:
  store: {agent: 'ocf:test:store', with: {password: CANARY}}
  guest: {agent: dummy, depends-on: store}
""";
    Definitions before = YamlReader.definitionsIn("a.yaml", empty + resources).orElseThrow();
    Snapshot running =
        new LookAhead(before, Instant.EPOCH, _ -> new TreeMap<>()).settled(WhatIf.allUp(before));
    Path state =
        Files.writeString(
            directory.resolve("before.json"),
            Json.text(new ClusterSituation(Instant.EPOCH, 1, before, running)));
    Path file = Files.writeString(directory.resolve("empty.yaml"), empty);
    Path saved = directory.resolve("after.json");

    Run run =
        simulate("-f", file.toString(), "--snapshot", state.toString(), "--save", saved.toString());

    assertThat(run.out()).containsPattern("1 +alice +stop guest.*\n.*stop store +after 1");
    assertThat(saved).content().contains("<masked>").doesNotContain("CANARY");
    assertThat(simulate("--snapshot", saved.toString()).out())
        .endsWith(run.out().substring(run.out().indexOf("Changes")));
  }

  @Test
  void aSavedSituationHasNoSecretsAndProducesTheSamePlan() throws IOException {
    String text =
        """
        cluster: {name: test}
        nodes: {alice: {links: [127.0.0.1], fence: [pdu]}}
        fence-devices: {pdu: {agent: fence_dummy, with: {ip: 'https://a:CANARY1@pdu'}}}
        alerts: {chat: {webhook: 'https://chat.example.org/CANARY2'}}
        resources:
          shop: {agent: 'ocf:heartbeat:pgsql', with: {password: shop, env: 'PGPASSWORD=CANARY3'}}
        """;
    Definitions definitions = YamlReader.definitionsIn("a.yaml", text).orElseThrow();
    Instant at = Instant.parse("2026-03-04T12:00:00Z");
    Snapshot running =
        new LookAhead(definitions, at, _ -> new TreeMap<>()).settled(WhatIf.allUp(definitions));
    Path saved = Files.writeString(directory.resolve("now.json"), "");
    Run live;
    try (FakeDaemon daemon = new FakeDaemon(directory.resolve("api.sock"))) {
      daemon.on(
          Endpoints.SITUATION,
          _ -> SituationAnswer.of(new ClusterSituation(at, 7, definitions, running)));
      live = new Run.How(daemon.socket()).hactl("simulate", "--save", saved.toString());
    }

    assertThat(live.err()).contains("was saved with the secrets masked ");
    assertThat(saved).content().doesNotContain("CANARY").contains("\"password\" : \"<masked>\"");
    assertThat(Files.getPosixFilePermissions(saved)).hasSize(2);
    assertThat(simulate("--snapshot", saved.toString()).out().lines().skip(1))
        .containsExactlyElementsOf(live.out().lines().skip(1).toList());
  }
}
