package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.agents.filesystem.NfsMount;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ConsoleMessages.TokenList;
import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.FenceIdentity;
import ha.api.NodeCheckup;
import ha.api.NodeStatus;
import ha.api.PlanSummary;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.cli.setup.SetupParts;
import ha.model.DeviceId;
import ha.model.NfsShare;
import ha.model.job.PatchDetail;
import ha.model.ledger.Revision;
import ha.model.system.OptionalFiles;
import ha.setup.NasTieBreaker;
import ha.setup.SetupFailure;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SoftdogFence;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of {@code hactl init --vms} that run on a pair which only watchdogs fence. */
class VmSetupTest extends CommandTest {
  private static final String CONFIGURATION =
      """
      cluster: {name: office}
      nodes:
        alice: {links: [10.0.0.1], fence: [watchdog]}
        bob: {links: [10.0.0.2], fence: [watchdog]}
        carol: {links: [10.0.0.3], kind: witness}
      fence-devices:
        watchdog: {agent: watchdog, auto-timeout: 15s}
      """;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @BeforeEach
  void answer() {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Samples.NOW, CONFIGURATION, "root", ""));
    daemon().on(Endpoints.TOKENS, _ -> new TokenList(List.of(), false, false));
    clusterIs(
        Samples.cluster(
            Samples.quorum(2),
            Optional.of(Samples.ALICE),
            List.of(SampleNodes.member(Samples.ALICE, 1), SampleNodes.gone(Samples.BOB)),
            List.of(),
            List.of(),
            List.of()));
  }

  @Test
  void hardwareWatchdogsAreAcceptedAndTheirLimitIsStated() throws SetupFailure {
    checkupsReport();

    init().armWatchdogs();

    assertThat(output())
        .contains("a failover needs the NAS or the witness")
        .doesNotContain("softdog");
  }

  @Test
  void softdogNeedsItsOption() throws SetupFailure {
    checkupsReport(SoftdogFence.finding("alice"));

    assertThatThrownBy(init()::armWatchdogs).hasMessageContaining("only softdog fences it");
    init("--allow-softdog").armWatchdogs();

    assertThat(output()).contains("[softdog-only-fence]");
  }

  @Test
  void refusingSoftdogKeepsAChangeThatSomeoneElseHasMade() {
    StoredConfiguration stored = new StoredConfiguration();
    daemon()
        .on(
            Endpoints.NODE_CHECKUP,
            _ -> {
              stored.store(stored.yaml().replace("[10.0.0.3]", "[10.0.0.9]"));
              return checkup(SoftdogFence.finding("alice"));
            });

    assertThatThrownBy(init()::armWatchdogs).hasMessageContaining("only softdog fences it");

    assertThat(stored.revisions.get(1)).contains("agent: watchdog");
    assertThat(stored.yaml())
        .contains("[10.0.0.9]", "fence: [[bob-bmc]]")
        .doesNotContain("watchdog");
  }

  @Test
  void refusingSoftdogRemovesTheOnlyFenceDevice() {
    StoredConfiguration stored = new StoredConfiguration();
    String before =
        """
        cluster: {name: office}
        nodes:
          alice: {links: [10.0.0.1]}
          bob: {links: [10.0.0.2]}
          carol: {links: [10.0.0.3], kind: witness}
        """;
    stored.store(before);
    checkupsReport(SoftdogFence.finding("alice"));

    assertThatThrownBy(init()::armWatchdogs).hasMessageContaining("only softdog fences it");

    assertThat(stored.revisions.get(2)).contains("agent: watchdog");
    assertThat(stored.yaml()).isEqualToIgnoringWhitespace(before);
  }

  @Test
  void refusingSoftdogRemovesTheLevelAndTheFileOfTheNas() throws Exception {
    StoredConfiguration stored = new StoredConfiguration();
    stored.store(stored.yaml().replaceAll("  carol.*\n", ""));
    NasTieBreaker nas = nas();
    Path other = Files.createFile(nas.mount().ensure(nas.share(), false).resolve("ha-fence-other"));
    checkupsReport(SoftdogFence.finding("alice"));

    assertThatThrownBy(() -> init().useNas(nas)).hasMessageContaining("only softdog fences it");

    assertThat(stored.revisions.get(2)).contains("agent: disk");
    assertThat(stored.yaml()).contains("fence: [[bob-bmc]]").doesNotContain("nas");
    assertThat(OptionalFiles.entries(other.resolveSibling("."), "*")).hasSize(1);
    assertThat(other).exists();
  }

  @Test
  void refusingSoftdogKeepsANasThatAnEarlierRunHasAdded() throws Exception {
    StoredConfiguration stored = new StoredConfiguration();
    stored.store(stored.yaml().replaceAll("  carol.*\n", ""));
    NasTieBreaker nas = nas();
    checkupsReport(SoftdogFence.finding("alice"));
    init("--allow-softdog").useNas(nas);

    assertThatThrownBy(() -> init().useNas(nas)).hasMessageContaining("only softdog fences it");

    assertThat(stored.yaml()).contains("agent: disk");
    assertThat(OptionalFiles.entries(nas.mount().ensure(nas.share(), false), "*")).hasSize(1);
  }

  @Test
  void aReplacementOfTheNasKeepsTheSoftdogsThatWereAccepted() throws Exception {
    StoredConfiguration stored = new StoredConfiguration();
    stored.store(
        stored.yaml().replaceAll("  carol.*\n", "")
            + "backup: {repository: \"nfs:127.0.0.9:/cluster\"}\n");
    NasTieBreaker old = nas();
    NasTieBreaker next = new NasTieBreaker(new NfsShare("127.0.0.8", "/new"), old.mount());
    checkupsReport(SoftdogFence.finding("alice"));
    init("--allow-softdog").useNas(old);

    init().useNas(next);

    assertThat(stored.yaml()).contains("127.0.0.8:/new");
    assertThat(OptionalFiles.entries(old.mount().ensure(next.share(), false), "*")).hasSize(1);
    assertThat(output().replaceAll("\\s+", " "))
        .contains("hactl vm backup setup nfs:127.0.0.8:/new");
  }

  /** A directory takes the place of the share. */
  private NasTieBreaker nas() throws IOException {
    Path root = directory().resolve("host");
    Files.createFile(Files.createDirectories(root.resolve("proc/self")).resolve("mounts"));
    Files.createFile(Files.createDirectories(root.resolve("sbin")).resolve("mount.nfs"));
    return new NasTieBreaker(
        new NfsShare("127.0.0.9", "/cluster"),
        new NfsMount(root, (_, _) -> new CommandOutcome.Exited(0, "", Duration.ZERO)));
  }

  @Test
  void aStepThatWouldRevertAnotherChangeIsRefused() {
    StoredConfiguration stored = new StoredConfiguration();

    assertThatThrownBy(() ->
            init()
                .change(text -> {
                  stored.store(text.replace("[10.0.0.3]", "[10.0.0.9]"));
                  return text.replace("[10.0.0.2]", "[10.0.0.8]");
                }))
        .hasMessageContainingAll(
            "was changed during the setup", "root has applied revision 2", "in line 5");

    assertThat(stored.yaml()).contains("[10.0.0.9]", "[10.0.0.2]");
  }

  /** Makes the daemon keep what is applied. At first, no server has a watchdog level. */
  private final class StoredConfiguration {
    final List<String> revisions = new CopyOnWriteArrayList<>();

    StoredConfiguration() {
      store(
          """
          cluster: {name: office}
          nodes:
            alice: {links: [10.0.0.1]}
            bob: {links: [10.0.0.2], fence: [bob-bmc]}
            carol: {links: [10.0.0.3], kind: witness}
          fence-devices:
            bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: secrets/bob-bmc}
          """);
      daemon()
          .on(
              Endpoints.CONFIG,
              _ -> new Revision(revisions.size(), Samples.NOW, yaml(), "root", ""))
          .on(Endpoints.APPLY, this::apply);
    }

    String yaml() {
      return revisions.getLast();
    }

    void store(String yaml) {
      revisions.add(yaml);
    }

    private ApplyAnswer apply(ApplyRequest request) {
      long current = revisions.size();
      if (!request.dryRun()) {
        store(request.yaml());
      }
      return new ApplyAnswer(
          current,
          List.of(),
          "-old\n+new\n",
          PlanSummary.EMPTY,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          List.of());
    }
  }

  @Test
  void aServerThatDoesNotAnswerIsNotAssumedToHaveAHardwareWatchdog() {
    assertThatThrownBy(init()::armWatchdogs).hasMessageContaining("alice did not answer");
  }

  @Test
  void skippedPartsAreListed() throws SetupFailure {
    assertThat(init().finish(Optional.empty(), "admit: bob")).isEqualTo(ExitCode.OK);

    assertThat(output()).contains("still lacks backups, alerts and a console login");
  }

  @Test
  void aLaterRunDoesNotHideTheProblemsOfTheCluster() throws SetupFailure {
    clusterIs(Samples.beingFenced());

    init().finish(Optional.empty(), "admit: bob");

    assertThat(output()).contains("The cluster has problems");
  }

  @Test
  void aFailedFenceTestIsTheLastWordAndPreventsTheDrill() throws SetupFailure {
    assertThat(init().finish(Optional.of("bob"), "drill: true")).isEqualTo(ExitCode.FAILED);

    assertThat(output())
        .contains("a failover may not work", "hactl fence test bob --power-cycle")
        .doesNotContain("To create a VM", "hactl drill");
  }

  @Test
  void theAdviceAfterAFailedFenceTestNamesTheThirdServer() throws SetupFailure {
    String three = CONFIGURATION.replace("kind: witness", "fence: [watchdog]");
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Samples.NOW, three, "root", ""));

    init().finish(Optional.of("carol"), "admit: carol");

    assertThat(output()).contains("hactl fence test carol --power-cycle");
  }

  @Test
  void commandsKeepTheirLinesAndTheirIndentation() {
    String commands = "cat >file <<'END'\n\n    " + "word ".repeat(60) + "end\nEND\n";

    init().printCommand(commands);

    assertThat(output()).isEqualTo(commands);
  }

  @Test
  void anotherFenceMethodIsRefusedOnARunningPair() throws SetupFailure {
    init("--fencing=watchdog").checkFencingOf("alice");

    assertThatThrownBy(() -> init("--fencing=outlets").checkFencingOf("alice"))
        .hasMessageContaining("cannot change the fence devices");
  }

  @Test
  void aSingleServerRefusesAMethodThatNeedsTwo() {
    String config = directory().resolve("had.yaml").toString();

    Run run = run().hactl("init", "--single", "--fencing", "outlets", "--config", config);

    assertThat(run.err()).contains("--fencing outlets needs two servers");
    assertThat(run.code()).isNotZero();
  }

  @ParameterizedTest
  @CsvSource({
    "admit: bob, UNPROVEN, 1",
    "admit: bob, GUID, 1",
    "fence-test: true, UNPROVEN, 1",
    "fence-test: false, UNPROVEN, 0",
    "admit: bob, REAL_FENCE, 0"
  })
  void anUntestedFenceIsTestedWithoutAQuestion(String answers, FenceIdentity.Proof proof, int jobs)
      throws SetupFailure {
    var check =
        new FenceChecks.Check(
            1,
            new DeviceId("bmc"),
            "ipmi",
            Samples.BOB,
            NodeStatus.CheckState.OK,
            Optional.of(Samples.NOW),
            "",
            Optional.of(new FenceIdentity(proof, Optional.empty(), Optional.empty())));
    List<VolumeRequest> requests = new CopyOnWriteArrayList<>();
    daemon()
        .on(Endpoints.FENCE_CHECKS, _ -> new FenceChecks(Samples.ALICE, List.of(check), List.of()))
        .on(
            Endpoints.START_JOB,
            request -> {
              requests.add(request.request());
              return new JobAnswer(Optional.empty(), "", List.of());
            });

    init().testFencingOf("alice", answers);

    assertThat(requests)
        .isEqualTo(
            Collections.nCopies(
                jobs,
                new VolumeRequest.PatchServers(
                    List.of(Samples.ALICE), PatchDetail.PatchMode.TEST_FENCING)));
  }

  private void checkupsReport(PreflightIssue... issues) {
    daemon().on(Endpoints.NODE_CHECKUP, _ -> checkup(issues));
  }

  private static NodeCheckup checkup(PreflightIssue... issues) {
    var findings = Stream.of(issues).map(PreflightIssue::asFinding).toList();
    return new NodeCheckup(
        Samples.NOW, findings, List.of(), new TreeMap<>(), List.of(), Optional.empty());
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private SetupParts init(String... options) {
    return new SetupParts(contextWritingTo(out), options);
  }

  @Test
  void aScriptRestartsTheServersOfAClusterInUseOnlyOnRequest() throws SetupFailure {
    assertThat(init().testsFencingInUse("witness: carol")).isFalse();
    assertThat(init().testsFencingInUse("fence-test: true")).isTrue();
  }
}
