package ha.pacemaker.cib;

import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What of a configuration is read by nobody: elements and attributes that are not in a table of
 * those that are.
 */
final class CibLeftovers {
  /** Attributes that are read, by element. */
  private static final Map<String, Set<String>> READ = new HashMap<>();

  static {
    read("configuration crm_config attributes nodes resources group clone master bundle", "");
    read("storage op constraints resource_ref lifetime rsc_defaults op_defaults", "");
    read("fencing-topology tags tag obj_ref", "");
    read("cluster_property_set instance_attributes meta_attributes utilization", "score id-ref");
    read("nvpair", "name value id-ref");
    read("rule", "score score-attribute boolean-op role id-ref");
    read("expression", "attribute operation value type value-source");
    read("date_expression", "operation start end");
    read(
        "date_spec duration",
        "seconds minutes hours days monthdays weekdays yeardays months weeks years weekyears moon");
    read("rsc_expression template", "class provider type");
    read("op_expression", "name interval");
    read("node", "uname type");
    read("primitive", "class provider type template");
    read(
        "docker podman rkt",
        "image replicas replicas-per-host promoted-max masters network options run-command");
    read("network", "ip-range-start host-netmask host-interface control-port add-host");
    read("port-mapping", "port range internal-port");
    read("storage-mapping", "source-dir source-dir-root target-dir options");
    read("operations", "id-ref");
    read("rsc_location", "rsc rsc-pattern role resource-discovery node score");
    read(
        "rsc_colocation",
        "rsc with-rsc rsc-role with-rsc-role rsc-instance with-rsc-instance score node-attribute"
            + " influence");
    read(
        "rsc_order",
        "first then first-action then-action first-instance then-instance kind score symmetrical"
            + " require-all");
    read("rsc_ticket", "rsc rsc-role ticket loss-policy");
    read("resource_set", "id-ref sequential require-all ordering action role score kind");
    read("fencing-level", "index devices target target-pattern target-attribute target-value");
  }

  private final List<Leftover> found = new ArrayList<>();
  private final Set<ResourceId> resources = new HashSet<>();
  private final CibParts parts;

  private CibLeftovers(Definitions definitions, CibParts parts) {
    this.parts = parts;
    for (ResourceDefinition top : definitions.resources().values()) {
      top.withParts().forEach(resource -> resources.add(resource.id()));
    }
  }

  private static void read(String elements, String attributes) {
    for (String element : elements.split(" ")) {
      READ.put(element, Set.of(attributes.split(" ")));
    }
  }

  private void leave(XmlElement where, String what) {
    found.add(new Leftover(where.position(), what));
  }

  static List<Leftover> of(XmlElement cib, Definitions definitions) {
    CibLeftovers leftovers =
        new CibLeftovers(definitions, CibParts.of(cib, definitions.clusterOptions()));
    cib.all("configuration").forEach(leftovers::walk);
    return leftovers.found;
  }

  /** Why Pacemaker passes over a constraint, or reads no further in a list of resources. */
  private Optional<String> passedOver(XmlElement e) {
    boolean list = e.name().equals("resource_set") || e.name().equals("tag");
    String over = " is part of a clone; Pacemaker passes over it" + (list ? " and the rest" : "");
    return parts
        .unheededIn(e)
        .map(part -> part + over)
        .or(() ->
            parts.withItself(e)
                ? Optional.of("both its resources are one, or parts of one clone")
                : Optional.empty());
  }

  private void walk(XmlElement e) {
    Set<String> read = READ.get(e.name());
    if (e.name().equals("alerts") || (e.name().equals("acls") && e.children().isEmpty())) {
      return;
    }
    if (read == null) {
      leave(e, described(e));
      return;
    }
    if (isResource(e) && !resources.contains(CibIds.resource(e.id()))) {
      leave(e, e.name() + " " + e.id() + ": nothing in it that can be run");
      return;
    }
    if (isResource(e) && !CibIds.resource(e.id()).value().equals(e.id())) {
      String here = CibIds.resource(e.id()).value();
      leave(e, "the name " + e.id() + ": it is " + here + " here");
    }
    Optional<String> why = passedOver(e);
    if (why.isPresent()) {
      leave(e, named(e) + ": " + why.get());
      return;
    }
    // The attributes of an operation are its options, which are told of where they are taken over.
    boolean all = e.name().equals("op");
    for (String attribute : e.attributes().keySet()) {
      if (!all && !attribute.equals("id") && !read.contains(attribute)) {
        leave(e, attribute + "=\"" + e.attributes().get(attribute) + "\" of " + named(e));
      }
    }
    if (e.name().equals("rsc_colocation") || e.name().equals("rsc_order")) {
      e.first("lifetime")
          .ifPresent(
              lifetime -> leave(lifetime, "lifetime of " + named(e) + ": it counts always here"));
    }
    if (e.name().equals("op") || e.name().equals("op_defaults")) {
      withoutEffect(e);
    }
    if (e.name().equals("crm_config")) {
      renamed(e);
    }
    e.children().forEach(this::walk);
  }

  private void withoutEffect(XmlElement operation) {
    for (XmlElement set : operation.all("meta_attributes")) {
      for (XmlElement pair : set.all("nvpair")) {
        String name = pair.attribute("name", "");
        if (CibSets.ONLY_ATTRIBUTES.contains(name)) {
          leave(
              pair, name + " of " + named(operation) + ": only an attribute of op has this effect");
        }
      }
    }
  }

  /** Options under a former name, where another set or line has the present one. */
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

  private static String described(XmlElement e) {
    return switch (e.name()) {
      case "acls" -> "access control lists: only root may give orders here";
      default -> "<" + named(e) + ">";
    };
  }
}
