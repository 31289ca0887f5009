package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.List;
import java.util.regex.Pattern;

/** Reads constraints as crm shell writes them. */
final class CrmConstraints {
  private static final Pattern PATTERN = Pattern.compile("/(.+)/");
  private static final Pattern ATTRIBUTE = Pattern.compile("\\$?([a-z-]+)=(.*)");
  private static final Pattern KIND = Pattern.compile("(Mandatory|Optional|Serialize):");

  private CrmConstraints() {}

  /**
   * Reads the rest of {@code location}, {@code colocation}, {@code order} or {@code rsc_ticket}.
   */
  static XmlElement read(String command, SourcePosition at, CrmWords words) {
    String kind =
        switch (command) {
          case "location", "order" -> "rsc_" + command;
          case "rsc_ticket" -> command;
          default -> "rsc_colocation";
        };
    XmlElement e = new XmlElement(kind, at).set("id", words.take("a name"));
    switch (kind) {
      case "rsc_location" -> location(e, words);
      case "rsc_order" -> {
        words.match(KIND).ifPresentOrElse(m -> e.set("kind", m.group(1)), () -> words.score(e));
        between(e, words, List.of("first", "then"), "action");
      }
      case "rsc_ticket" -> {
        e.set("ticket", words.take("a ticket").replaceFirst(":$", ""));
        between(e, words, List.of("rsc"), "role");
      }
      default -> {
        words.score(e);
        between(e, words, List.of("rsc", "with-rsc"), "role");
      }
    }
    return e;
  }

  private static void setOnce(XmlElement constraint, String name, String value) {
    if (constraint.attribute(name).isPresent()) {
      throw CrmWords.twice(constraint.position(), name);
    }
    constraint.set(name, value);
  }

  private static void location(XmlElement location, CrmWords words) {
    var pattern = words.match(PATTERN);
    if (pattern.isPresent()) {
      location.set("rsc-pattern", pattern.get().group(1));
    } else if (words.accept("{")) {
      new CrmResourceSets(location, "role").read(words);
    } else {
      location.set("rsc", words.take("a resource"));
    }
    words.pairs(ATTRIBUTE, (name, value) -> setOnce(location, name, value));
    words.score(location);
    if (location.attribute("score").isPresent()) {
      location.set("node", words.take("a node"));
      words.pairs(ATTRIBUTE, (name, value) -> setOnce(location, name, value));
    }
    CrmSets.rules(words, location);
  }

  /**
   * Reads the resources of a constraint: one for each of {@code names}, or else resource sets.
   *
   * @param qualifier the attribute for the suffix after a resource's colon
   */
  private static void between(
      XmlElement constraint, CrmWords words, List<String> names, String qualifier) {
    for (var last = words.last(ATTRIBUTE); last.isPresent(); last = words.last(ATTRIBUTE)) {
      setOnce(constraint, last.get().group(1), last.get().group(2));
    }
    if (words.left() != names.size() || words.next().matches("[(\\[].*")) {
      new CrmResourceSets(constraint, qualifier).read(words);
      return;
    }
    for (String name : names) {
      String[] resource = words.take("a resource").split(":", 2);
      constraint.set(name, resource[0]);
      if (resource.length == 2) {
        boolean number = resource[1].matches("\\d+");
        constraint.set(name + "-" + (number ? "instance" : qualifier), resource[1]);
      }
    }
  }
}
