package ha.model.yaml;

import ha.model.yaml.syntax.Yaml;
import ha.model.yaml.syntax.YamlEdit;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Removes the names of deleted resources from tags and constraints. A chain such as {@code order:
 * [a, deleted, b]} keeps its other members. A tag or constraint that loses its meaning is removed.
 */
final class ReferenceRemoval {
  private static final String TAGS = "tags";
  private static final String CONSTRAINTS = "constraints";

  /** Constraints that need at least two elements. */
  private static final List<String> CHAINS = List.of("order", "together", "apart");

  /** The keys under which constraints and resource sets name resources. */
  private static final List<String> REFERENCES =
      List.of(
          "order",
          "together",
          "apart",
          "location",
          "order-sets",
          "together-sets",
          "sets",
          "resources",
          "resource");

  private final Set<String> deleted;
  private final Set<String> remaining;
  private YamlEdit edit;

  ReferenceRemoval(YamlEdit edit, Set<String> deleted, Set<String> remaining) {
    this.edit = edit;
    this.deleted = new HashSet<>(deleted);
    this.remaining = new HashSet<>(remaining);
  }

  YamlEdit run() throws UnsafeEdit {
    Yaml root = edit.root();
    Stream.of(TAGS, "templates")
        .flatMap(key -> root.entries(key).stream())
        .forEach(entry -> remaining.add(entry.key()));
    for (Yaml.Entry tag : root.entries(TAGS)) {
      if (!prune(List.of(TAGS, tag.key()), tag.value())) {
        deleted.add(tag.key());
      }
    }
    if (root.get(CONSTRAINTS).orElse(null) instanceof Yaml.Sequence constraints) {
      pruneElements(List.of(CONSTRAINTS), constraints);
    } else if (root.has(CONSTRAINTS)) {
      prune(List.of(CONSTRAINTS), root.get(CONSTRAINTS).orElseThrow());
    }
    return edit;
  }

  /** Removes the value or its obsolete parts. Returns false if it removed the whole value. */
  private boolean prune(List<Object> path, Yaml value) throws UnsafeEdit {
    if (isObsolete(value)) {
      // In apart: [[a, b], deleted], a and b must stay apart, but one element is not valid.
      if (value.get("apart").filter(list -> countRemaining(list) > 1).isPresent()) {
        throw new UnsafeEdit(path);
      }
      edit = edit.remove(path);
      return false;
    }
    if (value instanceof Yaml.Sequence list) {
      pruneElements(path, list);
    }
    for (Yaml.Entry entry : value.entries()) {
      if (REFERENCES.contains(entry.key())) {
        prune(append(path, entry.key()), entry.value());
      }
    }
    return true;
  }

  /** Backward, so that the indexes of the other elements stay valid. */
  private void pruneElements(List<Object> path, Yaml.Sequence list) throws UnsafeEdit {
    for (int i = list.items().size() - 1; i >= 0; i--) {
      prune(append(path, i), list.items().get(i));
    }
  }

  private boolean isObsolete(Yaml value) {
    return switch (value) {
      case Yaml.Scalar reference -> isDeleted(reference.text());
      case Yaml.Sequence list ->
          !list.items().isEmpty() && list.items().stream().allMatch(this::isObsolete);
      case Yaml.Mapping mapping -> mapping.entries().stream().anyMatch(this::isObsolete);
    };
  }

  private boolean isObsolete(Yaml.Entry entry) {
    return CHAINS.contains(entry.key())
        ? entry.value().items().stream().filter(item -> !isObsolete(item)).count() < 2
        : REFERENCES.contains(entry.key()) && isObsolete(entry.value());
  }

  private long countRemaining(Yaml list) {
    return list.items().stream()
        .flatMap(item -> item.items().stream())
        .filter(item -> !isObsolete(item))
        .count();
  }

  /** A reference may end with a role or an action, but a name may contain a dot too. */
  private boolean isDeleted(String reference) {
    int dot = reference.lastIndexOf('.');
    return deleted.contains(reference)
        || (dot > 0
            && !remaining.contains(reference)
            && deleted.contains(reference.substring(0, dot)));
  }

  private static List<Object> append(List<Object> path, Object name) {
    return Stream.concat(path.stream(), Stream.of(name)).toList();
  }
}
