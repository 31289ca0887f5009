package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The source positions of the CIB elements that have an ID. */
public final class CibPositions {
  private final Map<String, SourcePosition> byId = new HashMap<>();
  private final Map<String, Map<String, SourcePosition>> pairs = new HashMap<>();

  CibPositions(XmlElement root) {
    add(root);
  }

  private void add(XmlElement element) {
    element.attribute("id").ifPresent(id -> byId.putIfAbsent(id, element.position()));
    for (XmlElement child : element.children()) {
      if (child.name().equals("nvpair")) {
        pairs
            .computeIfAbsent(element.id(), set -> new LinkedHashMap<>())
            .putIfAbsent(child.attribute("name", ""), child.position());
      }
      add(child);
    }
  }

  /** The position of the element with this ID. */
  public Optional<SourcePosition> of(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** The position of a name-value pair. {@code name} is our name or Pacemaker's. */
  public Optional<SourcePosition> pair(String set, String name) {
    return find(set, name).map(Map.Entry::getValue).or(() -> of(set));
  }

  /** The CIB's spelling of the option that we call {@code name}. */
  public String written(String set, String name) {
    return find(set, name).map(Map.Entry::getKey).orElse(name);
  }

  /** Among equivalent names, a legacy name has the lowest precedence. */
  private Optional<Map.Entry<String, SourcePosition>> find(String set, String name) {
    return pairs.getOrDefault(set, Map.of()).entrySet().stream()
        .filter(pair -> pair.getKey().equals(name) || means(pair.getKey(), name))
        .min(
            Comparator.comparing((Map.Entry<String, SourcePosition> p) -> !p.getKey().equals(name))
                .thenComparing(pair -> CibOptionNames.present(pair.getKey()).isPresent()));
  }

  private static boolean means(String written, String name) {
    return CibOptionNames.cluster(written).equals(name)
        || CibOptionNames.resource(written).equals(name);
  }
}
