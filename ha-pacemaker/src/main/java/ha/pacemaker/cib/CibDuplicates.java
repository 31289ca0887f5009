package ha.pacemaker.cib;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Refuses names that stand twice in a configuration: one of the two would be lost in silence. */
final class CibDuplicates {
  private static final Set<String> PARTS = Set.of("primitive", "group");

  private final Map<String, XmlElement> named = new HashMap<>();

  CibDuplicates() {}

  /**
   * Looks at nodes, resources, constraints and tags. A remote node may have the name of the
   * resource that is its connection.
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

  /** Notes that this has the name, which nothing else may have. */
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
