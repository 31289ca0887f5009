package ha.agents;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.contract.ContractKit;
import ha.agents.contract.TestBench;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The tests that every agent must pass. A subclass supplies the agent and its parameters. */
public abstract class AgentContract {
  @TempDir protected Path directory;
  protected ResourceAgent agent;
  protected Calls calls;

  /** The agent under test and calls to it; resources may be put into {@link #directory}. */
  protected abstract Calls prepare() throws Exception;

  /** Where the agent comes from. */
  protected Agents agents() {
    return Calls.agents(directory);
  }

  @BeforeEach
  void find() throws Exception {
    calls = prepare();
    agent = agents().find(calls.of(Operation.START).agent()).orElseThrow();
  }

  @AfterEach
  void stopWhateverRuns() throws Exception {
    if (agent != null) { // Otherwise, the test was skipped because of a missing prerequisite.
      perform(Operation.STOP);
    }
  }

  protected AgentResult perform(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation));
  }

  /** The parameters that remain if the resource's configuration is lost. The default is none. */
  protected Map<String, String> withoutConfiguration() {
    return Map.of();
  }

  /** The checks that a third-party script is known to fail, and that we cannot fix. */
  protected Set<String> faultsOfOthers() {
    return Set.of();
  }

  /** Previews of the cluster's actions rely on this forecast. */
  @Test
  void aStartSetsTheForecastAttributes() throws InterruptedException {
    agent.forecast(calls.of(Operation.START));
    Set<String> forecast = Set.copyOf(calls.attributes.keySet());
    calls.attributes.clear();

    assertThat(perform(Operation.START)).isInstanceOf(AgentResult.Ok.class);

    assertThat(calls.attributes.keySet()).containsAll(forecast);
  }

  @TestFactory
  Stream<DynamicTest> contract() {
    TestBench bench = calls.bench(agent, withoutConfiguration());
    return ContractKit.checks(bench, directory).stream()
        .filter(check -> !faultsOfOthers().contains(check.name()))
        .map(check ->
            DynamicTest.dynamicTest(check.name(), () -> assertThat(check.violation()).isEmpty()));
  }
}
