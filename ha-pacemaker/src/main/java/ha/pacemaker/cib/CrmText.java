package ha.pacemaker.cib;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the output of {@code crm configure show} to the equivalent XML elements. The syntax is
 * described in crm(8), section "configure".
 */
final class CrmText {
  private static final Pattern NODE_ID = Pattern.compile("\\$id=(.+)|([\\w-]+):");
  private static final Pattern DESCRIPTION = Pattern.compile("description=(.*)");
  private static final Pattern SET_ID = Pattern.compile("([\\w.-]+):");
  private static final Pattern TARGET =
      Pattern.compile("pattern:(?<pattern>.+)|attr:(?<name>[^=]+)=(?<value>.+)|(?<node>[^:]+):");

  private final Map<String, XmlElement> sections = new LinkedHashMap<>();
  private final CrmResources resources = new CrmResources();
  private final List<String> nodes = new ArrayList<>();

  /** Also holds the elements that fit into no section, so that the import reports them. */
  private final XmlElement cib;

  /** Read last, because a level without a target applies to all nodes. */
  private final List<Runnable> topologies = new ArrayList<>();

  private CrmText(SourcePosition start) {
    cib = new XmlElement("cib", start);
    for (String section : List.of("crm_config", "nodes", "resources", "constraints")) {
      section(section, start);
    }
  }

  /**
   * Returns the root element.
   *
   * @throws IllegalArgumentException with the position and the expected input, on a syntax error
   */
  static XmlElement read(String file, String text) {
    SourcePosition start = new SourcePosition(file, 1, 1);
    CrmText reader = new CrmText(start);
    CrmLexer.read(file, text).commands().forEach(reader::command);
    reader.topologies.forEach(Runnable::run);
    XmlElement cib = reader.cib.set("crm_feature_set", reader.featureSet());
    reader.resources.addTo(reader.section("resources", start), cib);
    reader.sections.values().forEach(cib.add(new XmlElement("configuration", start))::add);
    return cib;
  }

  /** The feature set of Pacemaker 3.0, 2.1.8 or an older version. The default is 2.1.8. */
  private String featureSet() {
    String version =
        sections.values().stream()
            .flatMap(section -> section.all("cluster_property_set").stream())
            .flatMap(set -> set.all("nvpair").stream())
            .filter(option -> option.attribute("name", "").equals("dc-version"))
            .map(option -> option.attribute("value", "").replaceFirst("[-+].*", ""))
            .findFirst()
            .orElse("2.1.8");
    return FeatureSet.isSince(version, 3)
        ? "3.20.0"
        : FeatureSet.isSince(version, 2, 1, 8) ? "3.19.5" : "3.19.0";
  }

  private XmlElement section(String name, SourcePosition at) {
    return sections.computeIfAbsent(name, n -> new XmlElement(n, at));
  }

  private void command(CrmWords words) {
    SourcePosition at = words.position();
    String command = words.take("");
    switch (command) {
      case "node" -> section("nodes", at).add(node(at, words));
      case "primitive", "rsc_template", "group", "clone", "ms", "master", "bundle" ->
          resources.read(command, at, words);
      case "location", "colocation", "collocation", "order", "rsc_ticket" ->
          section("constraints", at).add(CrmConstraints.read(command, at, words));
      case "property" ->
          section("crm_config", at)
              .add(options("cluster_property_set", "cib-bootstrap-options", words));
      case "rsc_defaults", "op_defaults" ->
          section(command, at).add(options("meta_attributes", command, words));
      case "tag" -> section("tags", at).add(tag(at, words));
      case "fencing_topology", "fencing-topology" -> {
        topologies.add(() -> levels(section("fencing-topology", at), words));
        return;
      }
      case "xml" -> xml(CrmXml.read(at, words.take("an XML element")));
      case "alert" -> section("alerts", at).add(CrmAlerts.read(at, words));
      case "user", "role", "acl_target", "acl_group" ->
          section("acls", at).add(passedOver(command, at, words));
      default ->
          throw new IllegalArgumentException(
              at
                  + ": '"
                  + command
                  + "' is not a supported crm configure command; import the output of cibadmin"
                  + " --query instead");
    }
    if (!words.isEmpty()) {
      throw words.wrong("the end of " + command);
    }
  }

  private void xml(XmlElement e) {
    if (e.name().matches("fencing-topology|rsc_defaults|op_defaults")) {
      e.children().forEach(section(e.name(), e.position())::add);
      return;
    }
    String section = CrmXml.section(e).orElse("");
    if (section.equals("nodes")) {
      nodes.add(e.attribute("uname", e.id()));
    }
    switch (section) {
      case "resources" -> resources.add(e);
      case "" -> cib.add(e);
      default -> section(section, e.position()).add(e);
    }
  }

  private XmlElement node(SourcePosition at, CrmWords words) {
    var id = words.match(NODE_ID);
    String[] name = words.take("a node").split(":", 2);
    XmlElement node = new XmlElement("node", at);
    node.set("id", id.map(m -> m.group(1) == null ? m.group(2) : m.group(1)).orElse(name[0]));
    node.set("uname", name[0]);
    if (name.length == 2) {
      node.set("type", name[1]);
    }
    nodes.add(name[0]);
    words.match(DESCRIPTION).ifPresent(text -> node.set("description", text.group(1)));

    Map<String, String> sets =
        Map.of("attributes", "instance_attributes", "utilization", "utilization");
    CrmSets.into(node, words, sets, "instance_attributes");
    return node;
  }

  private static XmlElement options(String kind, String usual, CrmWords words) {
    String id = words.match(SET_ID).map(m -> m.group(1)).orElse(usual);
    return CrmSets.set(words, kind, id);
  }

  private static XmlElement tag(SourcePosition at, CrmWords words) {
    String id = words.take("a name").replaceFirst(":$", "");
    XmlElement tag = new XmlElement("tag", at).set("id", id);
    while (!words.isEmpty()) {
      tag.add(words.element("obj_ref").set("id", words.take("")));
    }
    return tag;
  }

  /**
   * {@code alice: ipmi disk bob: ipmi2,pdu}: one level for each word; those before the first node
   * are for all nodes.
   */
  private void levels(XmlElement topology, CrmWords words) {
    List<Map<String, String>> targets = new ArrayList<>();
    nodes.forEach(node -> targets.add(Map.of("target", node)));
    if (targets.isEmpty()) {
      targets.add(Map.of());
    }
    int level = 0;
    while (!words.isEmpty()) {
      var target = words.match(TARGET);
      if (target.isPresent()) {
        targets.clear();
        targets.add(target(target.get()));
        level = 0;
        if (words.isEmpty() || TARGET.matcher(words.next()).matches()) {
          throw words.wrong("a fence device");
        }
        continue;
      }
      level++;
      SourcePosition at = words.position();
      String devices = words.take("a fence device");
      for (Map<String, String> of : targets) {
        XmlElement one = topology.add(new XmlElement("fencing-level", at));
        of.forEach(one::set);
        one.set("index", Integer.toString(level)).set("devices", devices);
      }
    }
  }

  private static Map<String, String> target(Matcher found) {
    if (found.group("node") != null) {
      return Map.of("target", found.group("node"));
    }
    return found.group("pattern") != null
        ? Map.of("target-pattern", found.group("pattern"))
        : Map.of("target-attribute", found.group("name"), "target-value", found.group("value"));
  }

  /** Skips an unsupported command, and keeps only its name. */
  private static XmlElement passedOver(String kind, SourcePosition at, CrmWords words) {
    XmlElement named = new XmlElement(kind, at).set("id", words.take("a name"));
    while (!words.isEmpty()) {
      words.take("");
    }
    return named;
  }
}
