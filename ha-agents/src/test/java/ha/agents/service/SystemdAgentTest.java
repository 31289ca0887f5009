package ha.agents.service;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Agents;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.model.definition.AgentRef;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the agent with a fake systemctl. */
class SystemdAgentTest extends AgentContract {
  private SystemdDouble systemd() {
    return new SystemdDouble(directory.resolve("double"));
  }

  @Override
  protected Calls prepare() {
    return new Calls("systemd:web", "web");
  }

  @Override
  protected Agents agents() {
    return Agents.of(
        List.of(new SystemdProvider(systemd().systemctl())), Calls.agents(directory).settings());
  }

  private Path dropIn() {
    return directory.resolve("double/units/web.service.d/zzz-had.conf");
  }

  @Test
  void servicesAreListedWithoutTemplates() {
    assertThat(agents().names()).hasToString("[systemd:web]");
  }

  @Test
  void waitsForTheRealState() throws Exception {
    systemd().say("slow", "yes");
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void dropInDisablesSystemdRestartsWhileTheUnitIsManaged() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(dropIn()).content().contains("Restart=no").contains("Before=had.service");
    assertThat(systemd().calls()).contains("daemon-reload");
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(dropIn().getParent()).doesNotExist();
  }

  /** The daemon waits for the unit, while systemd would stop the unit only after the daemon. */
  @Test
  void stopsWhileTheDaemonItselfIsBeingStopped() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    systemd().say("daemon-ends", "deactivating");
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void stopsAtShutdownIfTheDaemonIsOrderedAfterTheUnitIndirectly() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    systemd().say("daemon-after", "remote-fs.target");
    systemd().say("daemon-ends", "deactivating");
    systemd().say("job", "17");
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @ParameterizedTest
  @CsvSource({"not-found, NOT_INSTALLED", "masked, INVALID_PARAMETER", "error, INVALID_PARAMETER"})
  void unitThatCannotStartIsNotTried(String load, Kind kind) throws Exception {
    systemd().say("load", load);
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    assertThat(perform(Operation.START))
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.kind()).isEqualTo(kind));
    assertThat(systemd().calls()).noneMatch(c -> c.contains(" start "));
  }

  @Test
  void aGuardStaysUntilItsUnitLeavesTheConfiguration() throws Exception {
    Path permanent = Files.createDirectories(directory.resolve("permanent"));
    Files.createDirectories(systemd().systemctl().dropIns());
    UnitGuards guards =
        new UnitGuards(permanent, systemd().systemctl(), Calls.agents(directory).settings());
    List<AgentRef> agents = List.of(AgentRef.parse("systemd:web"), AgentRef.parse("dummy"));

    guards.update(agents, agents);
    guards.update(List.of(), agents);
    assertThat(permanent.toFile().list()).containsExactly("web.service.d");
    assertThat(permanent.resolve("web.service.d/zzz-had-guard.conf"))
        .content()
        .contains("ConditionPathExists=" + dropIn());
    assertThat(dropIn()).doesNotExist();
    assertThat(systemd().calls()).containsOnlyOnce("daemon-reload");

    guards.update(List.of(), List.of());
    assertThat(permanent).isEmptyDirectory();
  }

  /** After each upgrade, a temporary daemon without units creates the startup cache. */
  @Test
  void anotherDaemonOnTheHostLeavesTheGuards() throws Exception {
    Path permanent = Files.createDirectories(directory.resolve("permanent"));
    Files.createDirectories(systemd().systemctl().dropIns());
    List<AgentRef> agents = List.of(AgentRef.parse("systemd:web"));
    new UnitGuards(permanent, systemd().systemctl(), Calls.agents(directory).settings())
        .update(agents, agents);

    Path other = Files.createDirectories(directory.resolve("other"));
    new UnitGuards(permanent, systemd().systemctl(), Calls.agents(other).settings())
        .update(List.of(), List.of());
    assertThat(permanent.resolve("web.service.d/zzz-had-guard.conf")).exists();
    assertThat(systemd().calls()).containsOnlyOnce("daemon-reload");

    new UnitGuards(permanent, systemd().systemctl(), Calls.agents(directory).settings())
        .update(List.of(), List.of());
    assertThat(permanent).isEmptyDirectory();
  }

  @Test
  void runningUnitWithoutItsFileIsActiveAndCanBeStopped() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    systemd().say("load", "not-found");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void unitThatDoesNotStopIsKilled() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    systemd().say("stubborn", "yes");
    assertThat(perform(Operation.STOP)).isInstanceOf(Failed.class);
    assertThat(perform(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    assertThat(systemd().calls()).anyMatch(c -> c.contains("kill --signal=SIGKILL"));
  }

  /** For example, a database in recovery, or a failed unit that systemd restarts. */
  @Test
  void unitThatIsAboutToStartIsStoppedImmediately() throws Exception {
    systemd().say("active", "activating");
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ofSeconds(20))))
        .isEqualTo(AgentResult.OK);
    assertThat(systemd().calls().subList(0, 3)).element(2).asString().contains(" stop ");
  }

  @Test
  void failureIncludesTheResultOfTheUnit() throws Exception {
    systemd().say("fails", "yes");
    assertThat(perform(Operation.START)).isInstanceOf(Failed.class);
    assertThat(perform(Operation.MONITOR))
        .isEqualTo(new NotRunning("web.service is failed (exit-code)"));
  }

  /** The message "see systemctl status" does not give the cause. */
  @Test
  void theCauseIsInTheUnitsOwnLastLines() throws Exception {
    systemd().say("fails", "yes");
    systemd().say("invocation", "17c0ffee");
    systemd()
        .say("journal", "reading web.conf\nweb.conf:3: no such user\nweb.conf:3: no such user");
    assertThat(perform(Operation.START))
        .isEqualTo(
            AgentResult.failed(
                "web.service is failed (exit-code); last output: reading web.conf | web.conf:3: no"
                    + " such user"));
  }

  @Test
  void stateIsUnknownIfSystemdDoesNotAnswer() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    systemd().say("away", "yes");
    assertThat(perform(Operation.MONITOR)).isInstanceOf(Unknown.class);
    systemd().say("away", "yes");
    assertThat(perform(Operation.RELOAD)).isInstanceOf(Unknown.class);
  }

  @Test
  void unitThatNeverSettlesIsNeitherActiveNorStopped() throws Exception {
    systemd().say("active", "deactivating");
    systemd().say("job", "17");
    assertThat(agent.perform(calls.of(Operation.MONITOR, Duration.ofMillis(200))))
        .isInstanceOf(TimedOut.class);
    systemd().say("active", "levitating");
    assertThat(perform(Operation.MONITOR)).isInstanceOf(Unknown.class);
    // Between the stop and the start of a restart.
    systemd().say("active", "inactive");
    assertThat(agent.perform(calls.of(Operation.MONITOR, Duration.ofMillis(200))))
        .isInstanceOf(TimedOut.class);
    systemd().say("job", "");
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }
}
