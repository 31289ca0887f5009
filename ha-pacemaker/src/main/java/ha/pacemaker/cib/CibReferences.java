package ha.pacemaker.cib;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Indexes the elements of a configuration by ID, to resolve references. */
final class CibReferences {
  /** Elements whose ID is a reference or need not be unique. */
  private static final Set<String> NAMING = Set.of("node", "resource_ref", "obj_ref");

  private final Map<String, XmlElement> byId = new HashMap<>();

  void add(XmlElement element) {
    String id = element.value("id");
    if (id != null && !NAMING.contains(element.name())) {
      byId.putIfAbsent(id, element);
    }
  }

  /** The element of this kind that has the id. */
  Optional<XmlElement> find(String kind, String id) {
    return Optional.ofNullable(byId.get(id)).filter(element -> element.name().equals(kind));
  }

  /** The target of the element's {@code id-ref}, or the element itself if there is none. */
  XmlElement resolve(XmlElement written) {
    String id = written.value("id-ref");
    return id == null ? written : find(written.name(), id).orElse(written);
  }
}
