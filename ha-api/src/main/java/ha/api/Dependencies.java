package ha.api;

import ha.model.ResourceId;
import ha.model.definition.SourcePosition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The constraints between resources as pairs, with tags and sets expanded.
 *
 * @param more true if the list was truncated
 */
public record Dependencies(List<Dependency> dependencies, boolean more) {
  public Dependencies {
    dependencies = List.copyOf(dependencies);
  }

  /**
   * The given resources and all that they require, directly or indirectly.
   *
   * @param top maps a resource to its outermost group or clone; the result has only such names
   */
  public Set<ResourceId> withRequired(Set<ResourceId> resources, UnaryOperator<ResourceId> top) {
    return closure(resources, top, Dependency::resource, Dependency::on);
  }

  /** As {@link #withRequired}, in the opposite direction. */
  public Set<ResourceId> withDependents(Set<ResourceId> resources, UnaryOperator<ResourceId> top) {
    return closure(resources, top, Dependency::on, Dependency::resource);
  }

  private Set<ResourceId> closure(
      Set<ResourceId> resources,
      UnaryOperator<ResourceId> top,
      Function<Dependency, ResourceId> from,
      Function<Dependency, ResourceId> to) {
    Map<ResourceId, List<Dependency>> edges =
        dependencies.stream()
            .filter(dependency -> dependency.mandatory() && dependency.kind() != Kind.APART)
            .collect(Collectors.groupingBy(from.andThen(top)));
    Set<ResourceId> found = new TreeSet<>();
    Deque<ResourceId> open = new ArrayDeque<>(resources);
    while (!open.isEmpty()) {
      ResourceId next = top.apply(open.remove());
      if (found.add(next)) {
        edges.getOrDefault(next, List.of()).forEach(edge -> open.add(to.apply(edge)));
      }
    }
    return found;
  }

  /**
   * A constraint between two resources.
   *
   * @param mandatory false for a preference
   * @param text describes the constraint in one sentence
   * @param position the constraint's position in the configuration
   */
  public record Dependency(
      ResourceId resource,
      Kind kind,
      ResourceId on,
      boolean mandatory,
      String text,
      SourcePosition position) {}

  public enum Kind {
    AFTER,
    TOGETHER,
    APART
  }
}
