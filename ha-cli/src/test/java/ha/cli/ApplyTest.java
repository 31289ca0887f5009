package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.SourcePosition;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.plan.Problem;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.Finding.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests applying a configuration, from the file to the settled cluster. */
class ApplyTest extends CommandTest {
  private static final String DIFF =
      """
      --- revision 12
      +++ ha.yaml
      @@ -1,2 +1,3 @@
       resources:
      -  web: {agent: dummy}
      +  web: {agent: process}
      """;
  private static final PlanSummary RESTART =
      new PlanSummary(
          List.of(
              new PlanSummary.Step(
                  "restart",
                  "web",
                  Optional.of(Samples.ALICE),
                  Optional.empty(),
                  "its agent changed (ha.yaml:3:9)")),
          List.of(new PlanSummary.Downtime(new ResourceId("web"), Duration.ofSeconds(2))),
          List.of());

  @Test
  void showsAsksAppliesAndFollows() throws IOException {
    answer(DIFF, RESTART);

    Run run = run().terminal().typing("y\n").hactl("apply", file(), "--reason", "real server");

    Golden.check("apply", run.out().replaceAll("\\([0-9.]+ m?s\\)", "(0 s)"));
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(ApplyRequest.class))
        .extracting(ApplyRequest::dryRun, ApplyRequest::base, ApplyRequest::reason)
        .containsExactly(
            tuple(true, Optional.empty(), "real server"),
            tuple(false, Optional.of(12L), "real server"));
  }

  @Test
  void warnsOfParametersThatTheDaemonDoesNotCheck() {
    answer(DIFF, RESTART);
    String yaml =
        """
        cluster: {name: one}
        nodes: {alice: {links: [10.0.0.1], fence: [bmc]}}
        fence-devices:
          bmc: {agent: ipmi, adress: 10.0.9.1, user: ha, password-file: secrets/bmc}
        resources:
          web: {agent: "systemd:nginx", with: {migration-threshold: 5}}
        """;

    Run run = run().width(200).typing(yaml).hactl("apply", "--dry-run", "-");

    assertThat(run.out())
        .containsPattern("warning: .*adress.*fence-device-invalid")
        .contains("has no parameter 'migration-threshold'", "this key is a resource option");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void dryRunCommitsNothing() throws IOException {
    answer(DIFF, RESTART);

    Run run = run().hactl("apply", "--dry-run", file());

    assertThat(run.out()).contains("+  web: {agent: process}").contains("about 2 s");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(ApplyRequest.class)).hasSize(1);
  }

  @Test
  void theDaemonLearnsFromWhichRevisionTheFileWasMade() throws IOException {
    answer(DIFF, PlanSummary.EMPTY);

    assertThat(run().hactl("apply", "--base", "12", file()).code()).isEqualTo(ExitCode.OK);

    assertThat(daemon().received(ApplyRequest.class))
        .extracting(ApplyRequest::base)
        .containsExactly(Optional.of(12L), Optional.of(12L));
  }

  @Test
  void interruptingChangeNeedsConfirmation() throws IOException {
    answer(DIFF, RESTART);

    assertThat(run().hactl("apply", file()).code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run().hactl("apply", "--yes", file()).code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void missingPrerequisiteNeedsConfirmation() throws IOException {
    answer(DIFF, PlanSummary.EMPTY.with(List.of("'web' cannot run on bob: no such user")));

    assertThat(run().hactl("apply", file()).code()).isEqualTo(ExitCode.REFUSED);
    Run run = run().hactl("apply", "--yes", file());
    assertThat(run.out()).contains("▲ 'web' cannot run on bob: no such user");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  /** With a daemon, a check also reports the nodes' missing prerequisites. */
  @Test
  void aCheckSaysWhatTheClusterHasAgainstIt() throws IOException {
    Finding lack =
        new Finding(
            Severity.WARNING,
            new SourcePosition("ha.yaml", 2, 3),
            "'web' cannot run on bob: no such user",
            "",
            "",
            Optional.empty());
    ApplyAnswer answer =
        new ApplyAnswer(
            12,
            List.of(lack),
            "",
            PlanSummary.EMPTY,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());
    daemon().on(Endpoints.APPLY, request -> answer);
    Path file =
        Files.writeString(
            Path.of(file()),
            """
            cluster: {name: x, fencing: false}
            nodes: {alice: {links: [10.0.0.1]}}
            resources: {web: {agent: dummy}}
            """);

    Run run = run().hactl("check", file.toString());

    assertThat(run.out()).contains("warning: 'web' cannot run on bob: no such user");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(ApplyRequest.class)).allMatch(ApplyRequest::dryRun).hasSize(1);
  }

  @Test
  void harmlessChangeNeedsNoConfirmation() throws IOException {
    answer(DIFF, PlanSummary.EMPTY);

    Run run = run().hactl("apply", file());

    assertThat(run.out())
        .contains("No resources will be started, stopped or moved.")
        .contains("✔ revision 13");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void theSameAgainChangesNothing() throws IOException {
    answer("", PlanSummary.EMPTY);

    Run run = run().hactl("apply", file());

    assertThat(run.out())
        .isEqualTo("✔ no changes: the configuration is identical to revision 12\n");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(ApplyRequest.class)).hasSize(1);
  }

  @Test
  void errorsAreShownWithTheirLine() throws IOException {
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    List.of(
                        new Finding(
                            Severity.ERROR,
                            new SourcePosition("ha.yaml", 2, 8),
                            "unknown key 'agant'",
                            "one of agent, with, clone",
                            "agent",
                            Optional.empty())),
                    "",
                    PlanSummary.EMPTY,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of()));

    Run run = run().hactl("apply", file());

    assertThat(run.out())
        .isEqualTo(
            """
            ha.yaml:2:8: error: unknown key 'agant'
                2 │   web: {agant: process}
                  │        ^
              expected: one of agent, with, clone
              fix:      agent

            ✖ 1 error; nothing was changed
            """);
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void problemsAfterwardsAreAFailure() throws IOException {
    answer(DIFF, PlanSummary.EMPTY);
    clusterIs(Samples.blocked());

    Run run = run().hactl("apply", file());

    assertThat(run.out()).contains("✖ revision 13 is active, but there are problems");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  /** Expects one sentence with the cause, one suggested command, and a failing exit code. */
  @Test
  void changedResourceMustRun() throws IOException {
    answer(DIFF, PlanSummary.EMPTY);
    ClusterStatus before = Samples.healthy();
    ResourceStatus mail = mailThatRunsNowhere();
    StatusProblem problem =
        new StatusProblem(
            Problem.Severity.WARNING,
            Optional.of(mail.id()),
            Optional.empty(),
            "mail does not run: it failed on alice, bob: No space left on device",
            Optional.empty(),
            "it is tried there again",
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            List.of(Fix.advice("fix the cause, then run: hactl cleanup mail")),
            Optional.empty(),
            Optional.empty());
    ClusterStatus after =
        Samples.cluster(
            before.quorum(),
            before.leader(),
            before.nodes(),
            List.of(mail),
            List.of(),
            List.of(problem));
    AtomicReference<ClusterStatus> now = new AtomicReference<>(before);
    daemon().on(Endpoints.STATUS, all -> now.getAndSet(after));

    Run run = run().hactl("apply", file());

    assertThat(run.out())
        .contains("✖ revision 13 is active, but mail is not running")
        .endsWith(
            """

            Problems
              ▲ mail does not run: it failed on alice, bob: No space left on device
                next   it is tried there again
                do     fix the cause, then run: hactl cleanup mail
            """);
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);

    assertThat(run().hactl("apply", file()).out()).as("nor before").contains("✔ revision 13");
    assertThat(run().hactl("start", "mail").out())
        .endsWith(
            """
                next   it is tried there again
                do     fix the cause, then run: hactl cleanup mail
            """)
        .containsOnlyOnce("No space left on device");
    itsOwnDefinitionIsNotExcused();
  }

  @Test
  void errorOfAnUnrelatedResourceIsNoFailure() {
    ClusterStatus healthy = Samples.healthy();
    ResourceStatus mail = mailThatRunsNowhere();
    StatusProblem error =
        new StatusProblem(
            Problem.Severity.ERROR,
            Optional.of(mail.id()),
            Optional.empty(),
            "mail does not run: it failed on alice, bob",
            Optional.empty(),
            "",
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            List.of(),
            Optional.empty(),
            Optional.empty());
    clusterIs(
        Samples.cluster(
            healthy.quorum(),
            healthy.leader(),
            healthy.nodes(),
            List.of(mail),
            List.of(),
            List.of(error)));
    String yaml =
        """
        cluster: {name: one, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}}
        resources: {mail: {agent: dummy}}
        """;
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, yaml, "root@alice", ""));
    PlanSummary.Step retry =
        new PlanSummary.Step("start", "mail", Optional.empty(), Optional.of(Samples.ALICE), "");
    answer(DIFF, new PlanSummary(List.of(retry), List.of(), List.of()));

    Run run = run().typing(yaml + "# a comment\n").hactl("apply", "-");

    assertThat(run.out()).contains("✔ revision 13", "mail does not run");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void predictedFailureIsInTheLastLineAndTheJson() throws IOException {
    answer(
        DIFF, new PlanSummary(List.of(), List.of(), List.of(), List.of("web cannot run on bob")));

    Run text = run().hactl("apply", "--dry-run", file());
    Run json = run().hactl("apply", "--dry-run", "--strict", "-o", "json", file());

    assertThat(text.out())
        .endsWith("✖ a failure is predicted, so nothing was changed: web cannot run on bob\n");
    assertThat(text.code()).isEqualTo(ExitCode.FAILED);
    assertThat(json.out()).containsPattern("\"failures\" ?: \\[\\s*\"web cannot run on bob\"");
    assertThat(json.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run().hactl("apply", "--strict", file()).code()).isEqualTo(ExitCode.FAILED);
    assertThat(daemon().received(ApplyRequest.class)).allMatch(ApplyRequest::dryRun);
  }

  @Test
  void unusedPasswordFileIsNamed() {
    String yaml =
        """
        cluster: {name: one}
        nodes: {alice: {links: [10.0.0.1], fence: [bmc]}}
        fence-devices:
          bmc: {agent: ipmi, address: 10.0.9.1, user: ha, password-file: secrets/old}
        """;
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, yaml, "root@alice", ""));
    answer("-  password-file: secrets/old\n", PlanSummary.EMPTY);

    assertThat(run().typing(yaml.replace("old", "new")).hactl("apply", "-").out())
        .containsPattern("no longer used. Delete them on every node[^/]*secrets/old");
  }

  private static ResourceStatus mailThatRunsNowhere() {
    return new ResourceStatus(
        new ResourceId("mail"),
        ResourceStatus.Kind.PRIMITIVE,
        "process",
        Role.STARTED,
        true,
        "",
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private void itsOwnDefinitionIsNotExcused() {
    String yaml =
        """
        cluster: {name: one, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}}
        resources:
          mail: {agent: process, with: {command: old}}
        """;
    daemon().on(Endpoints.CONFIG, query -> new Revision(12, Samples.NOW, yaml, "root@alice", ""));

    assertThat(run().typing("# further down\n" + yaml).hactl("apply", "-").out())
        .contains("✔ revision 13");
    assertThat(run().typing(yaml.replace("old", "new")).hactl("apply", "-").out())
        .contains("✖ revision 13 is active, but mail is not running");
  }

  @Test
  void diffExitsWith3IfThereIsOne() throws IOException {
    answer(DIFF, RESTART);
    Run differs = run().hactl("config", "diff", file());
    answer("", PlanSummary.EMPTY);
    Run same = run().hactl("config", "diff", file());

    assertThat(differs.out()).isEqualTo(DIFF);
    assertThat(differs.code()).isEqualTo(ExitCode.CONDITION_FALSE);
    assertThat(same.out()).isEmpty();
    assertThat(same.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void rollbackAppliesAnOldRevisionAsANewOne() {
    answer(DIFF, PlanSummary.EMPTY);
    daemon()
        .on(
            Endpoints.CONFIG,
            query -> new Revision(11, Samples.NOW, "old: {}\n", "root@alice", "first"));

    assertThat(run().hactl("config", "rollback", "11", "--reason", "too slow").code())
        .isEqualTo(ExitCode.OK);
    assertThat(daemon().received(ApplyRequest.class))
        .last()
        .isEqualTo(
            new ApplyRequest(
                "revision 11",
                "old: {}\n",
                false,
                Optional.of(12L),
                "rollback to revision 11: too slow"));
  }

  @Test
  void readsTheInput() {
    answer("", PlanSummary.EMPTY);

    run().typing("cluster: {}\n").hactl("apply", "-");

    assertThat(daemon().received(ApplyRequest.class))
        .last()
        .returns("<stdin>", ApplyRequest::file)
        .returns("cluster: {}\n", ApplyRequest::yaml);
  }

  @Test
  void aMissingFileIsAUsageError() {
    Run run = run().hactl("apply", "/nowhere/ha.yaml");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("there is no such file").contains("/nowhere/ha.yaml");
  }

  private void answer(String diff, PlanSummary plan) {
    daemon()
        .on(
            Endpoints.APPLY,
            request -> {
              boolean commits = !request.dryRun() && !diff.isEmpty();
              return new ApplyAnswer(
                  12,
                  List.of(),
                  diff,
                  plan,
                  commits ? Optional.of(13L) : Optional.empty(),
                  commits ? Optional.of("7.40") : Optional.empty(),
                  List.of(),
                  List.of());
            });
  }

  private String file() throws IOException {
    Path file = directory().resolve("ha.yaml");
    Files.writeString(file, "resources:\n  web: {agant: process}\n");
    return file.toString();
  }
}
