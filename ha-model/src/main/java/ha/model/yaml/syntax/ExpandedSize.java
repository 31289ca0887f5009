package ha.model.yaml.syntax;

import ha.model.limit.Bounds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the size that a configuration has after aliases and templates are expanded. A short file
 * can expand to more than the heap holds, so this runs before anything is expanded.
 */
public final class ExpandedSize {
  private static final long MAX_CHARACTERS = 2L * Bounds.CONFIGURATION.characters();
  private static final long MAX_VALUES = 1_000_000;

  /** Limits nested values and template chains, because both are read recursively. */
  private static final int MAX_DEPTH = 100;

  private static final String TEMPLATE = "template";

  private final Map<String, Size> templates = new HashMap<>();
  private final Map<String, String> parents = new HashMap<>();

  private record Size(long values, long characters, int depth) {
    static final Size NONE = new Size(0, 0, 0);

    Size plus(Size other) {
      return new Size(
          values + other.values, characters + other.characters, Math.max(depth, other.depth));
    }
  }

  private ExpandedSize(Yaml root) {
    for (Yaml.Entry template : root.entries("templates")) {
      templates.put(template.key(), size(template.value(), false));
      template.value().text(TEMPLATE).ifPresent(parent -> parents.put(template.key(), parent));
    }
  }

  /** True if the file is within the limits. Otherwise reports an error. */
  public static boolean isAcceptable(Yaml root, Findings findings) {
    Optional<String> excess = excess(new ExpandedSize(root).size(root, true));
    excess.ifPresent(what ->
        findings.error(
            FindingCode.CONFIG_TOO_LARGE,
            root.position(),
            "with aliases and templates expanded, the file " + what,
            "",
            "repeat less text, or divide the resources among several clusters"));
    return excess.isEmpty();
  }

  private static Optional<String> excess(Size size) {
    if (size.depth > MAX_DEPTH) {
      return Optional.of("is nested more than " + MAX_DEPTH + " levels deep");
    }
    if (size.values > MAX_VALUES) {
      return Optional.of("has more than " + MAX_VALUES + " values");
    }
    return size.characters > MAX_CHARACTERS
        ? Optional.of("has more than " + MAX_CHARACTERS + " characters")
        : Optional.empty();
  }

  /** The parser has limited the number of values that this visits. */
  private Size size(Yaml root, boolean withTemplates) {
    Size inherited = Size.NONE;
    long values = 0;
    long characters = 0;
    int depth = 0;
    for (List<Yaml> level = List.of(root); !level.isEmpty(); depth++) {
      List<Yaml> next = new ArrayList<>();
      values += level.size();
      for (Yaml value : level) {
        switch (value) {
          case Yaml.Scalar scalar -> characters += scalar.text().length();
          case Yaml.Sequence list -> next.addAll(list.items());
          case Yaml.Mapping mapping -> {
            for (Yaml.Entry entry : mapping.entries()) {
              characters += entry.key().length();
              next.add(entry.value());
              if (withTemplates && entry.key().equals(TEMPLATE)) {
                inherited = inherited.plus(inheritedFrom(entry.value().asText().orElse("")));
              }
            }
          }
        }
      }
      level = next;
    }
    return new Size(values, characters, depth).plus(inherited);
  }

  /** Stops at a cycle, which {@link ha.model.yaml.read.Templates} reports. */
  private Size inheritedFrom(String template) {
    Set<String> chain = new HashSet<>();
    Size size = Size.NONE;
    String name = template;
    while (name != null && chain.size() <= MAX_DEPTH && chain.add(name)) {
      size = size.plus(templates.getOrDefault(name, Size.NONE));
      name = parents.get(name);
    }
    return size.plus(new Size(0, 0, chain.size()));
  }
}
