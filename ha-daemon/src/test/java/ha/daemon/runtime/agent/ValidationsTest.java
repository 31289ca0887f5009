package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.agents.executor.Executor;
import ha.agents.executor.ExecutorSettings;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.PlannedAction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the missing prerequisites that this host's agents report. */
class ValidationsTest {
  private static final NodeName ALICE = new NodeName("alice");

  @TempDir private Path directory;

  private static Need need(String resource, String agent, Map<String, String> parameters) {
    return new Need(
        new ResourceId(resource),
        AgentRef.parse(agent),
        new TreeMap<>(parameters),
        new TreeMap<>());
  }

  private List<String> lacks(Need... needs) {
    AgentSettings settings = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    try (Executor executor =
        new Executor(
            new ExecutorSettings(
                Agents.discover(settings),
                ALICE,
                AttributeSink.NONE,
                directory,
                ExecutorSettings.USUAL_LIMIT,
                order -> true,
                PlannedAction.Operation::parameters,
                result -> {}))) {
      return new Validations(executor, ALICE)
              .lacks(
                  new NodeNeeds(List.of(needs)),
                  new VmChecks(new SpareHost(), Path.of("/run"), _ -> Optional.empty(), _ -> {})
                      .round())
              .stream()
              .map(l -> l.resource() + (l.prevents() ? ": " : "? ") + l.text())
              .toList();
    }
  }

  @Test
  void reportsMissingLocalPrerequisites() {
    assertThat(
            lacks(
                need("fine", "dummy", Map.of()),
                need("user", "process", Map.of("command", "sleep 9", "user", "no-such-user")),
                need("program", "process", Map.of("command", "/nowhere/program")),
                need("secret", "dummy", Map.of("password-file", "nowhere")),
                need("script", "ocf:nobody:Nothing", Map.of()),
                need("plugin", "no-such-agent", Map.of())))
        .satisfiesExactly(
            l ->
                assertThat(l)
                    .isEqualTo("user: parameter 'user': this node has no user 'no-such-user'"),
            l -> assertThat(l).startsWith("program: program '/nowhere/program' does not exist"),
            l -> assertThat(l).startsWith("secret: ").endsWith("nowhere does not exist"),
            l ->
                assertThat(l)
                    .startsWith("script: agent 'ocf:nobody:Nothing' is not installed on this node"),
            l -> assertThat(l).isEqualTo("plugin: this node has no agent 'no-such-agent'"));
  }
}
