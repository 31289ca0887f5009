package ha.agents;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.AgentRef;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The longest valid name of a clone instance must fit in a file name. */
final class LongNamesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"dummy", "stateful", "process"})
  void longestNameStartsAndStops(String agent) throws Exception {
    Calls calls =
        new Calls(agent, "n".repeat(240) + ":99")
            .with(agent.equals("process") ? Map.of("command", "/bin/sleep 60") : Map.of());
    ResourceAgent found = Calls.agents(directory).find(AgentRef.parse(agent)).orElseThrow();

    for (Operation operation : List.of(Operation.START, Operation.STOP)) {
      assertThat(found.perform(calls.of(operation)))
          .as(operation.wireName())
          .isInstanceOf(AgentResult.Ok.class);
    }
  }
}
