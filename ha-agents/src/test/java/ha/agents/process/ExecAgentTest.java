package ha.agents.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentContract;
import ha.agents.AgentMetadata;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.TimedOut;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.Scripts;
import ha.agents.contract.HostileValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExecAgentTest extends AgentContract {
  private Path state() {
    return directory.resolve("state");
  }

  private Map<String, String> parameters() {
    Map<String, String> given = new HashMap<>();
    given.put("start", "touch " + state());
    given.put("stop", "rm -f " + state());
    given.put("monitor", "sh -c 'test -e \"$1\" || exit 7' look " + state());
    return given;
  }

  @Override
  protected Calls prepare() {
    return new Calls("exec", "job").with(parameters());
  }

  /** The agent cannot work without its commands. */
  @Override
  protected Map<String, String> withoutConfiguration() {
    return parameters();
  }

  private void given(String name, String value) {
    Map<String, String> given = parameters();
    given.put(name, value);
    calls.with(given);
  }

  @Test
  void startWaitsUntilTheMonitorSucceeds() throws Exception {
    given("start", "sh -c '(sleep 0.5; touch \"$1\") >/dev/null 2>&1 &' sh " + state());
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(state()).exists();
  }

  @Test
  void stopTimesOutIfTheResourceKeepsRunning() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    given("stop", "true");
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ofMillis(300))))
        .isInstanceOf(TimedOut.class);
    calls.with(parameters());
  }

  @Test
  void monitorExitCodesDistinguishStoppedFromFailed() throws Exception {
    given("monitor", "sh -c 'exit 3'");
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    given("monitor", "sh -c 'echo disk on fire; exit 1'");
    assertThat(perform(Operation.MONITOR))
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains("disk on fire"));
    Map<String, String> both = parameters();
    both.put("monitor", "sh -c 'exit 1'");
    both.put("stopped-exit", "1");
    calls.with(both);
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }

  @Test
  void argumentsArePassedUnchanged() throws Exception {
    Path out = directory.resolve("out");
    for (String value : HostileValues.values(directory.resolve("canary"))) {
      given(
          "start",
          "sh -c 'printf %s \"$1\" > \"$2\"; touch \"$3\"' sh "
              + "'"
              + value.replace("'", "'\"'\"'")
              + "' "
              + out
              + " "
              + state());
      assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
      assertThat(Files.readString(out)).isEqualTo(value);
      assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    }
    assertThat(directory.resolve("canary")).doesNotExist();
  }

  @Test
  void deadlineKillsTheWholeGroup() throws Exception {
    String mark = "3600." + ProcessHandle.current().pid();
    given("start", "sh -c 'sleep " + mark + " & sleep " + mark + " & wait'");
    assertThat(agent.perform(calls.of(Operation.START, Duration.ofMillis(500))))
        .isInstanceOf(TimedOut.class);
    await().untilAsserted(() -> assertThat(Scripts.running("sleep " + mark)).isZero());
  }

  @Test
  void wrongParametersAreNamed() throws Exception {
    given("start", "/no/such/program");
    assertThat(perform(Operation.START))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.kind()).isEqualTo(Kind.NOT_INSTALLED));
    given("stopped-exit", "seven");
    assertThat(perform(Operation.VALIDATE).reason()).contains("stopped-exit").contains("seven");
    given("monitor", "sh 'unclosed");
    assertThat(perform(Operation.MONITOR).reason()).contains("monitor");
    given("envrionment", "A=b");
    assertThat(perform(Operation.START).reason()).contains("'envrionment'");
    given("environment", "A='b");
    assertThat(perform(Operation.START).reason()).contains("'environment'").contains("not closed");
    calls.with(parameters());
  }

  @Test
  void reloadRunsItsCommand() throws Exception {
    Path reloaded = directory.resolve("reloaded");
    assertThat(perform(Operation.RELOAD))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.kind()).isEqualTo(Kind.UNIMPLEMENTED));
    given("reload", "touch " + reloaded);
    assertThat(perform(Operation.RELOAD)).isEqualTo(AgentResult.OK);
    assertThat(reloaded).exists();
  }

  /** Not every job has a reload command, and a failed reload would ban the job from its node. */
  @Test
  void noParameterIsReloadable() {
    assertThat(agent.describe())
        .isInstanceOfSatisfying(
            AgentMetadata.class,
            m -> assertThat(m.parameters()).noneMatch(AgentMetadata.Parameter::reloadable));
  }

  /** The file system with its commands is mounted only where the job is to run. */
  @Test
  void missingCommandsMeanNotRunning() throws Exception {
    Path mounted = directory.resolve("mounted");
    for (String parameter : List.of("monitor", "directory")) {
      given(parameter, mounted.toString());
      assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
      assertThat(perform(Operation.START))
          .isInstanceOfSatisfying(
              Failed.class, f -> assertThat(f.kind()).isEqualTo(Kind.NOT_INSTALLED));
      assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    }
    assertThat(state()).doesNotExist();
  }

  @Test
  void runningResourceFailsIfItsCommandsDisappear() throws Exception {
    Files.createFile(state());
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    given("monitor", directory.resolve("mounted").toString());
    assertThat(perform(Operation.MONITOR))
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.kind()).isEqualTo(Kind.GENERIC));
    calls.with(parameters());
  }

  @Test
  void manuallyStoppedResourceMayLoseItsCommands() throws Exception {
    Files.createFile(state());
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    Files.delete(state());
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    given("monitor", directory.resolve("mounted").toString());
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    calls.with(parameters());
  }

  @Test
  void invalidParametersFailTheStopOnlyOfAStartedResource() throws Exception {
    given("stopped-exit", "seven");
    assertThat(perform(Operation.START)).isInstanceOf(Failed.class);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    calls.with(parameters());
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    given("stopped-exit", "seven");
    assertThat(perform(Operation.STOP)).as("it runs").isInstanceOf(Failed.class);
    calls.with(parameters());
  }
}
