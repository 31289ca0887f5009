package ha.pacemaker.cib;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Refuses duplicate names, because one of the elements would be lost silently. */
final class CibDuplicates {
  private static final Set<String> PARTS = Set.of("primitive", "group");

  private final Map<String, XmlElement> named = new HashMap<>();

  CibDuplicates() {}

  /**
   * Checks nodes, resources, constraints and tags. A remote node may have the same name as its
   * connection resource.
   */
  static void refuse(XmlElement configuration) {
    CibDuplicates nodes = new CibDuplicates();
    configuration
        .inside("nodes")
        .forEach(node -> node.attribute("uname").ifPresent(name -> nodes.once(name, node)));
    CibDuplicates others = new CibDuplicates();
    for (String section : List.of("resources", "constraints", "tags")) {
      configuration.inside(section).forEach(others::walk);
    }
  }

  private void walk(XmlElement element) {
    String id = element.value("id");
    if (id != null) {
      once(id, element);
    }
    for (XmlElement child : element.children()) {
      if (PARTS.contains(child.name())) {
        walk(child);
      }
    }
  }

  /** Registers a name, and throws if it is already in use. */
  void once(String name, XmlElement element) {
    XmlElement other = named.putIfAbsent(name, element);
    if (other != null) {
      boolean after = other.position().line() <= element.position().line();
      throw new IllegalArgumentException(
          (after ? element : other).position()
              + ": "
              + name
              + " appears twice, first on line "
              + (after ? other : element).position().line()
              + "; remove one, or give it another name");
    }
  }
}
