package ha.policy.placement;

import ha.model.Sizes;
import ha.policy.facts.Node;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a node has been given so far, and what it has left of each capacity. */
final class NodeCapacity {
  private final Map<String, Long> left;
  private int instances;

  NodeCapacity(Node node) {
    this.left = new TreeMap<>(node.capacity);
  }

  /** The one with more left of more kinds comes first. */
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

  /** Whether there is room for all of this. */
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

  /** One instance more, which takes of the kinds that the node has at all. */
  void take(Map<String, Long> needed) {
    instances++;
    needed.forEach((kind, amount) -> left.computeIfPresent(kind, (k, v) -> v - amount));
  }

  /** One instance less. */
  void give(Map<String, Long> freed) {
    instances--;
    freed.forEach((kind, amount) -> left.computeIfPresent(kind, (k, v) -> v + amount));
  }
}
