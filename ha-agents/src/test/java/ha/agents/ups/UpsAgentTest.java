package ha.agents.ups;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.Agents;
import ha.agents.Calls;
import ha.agents.ClusterPicture;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpsAgentTest extends AgentContract implements ClusterView {
  private static final NodeName BOB = new NodeName("bob");

  @AutoClose private final FakeUpsd upsd = new FakeUpsd();
  private Map<String, String> atBob = Map.of();

  UpsAgentTest() throws IOException {}

  @Override
  public Facts facts() {
    return Facts.UNKNOWN;
  }

  @Override
  public Optional<ClusterPicture> picture() {
    return Optional.of(
        new ClusterPicture(
            new TreeMap<>(Map.of(BOB, Standing.MEMBER)),
            Optional.of(BOB),
            true,
            new TreeMap<>(Map.of(BOB, new TreeMap<>(atBob))),
            List.of()));
  }

  @Override
  protected Agents agents() {
    return Agents.discover(Calls.agents(directory).settings().with(this));
  }

  @Override
  protected Calls prepare() {
    return new Calls("ups", "ups:0").with(Map.of("ups", upsd.address(), "stop-after", "0s"));
  }

  private String poll() throws InterruptedException {
    assertThat(perform(Operation.MONITOR)).isInstanceOf(AgentResult.Ok.class);
    return calls.attributes.getOrDefault("ups-action", "");
  }

  @ParameterizedTest
  @CsvSource({
    "OL CHRG, 57.9, mains, 57",
    "OB DISCHRG LB, 004, battery, 4",
    "OB CAL, 101, mains, 100",
    "OL, NaN, mains,",
    "WAIT, 100, unknown,"
  })
  void publishesTheReading(String status, String charge, String power, String published)
      throws Exception {
    upsd.response = FakeUpsd.list(status, charge);
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(calls.attributes).containsEntry("ups-power", power);
    assertThat(calls.attributes.get("ups-charge")).isEqualTo(published);
  }

  @Test
  void aBrokenServerFailsNoOperation() throws Exception {
    String unfinished = "BEGIN LIST VAR rack\nVAR rack ups.status \"OB\"\n";
    for (String response : List.of("ERR DATA-STALE\n", unfinished, unfinished.repeat(10_000))) {
      upsd.response = response;
      Duration timeout = Duration.ofMillis(800);
      assertThat(agent.perform(calls.of(Operation.START, timeout))).isEqualTo(AgentResult.OK);
      assertThat(agent.perform(calls.of(Operation.MONITOR, timeout)))
          .isInstanceOfSatisfying(
              AgentResult.Ok.class, ok -> assertThat(ok.reason()).contains("cannot read the UPS"));
      assertThat(calls.attributes).isEqualTo(Map.of("ups-power", "unknown", "ups-action", "run"));
      assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
      assertThat(calls.attributes).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "battery, run, run",
    "battery, hold, hold",
    "unknown, stop, hold",
    "unknown, hold, run"
  })
  void onlyANodeWithoutMainsFollowsItsPeer(String power, String action, String expected)
      throws Exception {
    atBob = Map.of("ups-power", power, "ups-action", action);
    perform(Operation.START);
    assertThat(poll()).isEqualTo("run");
    upsd.response = "ERR DATA-STALE\n";
    assertThat(poll()).isEqualTo(expected);
  }

  @Test
  void theStateSurvivesADaemonRestartUnlessItIsDamaged() throws Exception {
    upsd.response = FakeUpsd.list("OB", "30");
    perform(Operation.START);
    assertThat(poll()).isEqualTo("stop");

    upsd.response = FakeUpsd.list("OL", "30");
    agent = new UpsAgent(agents().settings());
    calls.attributes.clear();
    assertThat(poll()).isEqualTo("stop");

    Files.writeString(directory.resolve("run/ups/r-ups:0"), "{");
    assertThat(poll()).isEqualTo("hold");
  }

  @ParameterizedTest
  @CsvSource({
    "ups, rack two",
    "ups, rack@",
    "ups, rack@[::1]:65536",
    "restart-charge, 101",
    "prefix, a b"
  })
  void namesAnInvalidParameter(String name, String value) throws Exception {
    Map<String, String> given = new HashMap<>(Map.of("ups", upsd.address()));
    given.put(name, value);
    calls.with(given);
    assertThat(perform(Operation.VALIDATE).reason()).contains("parameter '" + name + "': expected");
  }

  @Test
  void acceptsTheNotationOfUpsc() {
    assertThat(NutClient.of("rack")).isEqualTo(new NutClient("rack", "localhost", 3493));
    assertThat(NutClient.of("rack@[::1]:7")).isEqualTo(new NutClient("rack", "[::1]", 7));
  }
}
