package ha.agents.ocf;

import ha.agents.AttributeSink;
import ha.agents.ClusterPicture;
import ha.agents.ClusterPicture.Copy;
import ha.agents.ClusterView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake cluster state that applies each accepted request immediately. */
final class ClusterDouble implements ClusterView {
  static final NodeName ALICE = new NodeName("alice");
  static final NodeName BOB = new NodeName("bob");

  final Map<NodeName, SortedMap<String, String>> attributes = new TreeMap<>();
  final TreeMap<NodeName, Standing> nodes =
      new TreeMap<>(Map.of(ALICE, Standing.MEMBER, BOB, Standing.MEMBER));
  final List<Copy> copies = new CopyOnWriteArrayList<>();
  final List<String> orders = new CopyOnWriteArrayList<>();
  boolean led = true;
  boolean takes = true;

  /** The attribute sink for the agents on a node. */
  AttributeSink of(NodeName self) {
    return new AttributeSink() {
      @Override
      public void set(String name, Optional<String> value) {
        put(self, name, value);
      }

      @Override
      public void promotionScore(ResourceId resource, Optional<Score> score) {
        set("promotion-" + resource.base(), score.map(Score::toString));
      }

      @Override
      public void order(NodeName node, String name, Optional<String> value, boolean lasting) {
        ClusterDouble.this.order(node, name, value, lasting);
      }
    };
  }

  /** Makes this the only resource that runs on the node. */
  void runs(String resource, NodeName node, boolean promoted) {
    copies.removeIf(copy -> copy.node().equals(node));
    copies.add(new Copy(new ResourceId(resource), "ocf:heartbeat:pgsql", node, promoted, false));
  }

  @Override
  public Facts facts() {
    return Facts.UNKNOWN;
  }

  @Override
  public synchronized Optional<ClusterPicture> picture() {
    return led
        ? Optional.of(
            new ClusterPicture(
                nodes, Optional.of(ALICE), true, new TreeMap<>(attributes), List.copyOf(copies)))
        : Optional.empty();
  }

  synchronized void order(NodeName node, String name, Optional<String> value, boolean lasting) {
    orders.add(node + " " + name + " " + value.orElse("-") + (lasting ? " lasting" : ""));
    if (takes) {
      put(node, name, value);
    }
  }

  synchronized Optional<String> attribute(NodeName node, String name) {
    return Optional.ofNullable(attributes.getOrDefault(node, new TreeMap<>()).get(name));
  }

  private synchronized void put(NodeName node, String name, Optional<String> value) {
    TreeMap<String, String> all = new TreeMap<>(attributes.getOrDefault(node, new TreeMap<>()));
    value.ifPresentOrElse(v -> all.put(name, v), () -> all.remove(name));
    attributes.put(node, all);
  }
}
