package ha.daemon.runtime.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how knowledge about keys spreads between the nodes. */
class KeysAdapterTest {
  @Test
  void gossipReaches32NodesInFiveRoundsWithAFanoutOfFive() {
    TreeSet<NodeName> all =
        new TreeSet<>(IntStream.range(0, 32).mapToObj(i -> new NodeName("n" + i)).toList());
    Set<NodeName> knowing = new TreeSet<>(Set.of(new NodeName("n7")));

    for (int step = 0; step < 5; step++) {
      for (NodeName node : Set.copyOf(knowing)) {
        TreeSet<NodeName> others = new TreeSet<>(all);
        others.remove(node);
        assertThat(KeysAdapter.passingOn(node, others)).hasSize(5);
        knowing.addAll(KeysAdapter.passingOn(node, others));
      }
    }

    assertThat(knowing).isEqualTo(all);
  }
}
