package ha.agents.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentCall;
import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.executor.Executor;
import ha.agents.executor.ExecutorSettings;
import ha.agents.executor.OperationResult;
import ha.agents.executor.PlainOrders;
import ha.model.NodeName;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests against a private instance of systemd that runs in its own namespaces. */
@NeedsRoot
class RealSystemdTest extends AgentContract {
  private static final String RUNTIME = "/run/manager";
  private static final String MANAGER =
      """
      mount -t tmpfs tmpfs /run
      mkdir -p /run/systemd/system -m 755
      mkdir -m 700 /run/manager
      XDG_RUNTIME_DIR=/run/manager /lib/systemd/systemd --user >/dev/null 2>&1
      """;

  private static Optional<Process> manager = Optional.empty();

  @BeforeAll
  static void startManager() throws IOException {
    Needs.root();
    Needs.file("/lib/systemd/systemd", "systemd");
    manager =
        Optional.of(
            new ProcessBuilder(
                    "unshare",
                    "--mount",
                    "--pid",
                    "--fork",
                    "--mount-proc",
                    "--kill-child",
                    "sh",
                    "-c",
                    MANAGER)
                .start());
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() ->
            shell().isPresent() && Files.exists(root().resolve("run/manager/systemd/private")));
    unit("web", "ExecStart=/bin/sleep 1000");
    unit("doomed", "ExecStart=/bin/false\nRestart=always");
    unit("slow", "Type=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sleep 1");
  }

  @AfterAll
  static void endManager() throws InterruptedException {
    if (manager.isPresent()) {
      manager.get().destroyForcibly();
      assertThat(manager.get().waitFor(20, TimeUnit.SECONDS)).isTrue();
    }
  }

  /** The first process of the namespaces. */
  private static Optional<Long> shell() {
    return manager.orElseThrow().children().findFirst().map(ProcessHandle::pid);
  }

  private static Path root() {
    return Path.of("/proc/" + shell().orElseThrow() + "/root");
  }

  private static Path units() {
    return root().resolve("run/manager/systemd/user");
  }

  private static void unit(String name, String service) throws IOException {
    unit(name, "", service);
  }

  private static void unit(String name, String orders, String service) throws IOException {
    Files.createDirectories(units());
    Files.writeString(
        units().resolve(name + ".service"), "[Unit]\n" + orders + "\n[Service]\n" + service + "\n");
  }

  @Override
  protected Calls prepare() {
    return new Calls("systemd:web", "web");
  }

  private static List<String> program() {
    return List.of(
        "/usr/bin/nsenter",
        "--target",
        shell().orElseThrow().toString(),
        "--mount",
        "--pid",
        "--",
        "/usr/bin/systemctl",
        "--user");
  }

  private static Process systemctl(String... words) throws IOException {
    List<String> all = new ArrayList<>(program());
    all.addAll(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(all);
    builder.environment().put("XDG_RUNTIME_DIR", RUNTIME);
    return builder.start();
  }

  @Override
  protected Agents agents() {
    return Agents.of(
        List.of(new SystemdProvider(client(units()))), Calls.agents(directory).settings());
  }

  private static Systemctl client(Path dropIns) {
    return new Systemctl(program(), Map.of("XDG_RUNTIME_DIR", RUNTIME), dropIns);
  }

  private AgentResult perform(String unit, Operation operation) throws InterruptedException {
    Calls others = new Calls("systemd:" + unit, unit);
    return agents().find(others.of(operation).agent()).orElseThrow().perform(others.of(operation));
  }

  @Test
  void startReturnsWhenTheUnitIsUp() throws Exception {
    assertThat(perform("slow", Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(perform("slow", Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform("slow", Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  /** Settings from "systemctl edit" apply, except for automatic restarts. */
  @Test
  void ownSettingsOfTheUnitDoNotBringItBack() throws Exception {
    unit("edited", "ExecStart=/bin/sleep 1000");
    Path edits = Files.createDirectories(units().resolve("edited.service.d"));
    Files.writeString(edits.resolve("override.conf"), "[Service]\nRestart=always\nNice=5\n");

    assertThat(perform("edited", Operation.START)).isEqualTo(AgentResult.OK);

    assertThat(property("edited", "Restart")).isEqualTo("Restart=no");
    assertThat(property("edited", "Nice")).isEqualTo("Nice=5");
    assertThat(perform("edited", Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(edits).isDirectoryContaining("glob:**/override.conf");
    assertThat(edits.toFile().list()).hasSize(1);
  }

  private static String property(String unit, String name) throws IOException {
    return systemctl("show", "--property", name, unit).inputReader().readLine();
  }

  /** For example, the daemon starts after libvirtd, and may also manage it. */
  @Test
  void stopsARequiredUnitDuringDaemonShutdown() throws Exception {
    unit("needed", "ExecStart=/bin/sleep 1000");
    String waits = "while systemctl --user --quiet is-active needed; do sleep 0.1; done";
    unit(
        "had",
        "After=needed.service",
        "ExecStart=/bin/sleep 1000\nExecStop=/bin/sh -c '" + waits + "'\nTimeoutStopSec=60s");
    assertThat(perform("needed", Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(systemctl("start", "had").waitFor()).isZero();
    Process stop = systemctl("stop", "had");
    await().until(() -> systemctl("is-active", "had").inputReader().readLine().startsWith("de"));

    Calls needed = new Calls("systemd:needed", "needed");
    AgentCall call = needed.of(Operation.STOP, Duration.ofSeconds(20));
    AgentResult stopped = agents().find(call.agent()).orElseThrow().perform(call);

    assertThat(stopped).isEqualTo(AgentResult.OK);
    assertThat(stop.waitFor(20, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void systemdDoesNotRestartAFailedUnit() throws Exception {
    assertThat(perform("doomed", Operation.START)).isInstanceOf(Failed.class);
    assertThat(perform("doomed", Operation.MONITOR))
        .isInstanceOfSatisfying(
            NotRunning.class, n -> assertThat(n.reason()).contains("failed (exit-code)"));
    assertThat(perform("doomed", Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  /** This happens with every update of systemd. */
  @Test
  void systemdThatIsReplacedIsAskedAgain() throws Exception {
    List<OperationResult> results = new CopyOnWriteArrayList<>();
    PlainOrders orders = new PlainOrders("systemd:web", Map.of());
    try (Executor executor = new Executor(settings(results::add))) {
      executor.run(orders.of("1", 1, "start", "web", Duration.ZERO));
      executor.run(orders.of("2", 1, "monitor", "web", Duration.ofMillis(1)));
      await().until(() -> results.size() >= 2);
      for (int i = 0; i < 10; i++) {
        assertThat(systemctl("daemon-reexec").waitFor()).isZero();
      }
      executor.run(orders.of("3", 1, "stop", "web", Duration.ZERO));
      assertThat(systemctl("daemon-reexec").waitFor()).isZero();
      await().atMost(Duration.ofSeconds(30)).until(() -> results.size() >= 3);
    }
    assertThat(results)
        .hasSize(3)
        .allSatisfy(r ->
            assertThat(r)
                .isInstanceOfSatisfying(
                    OperationResult.Finished.class,
                    f -> assertThat(f.result()).isEqualTo(AgentResult.OK)));
  }

  private ExecutorSettings settings(Consumer<OperationResult> told) {
    return new ExecutorSettings(
        agents(),
        new NodeName("alice"),
        AttributeSink.NONE,
        directory,
        4,
        order -> true,
        PlannedAction.Operation::parameters,
        told);
  }

  /** Leftover processes delay the end of the unit until its own timeouts expire. */
  @Test
  void unitWhoseMainProcessDiedHasFailedAtOnce() throws Exception {
    unit(
        "orphans",
        "ExecStart=/bin/sh -c '(trap \"\" TERM; while :; do sleep 1; done) & exec sleep 1000'\n"
            + "TimeoutStopSec=600s");
    assertThat(perform("orphans", Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(systemctl("kill", "--kill-who=main", "--signal=KILL", "orphans").waitFor()).isZero();

    await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() ->
            assertThat(perform("orphans", Operation.MONITOR))
                .isInstanceOfSatisfying(
                    Failed.class,
                    f ->
                        assertThat(f.reason())
                            .contains("stopped unexpectedly")
                            .contains("signal")));

    assertThat(perform("orphans", Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
  }

  /** An external restart, for example by a package update, is not a failure. */
  @Test
  void unitThatSomebodyRestartsIsWaitedFor() throws Exception {
    unit("leisurely", "ExecStart=/bin/sleep 1000\nExecStop=/bin/sleep 1");
    assertThat(perform("leisurely", Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(systemctl("restart", "--no-block", "leisurely").waitFor()).isZero();
    assertThat(perform("leisurely", Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform("leisurely", Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void onlyTheClusterStartsAGuardedUnit() throws Exception {
    unit("guarded", "ExecStart=/bin/sleep 1000");
    assertThat(systemctl("start", "guarded").waitFor()).isZero();
    List<AgentRef> managed = List.of(AgentRef.parse("systemd:guarded"));
    // The condition needs a path that is the same inside the namespaces.
    Systemctl client = client(Files.createDirectories(directory.resolve("runtime")));
    UnitGuards guards = new UnitGuards(units(), client, Calls.agents(directory).settings());
    SystemdAgent agent = new SystemdAgent(managed.getFirst(), client);
    Calls calls = new Calls("systemd:guarded", "guarded");

    guards.update(managed, managed);
    assertThat(stateAfter("restart")).as("found running").isEqualTo("ActiveState=active");
    assertThat(agent.perform(calls.of(Operation.STOP))).isEqualTo(AgentResult.OK);
    assertThat(stateAfter("start")).isEqualTo("ActiveState=inactive");
    assertThat(agent.perform(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    assertThat(stateAfter("restart")).isEqualTo("ActiveState=active");
    assertThat(agent.perform(calls.of(Operation.STOP))).isEqualTo(AgentResult.OK);

    guards.update(List.of(), List.of());
    assertThat(stateAfter("start")).isEqualTo("ActiveState=active");
  }

  private static String stateAfter(String verb) throws Exception {
    assertThat(systemctl(verb, "guarded").waitFor()).isZero();
    return property("guarded", "ActiveState");
  }

  @Test
  void unknownUnitIsNamed() throws Exception {
    assertThat(perform("nonesuch", Operation.START).reason()).contains("nonesuch.service");
    assertThat(perform("nonesuch", Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }
}
