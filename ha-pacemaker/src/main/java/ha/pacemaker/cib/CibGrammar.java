package ha.pacemaker.cib;

import ha.model.Durations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The elements, attributes and values of a CIB that the readers use. {@link CibIgnoredParts}
 * reports everything else, so a construct that is missing here shows up in the report.
 */
final class CibGrammar {
  private static final String SETS = "instance_attributes meta_attributes";

  /** The child elements, by parent. A trailing {@code ?} means that only the first one is read. */
  private static final Map<String, List<String>> CHILDREN = new HashMap<>();

  private static final Map<String, List<String>> ATTRIBUTES = new HashMap<>();

  /** By {@code attribute} or {@code element@attribute}. Other attributes take any text. */
  private static final Map<String, Predicate<String>> VALUES = new HashMap<>();

  /** By {@code element@attribute} or {@code element/child}: what makes the readers ignore it. */
  private static final Map<String, List<String>> OVERRIDDEN_BY = new HashMap<>();

  static {
    put(CHILDREN, "cib", "configuration?");
    put(
        CHILDREN,
        "configuration",
        "crm_config? nodes? resources? constraints? rsc_defaults? op_defaults? fencing-topology?"
            + " tags? alerts? acls");
    put(CHILDREN, "crm_config", "cluster_property_set");
    put(CHILDREN, "cluster_property_set utilization " + SETS, "nvpair rule? attributes?");
    put(CHILDREN, "attributes", "nvpair");
    put(CHILDREN, "rule", "rule expression date_expression rsc_expression op_expression");
    put(CHILDREN, "date_expression", "date_spec? duration?");
    put(CHILDREN, "nodes", "node");
    put(CHILDREN, "node", "instance_attributes utilization");
    put(CHILDREN, "resources", "primitive template group clone master bundle");
    put(CHILDREN, "primitive template", "utilization operations? " + SETS);
    put(CHILDREN, "group", "primitive " + SETS);
    put(CHILDREN, "clone master", "primitive? group? " + SETS);
    put(CHILDREN, "bundle", "docker? podman? rkt? network? storage? primitive? meta_attributes");
    put(CHILDREN, "network", "port-mapping");
    put(CHILDREN, "storage", "storage-mapping");
    put(CHILDREN, "operations", "op");
    put(CHILDREN, "op recipient", SETS);
    put(CHILDREN, "constraints", "rsc_location rsc_colocation rsc_order rsc_ticket");
    put(CHILDREN, "rsc_location", "resource_set rule lifetime?");
    put(CHILDREN, "rsc_colocation rsc_order rsc_ticket", "resource_set");
    put(CHILDREN, "resource_set", "resource_ref");
    put(CHILDREN, "lifetime", "rule");
    put(CHILDREN, "rsc_defaults op_defaults", "meta_attributes");
    put(CHILDREN, "fencing-topology", "fencing-level");
    put(CHILDREN, "tags", "tag");
    put(CHILDREN, "tag", "obj_ref");
    put(CHILDREN, "alerts", "alert");
    put(CHILDREN, "alert", "recipient select? " + SETS);
    put(CHILDREN, "select", "select_nodes select_fencing select_resources select_attributes");
    put(CHILDREN, "select_attributes", "attribute");
  }

  static {
    put(ATTRIBUTES, "cluster_property_set utilization " + SETS, "score id-ref");
    put(ATTRIBUTES, "nvpair", "name value id-ref");
    put(ATTRIBUTES, "rule", "score score-attribute boolean-op role id-ref");
    put(ATTRIBUTES, "expression", "attribute operation value type value-source");
    put(ATTRIBUTES, "date_expression", "operation start end");
    put(
        ATTRIBUTES,
        "date_spec duration",
        "seconds minutes hours days monthdays weekdays yeardays months weeks years weekyears moon");
    put(ATTRIBUTES, "rsc_expression template", "class provider type");
    put(ATTRIBUTES, "op_expression", "name interval");
    put(ATTRIBUTES, "node", "uname type");
    put(ATTRIBUTES, "primitive", "class provider type template");
    put(
        ATTRIBUTES,
        "docker podman rkt",
        "image replicas replicas-per-host promoted-max masters network options run-command");
    put(ATTRIBUTES, "network", "ip-range-start host-netmask host-interface control-port add-host");
    put(ATTRIBUTES, "port-mapping", "port range internal-port");
    put(ATTRIBUTES, "storage-mapping", "source-dir source-dir-root target-dir options");
    put(ATTRIBUTES, "operations", "id-ref");
    put(ATTRIBUTES, "rsc_location", "rsc rsc-pattern role resource-discovery node score");
    put(
        ATTRIBUTES,
        "rsc_colocation",
        "rsc with-rsc rsc-role with-rsc-role rsc-instance with-rsc-instance score node-attribute"
            + " influence");
    put(
        ATTRIBUTES,
        "rsc_order",
        "first then first-action then-action first-instance then-instance kind score symmetrical"
            + " require-all");
    put(ATTRIBUTES, "rsc_ticket", "rsc rsc-role ticket loss-policy");
    put(ATTRIBUTES, "rsc_location/resource_set", "id-ref role score");
    put(ATTRIBUTES, "rsc_ticket/resource_set", "id-ref role");
    put(
        ATTRIBUTES,
        "resource_set",
        "id-ref sequential require-all ordering action role score kind");
    put(
        ATTRIBUTES,
        "fencing-level",
        "index devices target target-pattern target-attribute target-value");
    put(ATTRIBUTES, "alert", "path");
    put(ATTRIBUTES, "recipient", "value");
    put(ATTRIBUTES, "attribute", "name");
  }

  static {
    values("score", "(?i)\\s*[+-]?(infinity|\\d+(\\.0*)?)\\s*");
    values(
        "sequential require-all symmetrical influence add-host",
        "(?i)true|on|yes|y|1|false|off|no|n|0");
    values(
        "rule@role rsc_location@role resource_set@role rsc-role with-rsc-role",
        "(?i)stopped|started|promoted|unpromoted|master|slave");
    values("kind", "(?i)mandatory|optional|serialize");
    values("action", "start|stop|promote|demote");
    values("ordering", "group|listed");
    values("boolean-op", "(?i)and|or");
    values("loss-policy", "stop|demote|fence|freeze");
    values("resource-discovery", "always|never|exclusive");
    values("value-source", "literal|param|meta");
    values("expression@operation", "lt|lte|gt|gte|eq|ne|defined|not_defined");
    values("expression@type", "(?i)string|integer|number|version");
    values("date_expression@operation", "in_range|date_spec|gt|lt");
    values("node@type", "member|normal|remote|ping");
    values("index", "\\d{1,6}");
    values("replicas replicas-per-host", "0*[1-9]\\d{0,8}");
    values("promoted-max masters rsc-instance with-rsc-instance", "\\d{1,9}");
    for (String unit : "seconds minutes hours days weeks months years".split(" ")) {
      values("duration@" + unit, "[+-]?\\d{1,9}");
    }
    VALUES.put("interval", text -> Durations.readAny(text).isPresent());
    VALUES.put("start", CibGrammar::isDate);
    VALUES.put("end", CibGrammar::isDate);
  }

  static {
    overridden("primitive", "@class @provider @type", "@template");
    overridden("rsc_location", "@rsc-pattern", "@rsc");
    overridden("rsc_location", "/resource_set", "@rsc @rsc-pattern");
    overridden("rsc_location", "/rule", "@node");
    overridden(
        "rsc_colocation",
        "@rsc @with-rsc @rsc-role @with-rsc-role @rsc-instance @with-rsc-instance @node-attribute",
        "/resource_set");
    overridden(
        "rsc_order",
        "@first @then @first-action @then-action @first-instance @then-instance @require-all",
        "/resource_set");
    overridden("rsc_order", "@score", "@kind");
    overridden("rule", "@score", "@score-attribute");
    overridden("date_expression", "/duration", "@end");
    overridden("fencing-level", "@target-pattern", "@target");
    overridden("fencing-level", "@target-attribute @target-value", "@target @target-pattern");
    overridden("docker podman rkt", "@masters", "@promoted-max");
    overridden("bundle", "/podman", "/docker");
    overridden("bundle", "/rkt", "/docker /podman");
    overridden("port-mapping", "@range", "@port");
    overridden("storage-mapping", "@source-dir", "@source-dir-root");
    overridden("cluster_property_set utilization " + SETS, "/nvpair", "/attributes");
  }

  private CibGrammar() {}

  private static void put(Map<String, List<String>> table, String keys, String words) {
    for (String key : keys.split(" ")) {
      table.put(key, List.of(words.split(" ")));
    }
  }

  private static void values(String attributes, String pattern) {
    for (String attribute : attributes.split(" ")) {
      VALUES.put(attribute, Pattern.compile(pattern).asMatchPredicate());
    }
  }

  private static void overridden(String elements, String parts, String by) {
    for (String element : elements.split(" ")) {
      for (String part : parts.split(" ")) {
        put(OVERRIDDEN_BY, element + part, by);
      }
    }
  }

  private static boolean isDate(String text) {
    return CibDates.moment(text).isPresent() && !text.matches("\\d{1,7}|\\d{9,}");
  }

  /** Whether every child with this name is read. */
  static boolean readsAll(XmlElement parent, String child) {
    return CHILDREN.getOrDefault(parent.name(), List.of()).contains(child);
  }

  /** Whether only the first child with this name is read. */
  static boolean readsFirst(XmlElement parent, String child) {
    return readsAll(parent, child + "?");
  }

  static boolean reads(XmlElement parent, XmlElement e, String attribute) {
    // The attributes of an operation are options, which the importer checks.
    List<String> usual = ATTRIBUTES.getOrDefault(e.name(), List.of());
    return attribute.equals("id")
        || e.name().equals("op")
        || ATTRIBUTES.getOrDefault(parent.name() + "/" + e.name(), usual).contains(attribute);
  }

  static boolean isValid(XmlElement e, String attribute, String value) {
    Predicate<String> usual = VALUES.getOrDefault(attribute, _ -> true);
    return VALUES.getOrDefault(e.name() + "@" + attribute, usual).test(value);
  }

  /**
   * The reason why a part of an element has no effect beside its other parts.
   *
   * @param part {@code @attribute} or {@code /child}
   */
  static Optional<String> ignored(XmlElement e, String part) {
    boolean reference = has(e, "@id-ref") && !List.of("@id", "@id-ref", "@name").contains(part);
    List<String> others =
        reference ? List.of("@id-ref") : OVERRIDDEN_BY.getOrDefault(e.name() + part, List.of());
    return others.stream()
        .filter(other -> has(e, other))
        .findFirst()
        .map(other -> "it has no effect together with " + other.substring(1))
        .or(() -> Optional.of("it has no effect here").filter(_ -> lacksCounterpart(e, part)));
  }

  private static boolean lacksCounterpart(XmlElement e, String part) {
    String operation = e.attribute("operation", "in_range");
    return switch (e.name() + part) {
      case "rsc_location@score" -> !has(e, "@node");
      case "rsc_location@role" -> !has(e, "@node") || has(e, "/resource_set");
      case "rsc_ticket@rsc-role" -> !has(e, "@rsc");
      case "date_expression@start" -> operation.matches("lt|date_spec");
      case "date_expression@end" -> operation.matches("gt|date_spec");
      case "date_expression/date_spec" -> !operation.equals("date_spec");
      case "date_expression/duration" -> !operation.equals("in_range") || !has(e, "@start");
      case "expression@value" -> operation.endsWith("defined");
      default -> false;
    };
  }

  private static boolean has(XmlElement e, String part) {
    String name = part.substring(1);
    return part.startsWith("@") ? e.attribute(name).isPresent() : e.first(name).isPresent();
  }
}
