package ha.policy.placement;

import ha.model.Sizes;
import ha.policy.facts.Node;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The number of instances assigned to a node, and its remaining capacities. */
final class NodeCapacity {
  private final Map<String, Long> left;
  private int instances;

  NodeCapacity(Node node) {
    this.left = new TreeMap<>(node.capacity);
  }

  /** Sorts first the node that has more free capacity in more categories. */
  static int compareLeft(NodeCapacity a, NodeCapacity b) {
    int balance = 0;
    TreeSet<String> kinds = new TreeSet<>(a.left.keySet());
    kinds.addAll(b.left.keySet());
    for (String kind : kinds) {
      balance += Integer.signum(Long.compare(b.left(kind), a.left(kind)));
    }
    return balance;
  }

  private long left(String kind) {
    return left.getOrDefault(kind, 0L);
  }

  int instances() {
    return instances;
  }

  boolean fits(Map<String, Long> needed) {
    return needed.entrySet().stream().allMatch(e -> e.getValue() <= left(e.getKey()));
  }

  /** The capacities that do not suffice, such as {@code memory 64 needed, 8 free}. */
  String shortfall(Map<String, Long> needed) {
    return needed.entrySet().stream()
        .filter(e -> e.getValue() > left(e.getKey()))
        .map(e ->
            e.getKey()
                + " "
                + Sizes.text(e.getValue())
                + " needed, "
                + Sizes.text(left(e.getKey()))
                + " free")
        .collect(Collectors.joining(" and "));
  }

  /** Assigns an instance. Ignores capacities that the node does not declare. */
  void take(Map<String, Long> needed) {
    instances++;
    needed.forEach((kind, amount) -> left.computeIfPresent(kind, (k, v) -> v - amount));
  }

  /** Reverses {@link #take}. */
  void give(Map<String, Long> freed) {
    instances--;
    freed.forEach((kind, amount) -> left.computeIfPresent(kind, (k, v) -> v + amount));
  }
}
