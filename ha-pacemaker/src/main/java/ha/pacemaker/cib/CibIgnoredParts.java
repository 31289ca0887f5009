package ha.pacemaker.cib;

import ha.model.ResourceId;
import ha.model.SecretNames;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds every element, attribute and value of a CIB that has no effect on what is read. */
final class CibIgnoredParts {
  private final List<IgnoredPart> found = new ArrayList<>();
  private final Set<ResourceId> resources = new HashSet<>();
  private final CibReferences references = new CibReferences();
  private final Set<String> usedTemplates = new HashSet<>();
  private final CibParts parts;

  private CibIgnoredParts(Definitions definitions, CibParts parts) {
    this.parts = parts;
    for (ResourceDefinition top : definitions.resources().values()) {
      top.withParts().forEach(resource -> resources.add(resource.id()));
    }
  }

  private void leave(XmlElement where, String what) {
    found.add(new IgnoredPart(where.position(), what));
  }

  static List<IgnoredPart> of(XmlElement cib, Definitions definitions) {
    CibIgnoredParts leftovers =
        new CibIgnoredParts(definitions, CibParts.of(cib, definitions.clusterOptions()));
    cib.all("configuration").forEach(configuration -> configuration.walk(leftovers::index));
    leftovers.children(cib);
    return leftovers.found;
  }

  private void index(XmlElement e) {
    references.add(e);
    e.attribute("template").ifPresent(usedTemplates::add);
  }

  /** Why Pacemaker ignores a constraint, or the rest of a resource list. */
  private Optional<String> passedOver(XmlElement e) {
    boolean list = e.name().equals("resource_set") || e.name().equals("tag");
    String over = " is part of a clone; Pacemaker ignores it" + (list ? " and the rest" : "");
    return parts
        .unheededIn(e)
        .map(part -> part + over)
        .or(() ->
            parts.withItself(e)
                ? Optional.of("its two resources are the same, or belong to the same clone")
                : Optional.empty());
  }

  private void children(XmlElement parent) {
    Set<String> seen = new HashSet<>();
    for (XmlElement child : parent.children()) {
      String name = child.name();
      boolean first = seen.add(name);
      Optional<String> ignored = CibGrammar.ignored(parent, "/" + name);
      if (CibGrammar.readsFirst(parent, name) && !first) {
        leave(
            child, named(child) + ": only the first " + name + " of " + named(parent) + " is read");
      } else if (!CibGrammar.readsFirst(parent, name) && !CibGrammar.readsAll(parent, name)) {
        unread(parent, child).ifPresent(text -> leave(child, text));
      } else if (ignored.isPresent()) {
        leave(child, named(child) + " of " + named(parent) + ": " + ignored.get());
      } else {
        walk(parent, child);
      }
    }
  }

  private static Optional<String> unread(XmlElement parent, XmlElement e) {
    if (parent.name().equals("cib") && e.name().equals("status")) {
      return Optional.of("status: the state of the running cluster is not imported")
          .filter(_ -> !e.children().isEmpty());
    }
    if (parent.name().equals("acls")) {
      return Optional.of(named(e) + ": access control lists are replaced by roles");
    }
    if (parent.name().equals("cib") && isResource(e)) {
      return Optional.of(
          named(e) + ": the definition in the XML of the parent resource is used instead");
    }
    if (e.name().equals("lifetime")) {
      return Optional.of("lifetime of " + named(parent) + ": the constraint always applies");
    }
    return Optional.of("<" + named(e) + "> in " + named(parent));
  }

  /** The reason why an element at a valid place has no effect. */
  private Optional<String> unused(XmlElement e) {
    Optional<String> missing =
        e.attribute("id-ref").filter(id -> references.find(e.name(), id).isEmpty());
    Optional<String> template =
        e.attribute("template").filter(id -> references.find("template", id).isEmpty());
    if (missing.isPresent() || (template.isPresent() && isResource(e))) {
      return missing.or(() -> template).map(id -> "it refers to " + id + ", which does not exist");
    }
    if (isResource(e) && !resources.contains(CibIds.resource(e.id()))) {
      return Optional.of("it contains no resource that can run");
    }
    String why =
        switch (e.name()) {
          case "template" -> usedTemplates.contains(e.id()) ? "" : "no resource uses it";
          case "tag" -> e.children().isEmpty() ? "it is empty" : "";
          case "rsc_location" ->
              hasAny(e, "rsc", "rsc-pattern") || e.first("resource_set").isPresent()
                  ? ""
                  : "it does not refer to any resource";
          case "fencing-level" ->
              hasAny(e, "target", "target-pattern", "target-attribute")
                      && hasAny(e, "devices")
                      && CibGrammar.isValid(e, "index", e.attribute("index", ""))
                  ? ""
                  : "a fencing level needs a target, a list of devices and a numeric index";
          default -> "";
        };
    return why.isEmpty() ? passedOver(e) : Optional.of(why);
  }

  private static boolean hasAny(XmlElement e, String... attributes) {
    return Arrays.stream(attributes).anyMatch(name -> !e.attribute(name, "").isBlank());
  }

  private void attributes(XmlElement parent, XmlElement e) {
    e.forEach((name, value) -> {
      String shown = SecretNames.isSecret(name) ? name : name + "=\"" + value + "\"";
      String text = shown + " of " + named(e);
      Optional<String> ignored = CibGrammar.ignored(e, "@" + name);
      if (!CibGrammar.reads(parent, e, name)) {
        leave(e, text);
      } else if (ignored.isPresent()) {
        leave(
            e,
            (e.name().equals("nvpair") ? name + " of " + named(e) : text) + ": " + ignored.get());
      } else if (!CibGrammar.isValid(e, name, value)) {
        leave(e, text + ": the value is not valid; check the result");
      }
    });
  }

  /** Values are not shown, because they may be secrets. */
  private void pairs(XmlElement set) {
    Set<String> names = new HashSet<>();
    for (XmlElement pair : set.all("nvpair")) {
      XmlElement real = references.resolve(pair);
      String name = pair.attribute("name", real.attribute("name", ""));
      String meant =
          switch (set.name()) {
            case "meta_attributes" -> CibOptionNames.resource(name);
            case "cluster_property_set" -> name.replace('_', '-');
            default -> name;
          };
      if (real.attribute("value", "#default").equals("#default")) {
        leave(
            pair, "'" + name + "' in " + named(set) + ": it has no value, so the default applies");
      } else if (!names.add(meant)) {
        leave(
            pair,
            "'"
                + name
                + "' in "
                + named(set)
                + ": it is set twice, and only one of the values is used");
      }
    }
  }

  private void walk(XmlElement parent, XmlElement e) {
    Optional<String> why = unused(e);
    if (why.isPresent()) {
      leave(e, named(e) + ": " + why.get());
      return;
    }
    if (isResource(e) && !CibIds.resource(e.id()).value().equals(e.id())) {
      String here = CibIds.resource(e.id()).value();
      leave(e, "the name " + e.id() + ": it is " + here + " here");
    }
    String node = e.attribute("uname", e.id());
    if (e.name().equals("node") && !CibIds.node(node).value().equals(node)) {
      leave(e, "the name " + node + ": it is " + CibIds.node(node) + " here");
    }
    attributes(parent, e);
    pairs(e);
    if (e.name().startsWith("rsc_")) {
      e.all("resource_set").stream()
          .dropWhile(set -> parts.unheededIn(set).isEmpty())
          .skip(1)
          .forEach(set -> leave(set, named(set) + ": it comes after a set that Pacemaker ignores"));
    }
    if (e.name().equals("op") || e.name().equals("op_defaults")) {
      withoutEffect(e);
    }
    if (e.name().equals("crm_config")) {
      renamed(e);
    }
    children(e);
  }

  private void withoutEffect(XmlElement operation) {
    for (XmlElement set : operation.all("meta_attributes")) {
      for (XmlElement pair : set.all("nvpair")) {
        String name = pair.attribute("name", "");
        if (CibSets.ONLY_ATTRIBUTES.contains(name)) {
          leave(
              pair,
              name
                  + " of "
                  + named(operation)
                  + ": this setting works only as an XML attribute of the op element");
        }
      }
    }
  }

  /** Reports options with a legacy name that are also set under the current name. */
  private void renamed(XmlElement options) {
    List<XmlElement> pairs =
        options.children().stream().flatMap(set -> set.all("nvpair").stream()).toList();
    for (XmlElement pair : pairs) {
      String name = pair.attribute("name", "");
      CibOptionNames.present(name)
          .filter(present -> pairs.stream().anyMatch(p -> present.equals(p.value("name"))))
          .ifPresent(present ->
              leave(pair, name + "=" + pair.attribute("value", "") + ": " + present + " counts"));
    }
  }

  private static boolean isResource(XmlElement e) {
    return Set.of("primitive", "group", "clone", "master", "bundle").contains(e.name());
  }

  private static String named(XmlElement e) {
    return e.name() + (e.attribute("id").isPresent() ? " " + e.id() : "");
  }
}
