package ha.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningClusterTest {
  private static String letsIn(String... nodes) {
    return RunningCluster.letsIn(Arrays.stream(nodes).map(NodeName::new).toList(), List.of());
  }

  @Test
  void offersToReplaceAnOfflineNode() {
    NodeName bob = new NodeName("bob");
    assertThat(RunningCluster.letsIn(List.of(new NodeName("alice"), bob), List.of(bob)))
        .endsWith("a third server, or a replacement for bob");
  }

  @Test
  void describesWhichServerTheJoinCodeAdds() {
    assertThat(letsIn("alice", "bob"))
        .isEqualTo("alice and bob already form a cluster; this command adds a third server");
    assertThat(letsIn("alice", "bob", "carol", "dave"))
        .isEqualTo(
            "alice, bob, carol and dave already form a cluster; this command adds another server");
  }
}
