package ha.policy.placement;

import ha.policy.facts.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reproduces Pacemaker's default node order, which is the iteration order of a hash table keyed by
 * node ID (measured with Pacemaker 2.1.5).
 */
final class PacemakerNodeSorting {
  /** The hash moduli for tables with 2³, 2⁴, … slots. */
  private static final int[] MODULI = {7, 13, 31, 61, 127, 251, 509, 1021, 2039, 4093};

  private PacemakerNodeSorting() {}

  static List<Node> of(List<Node> nodes) {
    int size = 0;
    while (8 << size <= nodes.size()) {
      size++;
    }
    if (size >= MODULI.length) {
      return nodes; // more than any cluster has
    }
    @Nullable Node[] table = new Node[8 << size];
    for (Node node : nodes) {
      int place = (int) (Integer.toUnsignedLong(number(id(node)) * 11) % MODULI[size]);
      for (int step = 1; table[place] != null; step++) {
        place = (place + step) % table.length;
      }
      table[place] = node;
    }
    return new ArrayList<>(Arrays.stream(table).filter(Objects::nonNull).toList());
  }

  private static String id(Node node) {
    return node.attributes.getOrDefault("#id", node.name.value());
  }

  private static int number(String id) {
    int number = 0;
    for (int i = 0; i < id.length(); i++) {
      number = number * 31 + id.charAt(i);
    }
    return number;
  }
}
