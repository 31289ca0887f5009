package ha.pacemaker.cib;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.policy.facts.RemoteNodes;
import ha.policy.options.OptionValues;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads a Pacemaker CIB: its configuration as definitions, its status as a snapshot. */
public final class CibReader {
  private final XmlElement cib;
  private final CibReferences references = new CibReferences();
  private final CibRules rules;
  private final SortedMap<String, List<String>> templates = new TreeMap<>();
  private final CibSets sets;

  private CibReader(XmlElement cib, UnaryOperator<String> amounts, Supplier<ZoneId> zone) {
    this.cib = cib;
    this.rules = new CibRules(references, new CibDates(zone));
    this.sets = new CibSets(references, rules, amounts);
  }

  /**
   * Reads a document as Pacemaker would on nodes that use UTC.
   *
   * @param file the file name, for positions
   * @throws IllegalArgumentException with the position and cause, if the document is invalid
   */
  public static Cib read(String file, byte[] xml) {
    return read(file, xml, () -> ZoneOffset.UTC);
  }

  /**
   * Like {@link #read(String, byte[])}, on nodes in another time zone.
   *
   * @param zone queried only if a rule depends on it
   */
  public static Cib read(String file, byte[] xml, Supplier<ZoneId> zone) {
    return read(XmlElement.parse(file, xml), CibSets::counted, zone);
  }

  /** Reads a document without limiting utilization values to Pacemaker's integer range. */
  static Cib asWritten(XmlElement cib, Supplier<ZoneId> zone) {
    return read(cib, UnaryOperator.identity(), zone);
  }

  private static Cib read(XmlElement cib, UnaryOperator<String> amounts, Supplier<ZoneId> zone) {
    CibReader reader = new CibReader(cib, amounts, zone);
    cib.all("configuration").forEach(configuration -> configuration.walk(reader::index));
    return reader.read();
  }

  private void index(XmlElement element) {
    references.add(element);
    String template = element.name().equals("primitive") ? element.value("template") : null;
    if (template != null) {
      templates.computeIfAbsent(template, t -> new ArrayList<>()).add(element.id());
    }
  }

  private Cib read() {
    XmlElement configuration =
        cib.first("configuration")
            .orElseThrow(
                () -> new IllegalArgumentException(cib.position() + ": no <configuration>"));
    CibDuplicates.refuse(configuration);
    String featureSet = cib.attribute("crm_feature_set", "");
    boolean three = FeatureSet.isSince(featureSet, 3, 20);
    List<AttributeSet> options = CibClusterOptions.of(configuration, sets, three);
    Map<String, String> values = Cib.values(options);
    boolean fencing = OptionValues.flag(values, OptionNames.Cluster.FENCING, true);
    CibParts parts = CibParts.of(cib, options);
    SortedMap<NodeName, NodeDefinition> nodes = nodes(configuration);
    Definitions definitions =
        new Definitions(
            ClusterSettings.named(values.getOrDefault("cluster-name", "")),
            options,
            nodes,
            new CibResources(references, sets, three).read(configuration.inside("resources")),
            new CibConstraints(references, rules, parts, featureSet)
                .read(configuration.inside("constraints")),
            new TreeMap<>(),
            List.of(),
            defaults(
                configuration.first("rsc_defaults").map(sets::options),
                formerly(values, "is-managed-default", OptionNames.Resource.MANAGED)),
            defaults(
                configuration.first("op_defaults").map(sets::ofOperation),
                formerly(values, "default-action-timeout", OptionNames.Operation.TIMEOUT)),
            tags(configuration, parts),
            new TreeMap<>(),
            new TreeMap<>());
    Optional<Instant> date = cib.attribute("execution-date").flatMap(CibDates::moment);
    return new Cib(
        definitions,
        new CibStatus(cib, fencing).read(nodes.keySet(), remoteNames(definitions)),
        date);
  }

  /** The remote and guest nodes that the connections and their histories name. */
  private Set<NodeName> remoteNames(Definitions definitions) {
    Set<NodeName> names = new HashSet<>(RemoteNodes.defined(definitions));
    definitions.nodes().values().stream()
        .filter(node -> node.kind() == NodeDefinition.Kind.REMOTE)
        .forEach(node -> names.add(node.name()));
    cib.inside("status").forEach(state -> remembered(state, names));
    return names;
  }

  private static void remembered(XmlElement e, Set<NodeName> names) {
    if (e.name().equals("lrm_rsc_op")) {
      return;
    }
    boolean connection =
        e.name().equals("lrm_resource")
            && RemoteNodes.connects(CibResources.agent(e))
            && !e.all("lrm_rsc_op").isEmpty();
    if (connection) {
      names.add(CibIds.node(e.id()));
    }
    for (XmlElement child : e.children()) {
      remembered(child, names);
    }
  }

  private static List<AttributeSet> defaults(
      Optional<List<AttributeSet>> written, Optional<AttributeSet> former) {
    return Stream.concat(written.orElse(List.of()).stream(), former.stream()).toList();
  }

  /** Converts a legacy cluster option to a default with the lowest precedence. */
  private static Optional<AttributeSet> formerly(
      Map<String, String> options, String option, String name) {
    return Optional.ofNullable(options.getOrDefault(option, options.get(option.replace('-', '_'))))
        .map(value -> AttributeSet.of(option, Score.MINUS_INFINITY, name, value));
  }

  private SortedMap<NodeName, NodeDefinition> nodes(XmlElement configuration) {
    SortedMap<NodeName, NodeDefinition> nodes = new TreeMap<>();
    for (XmlElement e : configuration.inside("nodes")) {
      if (!e.name().equals("node")) {
        continue;
      }
      NodeName name = CibIds.node(e.attribute("uname", e.id()));
      nodes.put(
          name,
          new NodeDefinition(
              name,
              e.attribute("type", "member").equals("remote")
                  ? NodeDefinition.Kind.REMOTE
                  : NodeDefinition.Kind.MEMBER,
              List.of(),
              e.attribute("type", "member").equals("ping") ? 0 : 1,
              0,
              attributes(e),
              sets.amounts(e),
              e.position()));
    }
    return nodes;
  }

  private List<AttributeSet> attributes(XmlElement node) {
    List<AttributeSet> attributes = new ArrayList<>(sets.parameters(node));
    TreeMap<String, String> id = new TreeMap<>();
    id.put("#id", node.id());
    id.put("#is_dc", Boolean.toString(cib.attribute("dc-uuid", "").equals(node.id())));
    attributes.add(AttributeSet.always(node.id() + "-id", id));
    return attributes;
  }

  private SortedMap<String, List<ResourceId>> tags(XmlElement configuration, CibParts parts) {
    SortedMap<String, List<ResourceId>> tags = new TreeMap<>();
    for (XmlElement tag : configuration.inside("tags")) {
      tags.put(tag.id(), parts.heeded(tag.all("obj_ref").stream().map(XmlElement::id)));
    }
    templates.forEach((t, users) -> tags.putIfAbsent(t, parts.heeded(users.stream())));
    return tags;
  }
}
