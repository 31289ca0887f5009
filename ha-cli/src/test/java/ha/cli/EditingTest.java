package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.RequestError;
import ha.model.ledger.Revision;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl resource} and {@code hactl config edit}. */
class EditingTest extends CommandTest {
  private static final String HEAD =
      """
      # Our cluster – since 2024
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [10.0.0.1]}
      """;
  private static final String YAML =
      HEAD
          + """
          resources:
            disk: {agent: dummy, promotable: {interleave: true}}  # replicated
            fs: {agent: dummy}
            # The application.
            app:
              agent: process
              with:
                run: /bin/app  # not the wrapper
            site:
              group:
                only: {agent: dummy}

          tags:
            storage: [fs]
            all: [fs, app]
          constraints:
            - order: [disk.promote, fs, app]  # bottom up
            - together: [fs, disk.promoted]
            - {location: storage, node: alice, score: 5}
            - order-sets:
                - resources: [fs]
                - resources: [app, site]
          """;

  private Path temporary = Path.of("");

  @BeforeEach
  void daemonValidatesAndCommits() throws IOException {
    temporary = Files.createDirectory(directory().resolve("tmp dir"));
    configurationIs(YAML);
  }

  private void configurationIs(String yaml) {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, yaml, "root", ""));
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    new YamlReader().read(request.file(), request.yaml()).findings(),
                    request.yaml().equals(yaml) ? "" : "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.of(13L).filter(_ -> !request.dryRun()),
                    Optional.of("7.41"),
                    List.of(),
                    List.of()));
  }

  private List<ApplyRequest> commits() {
    return daemon().received(ApplyRequest.class).stream().filter(r -> !r.dryRun()).toList();
  }

  private Run resource(String arguments) {
    return run().hactl(("resource " + arguments).split(" "));
  }

  private String applied(String arguments) {
    Run run = resource(arguments);
    assertThat(run.code()).as(run.out() + run.err()).isEqualTo(ExitCode.OK);
    return commits().getLast().yaml();
  }

  @Test
  void anAddressAndAUnitBecomeOneGroup() {
    configurationIs(HEAD);
    configurationIs(applied("add vip ip address=10.0.0.101 prefix=24 --group shop"));

    assertThat(applied("add app systemd:app --group shop --option priority=5 --reason launch"))
        .isEqualTo(
            HEAD
                + """

                resources:
                  shop:
                    group:
                      vip: {agent: ip, with: {address: 10.0.0.101, prefix: 24}}
                      app: {agent: systemd:app, priority: 5}
                """);
    assertThat(commits().getLast().reason()).isEqualTo("added resource app: launch");
    assertThat(daemon().received(ApplyRequest.class))
        .allMatch(r -> r.base().equals(Optional.of(12L)));
  }

  @Test
  void setChangesOnlyTheNamedValues() {
    assertThat(applied("set app run=/bin/app2 --option stickiness=9"))
        .isEqualTo(
            YAML.replace("/bin/app ", "/bin/app2 ")
                .replace("wrapper\n", "wrapper\n    stickiness: 9\n"));
    assertThat(applied("set disk-clone --option interleave=false"))
        .isEqualTo(YAML.replace("interleave: true", "interleave: false"));
    assertThat(applied("set app --unset run"))
        .isEqualTo(YAML.replace("    with:\n      run: /bin/app  # not the wrapper\n", ""));
  }

  @Test
  void setKeepsTheSpellingThatTheFileUses() {
    String yaml =
        HEAD
            + "resources: {fs: {agent: filesystem, with: {device: /dev/a, directory: /a, type:"
            + " ext4, end-users: true}}}";
    configurationIs(yaml);

    assertThat(applied("set fs kill-processes=false")).isEqualTo(yaml.replace("true", "false"));
  }

  @Test
  void removeCleansUpConstraintsAndTags() {
    assertThat(resource("remove fs").code()).isEqualTo(ExitCode.REFUSED);
    assertThat(commits()).isEmpty();

    assertThat(applied("remove fs --yes"))
        .doesNotContain("  fs:")
        .contains("# The application.")
        .endsWith(
            """
            tags:
              all: [app]
            constraints:
              - order: [disk.promote, app]  # bottom up
              - order-sets:
                  - resources: [app, site]
            """);
    assertThat(applied("remove disk --yes")).contains("order: [fs, app]").doesNotContain("disk");
    assertThat(applied("remove only --yes")).contains("resources: [app]").doesNotContain("site");
  }

  @Test
  void mistakesChangeNothing() {
    Map.of(
            "add app dummy", "resource-exists",
            "add x dummy --group app", "invalid-argument",
            "add x address=10.0.0.1", "invalid-argument",
            "set app run", "invalid-argument",
            "set app a=1 a=2", "invalid-argument",
            "set app", "invalid-argument",
            "set app --unset user", "invalid-argument",
            "remove apq", "no-such-resource")
        .forEach((arguments, code) ->
            assertThat(resource(arguments + " -o json").err()).as(arguments).contains(code));
    assertThat(resource("set app --option stickiness=much").code()).isEqualTo(ExitCode.FAILED);
    assertThat(resource("add x dummy --dry-run").out()).contains("+changed");

    configurationIs(HEAD + "resources: {a: &a {agent: dummy}, b: *a}");
    assertThat(resource("set a --option priority=1").err()).contains("hactl config edit");
    assertThat(commits()).isEmpty();
  }

  private Run edit(String editor, String typed) {
    return run()
        .terminal()
        .typing(typed)
        .env("TMPDIR", temporary.toString())
        .env("EDITOR", editor)
        .hactl("config", "edit");
  }

  private List<Path> drafts() throws IOException {
    try (Stream<Path> all = Files.walk(temporary)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void editOffersToFixErrorsThenAsksAndApplies() {
    // The first run breaks the file, and the second one repairs it.
    Run run = edit("sed -i -e s/score:.x/score:\\ 6/ -e s/score:.5/score:\\ x/", "\ny\n");

    assertThat(run.out())
        .containsSubsequence("error:", "Edit again? [Y/n]", "+changed", "Apply? [y/N]");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(commits())
        .singleElement()
        .satisfies(commit -> {
          assertThat(commit.yaml()).isEqualTo(YAML.replace("score: 5", "score: 6"));
          assertThat(commit.base()).contains(12L);
        });
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void anUnchangedFileIsDiscarded() {
    assertThat(edit("true", "").out()).contains("no changes");
    assertThat(edit("false", "").err()).contains("exited with status 1");
    assertThat(commits()).isEmpty();
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void anEditThatIsNotAppliedIsKept() throws IOException {
    assertKept(edit("sed -i s/only/kept/", "n\n"));
    assertKept(edit("sed -i s/only/kept:/", "n\n"));
    assertKept(edit("sed -i s/only/kept:/", "")); // The input ends, and the errors stay.
    assertKept(edit("f() { echo kept >>\"$1\"; return 1; }; f", ""));

    daemon()
        .fail(
            Endpoints.APPLY,
            ApiError.of(Kind.CONFLICT, RequestError.CONFIGURATION_CONFLICT, "changed"));
    assertKept(edit("sed -i s/only/kept/", "y\n"));
    assertThat(commits()).isEmpty();
  }

  private void assertKept(Run run) throws IOException {
    assertThat(run.code()).isNotEqualTo(ExitCode.OK);
    Path draft = drafts().getFirst();
    assertThat(run.err()).contains(temporary.relativize(draft).toString());
    assertThat(Files.readString(draft)).contains("kept");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(draft)))
        .isEqualTo("rw-------");
    Files.delete(draft);
  }

  @Test
  void secretValuesAreWrittenBackUnmasked() {
    String yaml =
        YAML.replace("fs: {agent: dummy}", "fs: {agent: dummy, x-password: hunter2hunter2}");
    configurationIs(yaml);

    edit("sed -i s/only/other/", "y\n");

    assertThat(commits().getLast().yaml()).isEqualTo(yaml.replace("only", "other"));
  }
}
