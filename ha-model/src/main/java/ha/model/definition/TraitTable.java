package ha.model.definition;

import ha.model.key.Keys;
import ha.model.key.Spelling;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The contents of a {@code .traits} file: the traits of each agent. Thread-safe. */
final class TraitTable<T extends Enum<T>> {
  private final Map<String, Map<T, String>> byName = new LinkedHashMap<>();
  private final Map<Wildcard, Map<T, String>> byWildcard = new LinkedHashMap<>();

  private record Wildcard(String prefix, String suffix) {
    boolean matches(String agent) {
      return agent.startsWith(prefix) && agent.endsWith(suffix);
    }
  }

  /** Reads lines of the form {@code AGENT AGENT | TRAIT TRAIT=ARGUMENT}. */
  TraitTable(String file, Class<T> type) {
    for (String line : Keys.text(TraitTable.class, file).lines().toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int bar = line.indexOf('|');
      Map<T, String> traits = new EnumMap<>(type);
      for (String trait : words(line.substring(bar + 1))) {
        String[] parts = trait.split("=", 2);
        traits.put(Spelling.constant(type, parts[0]), parts.length == 2 ? parts[1] : "");
      }
      for (String agent : words(line.substring(0, bar))) {
        String[] parts = agent.split("\\*", 2);
        if (parts.length == 2) {
          byWildcard.put(new Wildcard(parts[0], parts[1]), traits);
        } else {
          byName.put(agent, traits);
        }
      }
    }
  }

  private static List<String> words(String text) {
    return text.isBlank() ? List.of() : List.of(text.strip().split(" ", -1));
  }

  /** The agents that are listed by their exact name. */
  List<String> names() {
    return List.copyOf(byName.keySet());
  }

  /** The trait's argument, which may be an empty string; absent if the agent lacks the trait. */
  Optional<String> argument(String agent, T trait) {
    Map<T, String> exact = byName.get(agent);
    if (exact != null) {
      return Optional.ofNullable(exact.get(trait));
    }
    for (Map.Entry<Wildcard, Map<T, String>> row : byWildcard.entrySet()) {
      if (row.getKey().matches(agent)) {
        return Optional.ofNullable(row.getValue().get(trait));
      }
    }
    return Optional.empty();
  }
}
