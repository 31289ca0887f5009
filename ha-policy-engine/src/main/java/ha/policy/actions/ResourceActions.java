package ha.policy.actions;

import ha.policy.facts.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The actions of one resource, indexed because lookups are very frequent. */
final class ResourceActions {
  /** In creation order. */
  final List<Action> all = new ArrayList<>(2);

  /** The non-recurring actions, by operation name. */
  private final Map<String, List<Action>> once = new HashMap<>();

  /** The nodes that have an action. This answers most lookups without a search. */
  private final BitSet actedOn = new BitSet();

  void add(Action action) {
    all.add(action);
    if (action.node != null) {
      actedOn.set(action.node.index);
    }
    if (action.interval.isZero()) {
      once.computeIfAbsent(action.operation, operation -> new ArrayList<>(2)).add(action);
    }
  }

  List<Action> once(String operation) {
    return once.getOrDefault(operation, List.of());
  }

  @Nullable Action action(String operation, @Nullable Node node) {
    if (node != null && !actedOn.get(node.index)) {
      return null;
    }
    List<Action> found = once(operation);
    for (int i = 0; i < found.size(); i++) {
      Action action = found.get(i);
      if (node == null || action.node == node) {
        return action;
      }
    }
    return null;
  }

  /** The operation with exactly this interval and node. Null matches only an unset node. */
  @Nullable Action operation(String operation, Duration interval, @Nullable Node node) {
    if (node != null && !actedOn.get(node.index)) {
      return null;
    }
    List<Action> candidates = interval.isZero() ? once(operation) : all;
    for (int i = 0; i < candidates.size(); i++) {
      Action action = candidates.get(i);
      if (action.node == node
          && action.kind == Action.Kind.OPERATION
          && action.operation.equals(operation)
          && action.interval.equals(interval)) {
        return action;
      }
    }
    return null;
  }
}
