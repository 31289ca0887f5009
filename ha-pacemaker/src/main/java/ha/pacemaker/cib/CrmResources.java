package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads resources in crm shell syntax, and nests them in the resources that refer to them. */
final class CrmResources {
  private static final Pattern DESCRIPTION = Pattern.compile("description=(.*)");
  private static final Pattern OPERATIONS_ID = Pattern.compile("\\$(id|id-ref)=(.+)");
  private static final Pattern PAIR = Pattern.compile("([^=]+)=(.*)");

  private static final String PARAMETERS = "instance_attributes";
  private static final Map<String, String> SETS =
      Map.of("params", PARAMETERS, "meta", "meta_attributes", "utilization", "utilization");
  private static final Map<String, String> OPERATION_SETS =
      Map.of("op_params", PARAMETERS, "op_meta", "meta_attributes");

  /** The attributes of an operation. All other pairs are agent parameters. */
  private static final Set<String> OF_OPERATION =
      Set.of(
          "interval",
          "timeout",
          "start-delay",
          "interval-origin",
          "on-fail",
          "enabled",
          "record-pending",
          "role",
          "requires",
          "description");

  /** All resources by name, including nested ones. */
  private final Map<String, XmlElement> all = new LinkedHashMap<>();

  private final CibDuplicates names = new CibDuplicates();

  /** The children that each group, clone or bundle refers to, in order. */
  private final Map<XmlElement, List<Part>> parts = new LinkedHashMap<>();

  private record Part(String name, SourcePosition position) {}

  /** Reads the rest of {@code primitive}, {@code group}, {@code clone} … */
  void read(String command, SourcePosition at, CrmWords words) {
    String kind =
        switch (command) {
          case "rsc_template" -> "template";
          case "ms" -> "master";
          default -> command;
        };
    XmlElement resource = new XmlElement(kind, at).set("id", words.take("a name"));
    switch (kind) {
      case "primitive", "template" -> primitive(resource, words);
      case "bundle" -> bundle(resource, words);
      default -> holder(resource, words);
    }
    add(resource);
  }

  void add(XmlElement resource) {
    names.once(resource.id(), resource);
    all.put(resource.id(), resource);
  }

  /**
   * Adds the resources that are not part of another one.
   *
   * @param unused gets the resources that are also written out inside the XML of their parent
   */
  void addTo(XmlElement resources, XmlElement unused) {
    Map<String, XmlElement> rest = new LinkedHashMap<>(all);
    Set<XmlElement> repeated = new LinkedHashSet<>();
    for (XmlElement resource : all.values()) {
      resource
          .children()
          .forEach(child ->
              child.walk(inner -> {
                if (inner.name().matches("primitive|group")
                    && rest.containsKey(inner.id())
                    && !inner.id().equals(resource.id())) {
                  repeated.add(rest.remove(inner.id()));
                }
              }));
    }
    repeated.forEach(unused::add);
    parts.keySet().removeAll(repeated);
    parts.forEach((holder, named) -> {
      for (Part part : named) {
        XmlElement found = rest.remove(part.name());
        if (found == null || !mayHold(holder, found)) {
          throw new IllegalArgumentException(
              part.position()
                  + ": there is no resource '"
                  + part.name()
                  + "', or it is already in a group or clone");
        }
        holder.add(found);
      }
    });
    rest.values().forEach(resources::add);
  }

  private static boolean mayHold(XmlElement holder, XmlElement part) {
    return part.name().equals("primitive")
        || (part.name().equals("group") && !holder.name().equals("group"));
  }

  private static void description(XmlElement resource, CrmWords words) {
    words.match(DESCRIPTION).ifPresent(text -> resource.set("description", text.group(1)));
  }

  private static void primitive(XmlElement resource, CrmWords words) {
    String type = words.take("an agent, or a template as @NAME");
    String[] agent = type.split(":", 3);
    if (type.startsWith("@")) {
      resource.set("template", type.substring(1));
    } else {
      String usual = type.startsWith("fence_") ? "stonith" : "ocf";
      resource.set("class", agent.length == 1 ? usual : agent[0]);
      if (agent.length == 3 || resource.attribute("class", "").equals("ocf")) {
        resource.set("provider", agent.length == 3 ? agent[1] : "heartbeat");
      }
      resource.set("type", agent[agent.length - 1]);
    }
    description(resource, words);
    CrmSets.into(resource, words, SETS, PARAMETERS);
    while (words.next().equals("op") || words.next().equals("operations")) {
      operations(resource, words);
      CrmSets.into(resource, words, SETS, "");
    }
  }

  private static void operations(XmlElement resource, CrmWords words) {
    XmlElement written = words.element("operations");
    if (words.accept("operations")) {
      words.match(OPERATIONS_ID).ifPresent(id -> written.set(id.group(1), id.group(2)));
    }
    boolean reference = written.attribute("id-ref").isPresent();
    XmlElement list =
        resource.first("operations").filter(_ -> !reference).orElseGet(() -> resource.add(written));
    while (words.next().equals("op")) {
      list.add(operation(resource, list.children().size() + 1, words));
    }
  }

  private static XmlElement operation(XmlElement resource, int number, CrmWords words) {
    SourcePosition at = words.position();
    words.take("op");
    String name = words.take("an operation");
    String id = resource.id() + "-" + name + "-" + number;
    XmlElement operation = new XmlElement("op", at).set("id", id).set("name", name);
    Map<String, String> parameters = new LinkedHashMap<>();
    words.pairs(PAIR, parameters::put);
    parameters.forEach((key, value) -> {
      if (OF_OPERATION.contains(key)) {
        operation.set(key, value);
      } else {
        operation
            .first(PARAMETERS)
            .orElseGet(() -> operation.add(new XmlElement(PARAMETERS, at).set("id", id + "-own")))
            .add(new XmlElement("nvpair", at).set("name", key).set("value", value));
      }
    });
    CrmSets.into(operation, words, OPERATION_SETS, "");
    return operation;
  }

  private void holder(XmlElement holder, CrmWords words) {
    List<Part> named = new ArrayList<>();
    while (words.next().matches("[^=:]+") && !SETS.containsKey(words.next())) {
      named.add(new Part(words.next(), words.position()));
      words.take("a resource");
    }
    description(holder, words);
    CrmSets.into(holder, words, SETS, PARAMETERS);
    parts.put(holder, named);
  }

  private void bundle(XmlElement bundle, CrmWords words) {
    description(bundle, words);
    while (words.next().matches("docker|podman|rkt|network|storage")) {
      XmlElement part = bundle.add(pairs(words, bundle.id()));
      while (words.next().matches("(port|storage)-mapping")) {
        part.add(pairs(words, bundle.id() + "-" + (part.children().size() + 1)));
      }
    }
    CrmSets.into(bundle, words, SETS, "");
    if (words.accept("primitive")) {
      parts.put(bundle, List.of(new Part(words.next(), words.position())));
      words.take("a resource");
    }
    CrmSets.into(bundle, words, SETS, "");
  }

  /** Reads an element that the next word names. The following pairs are its attributes. */
  private static XmlElement pairs(CrmWords words, String owner) {
    XmlElement part = words.element(words.next());
    part.set("id", owner + "-" + words.take("a part of a bundle"));
    words.pairs(PAIR, part::set);
    return part;
  }
}
