package ha.model.yaml.check;

import ha.model.definition.SourcePosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** A directed graph with cycle detection and reachability search. */
final class Digraph<T> {
  private final Map<T, List<T>> edges = new LinkedHashMap<>();

  /** An edge with its position in the configuration file. */
  record Edge<T>(T from, T to, SourcePosition position) {}

  void edge(T from, T to) {
    edges.computeIfAbsent(from, key -> new ArrayList<>(2)).add(to);
  }

  /**
   * Adds edges one by one. An edge that closes a cycle is omitted and reported with a shortest path
   * from its target back to its source, both included.
   */
  void add(List<Edge<T>> more, BiConsumer<List<T>, Edge<T>> closing) {
    Digraph<T> all = new Digraph<>();
    edges.forEach((from, targets) -> targets.forEach(to -> all.edge(from, to)));
    more.forEach(edge -> all.edge(edge.from(), edge.to()));
    Set<T> inCycles = all.notBefore();
    if (inCycles.isEmpty()) {
      return; // The common case. The search below is expensive.
    }
    Digraph<T> reversed = new Digraph<>();
    all.edges.forEach((from, targets) -> targets.forEach(to -> reversed.edge(to, from)));
    inCycles.retainAll(reversed.notBefore());
    Digraph<T> searched = new Digraph<>();
    edges.forEach((from, targets) -> {
      if (inCycles.contains(from)) {
        targets.stream().filter(inCycles::contains).forEach(to -> searched.edge(from, to));
      }
    });
    for (Edge<T> edge : more) {
      if (inCycles.contains(edge.from()) && inCycles.contains(edge.to())) {
        searched
            .path(edge.to(), edge.from()::equals)
            .ifPresentOrElse(
                path -> closing.accept(path, edge), () -> searched.edge(edge.from(), edge.to()));
      }
    }
  }

  /** The vertices in or reachable from a cycle, which remain after a topological sort. */
  private Set<T> notBefore() {
    Map<T, Integer> incoming = new HashMap<>();
    edges.values().forEach(targets -> targets.forEach(to -> incoming.merge(to, 1, Integer::sum)));
    Deque<T> beginnings = new ArrayDeque<>();
    edges.keySet().stream().filter(v -> !incoming.containsKey(v)).forEach(beginnings::add);
    while (!beginnings.isEmpty()) {
      for (T to : after(beginnings.remove())) {
        if (incoming.merge(to, -1, Integer::sum) == 0) {
          incoming.remove(to);
          beginnings.add(to);
        }
      }
    }
    return new HashSet<>(incoming.keySet());
  }

  /** A shortest path to a matching vertex, both ends included. {@code from} itself may match. */
  private Optional<List<T>> path(T from, Predicate<T> wanted) {
    Map<T, T> cameFrom = new HashMap<>(Map.of(from, from));
    Deque<T> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty()) {
      T vertex = open.remove();
      if (wanted.test(vertex)) {
        List<T> back = new ArrayList<>(List.of(vertex));
        while (!back.getLast().equals(from)) {
          back.add(cameFrom.get(back.getLast()));
        }
        return Optional.of(back.reversed());
      }
      for (T next : after(vertex)) {
        if (cameFrom.putIfAbsent(next, vertex) == null) {
          open.add(next);
        }
      }
    }
    return Optional.empty();
  }

  /** The nearest reachable vertex that matches, which may be {@code from} itself. */
  Optional<T> nearest(T from, Predicate<T> wanted) {
    return path(from, wanted).map(List::getLast);
  }

  private Collection<T> after(T vertex) {
    return edges.getOrDefault(vertex, List.of());
  }
}
