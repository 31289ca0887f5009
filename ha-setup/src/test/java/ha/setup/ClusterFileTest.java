package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class ClusterFileTest {
  @Test
  void aStepThatWouldRevertAnEditIsRefused() throws SetupFailure {
    Doubles.FakeMachine machine = new Doubles.FakeMachine("alice", 1);
    ClusterFile file = new ClusterFile(machine);
    file.change("first", _ -> "cluster: {name: office}\n");

    assertThatThrownBy(() ->
            file.change(
                "second",
                text -> {
                  machine.files.put(FirstServer.DEFINITIONS, text + "# by hand\n");
                  return text + "nodes: {}\n";
                }))
        .hasMessageContainingAll("has edited cluster.yaml", "in line 2");

    assertThat(file.read()).isEqualTo("cluster: {name: office}\n# by hand\n");
  }
}
