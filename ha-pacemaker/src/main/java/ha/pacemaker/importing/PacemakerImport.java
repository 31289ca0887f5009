package ha.pacemaker.importing;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.pacemaker.cib.CibDocument;
import ha.pacemaker.cib.CibIds;
import ha.pacemaker.cib.CorosyncConf;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Imports a Pacemaker configuration, with a note for each change. */
public final class PacemakerImport {
  private static final String DEFAULTS = "pacemaker";
  private static final String WATCHDOGS = "fencing-watchdog-timeout";

  private final CibDocument document;
  private final Definitions written;
  private final Optional<CorosyncConf> corosync;
  private final Notes notes = new Notes();
  private final SourcePosition start;

  /** Node names by Pacemaker node ID. */
  private final Map<String, String> nodeIds;

  private final ImportedSets sets;
  private final ImportedRules rules;
  private final ImportedOptions options;
  private final ImportedDevices fence;
  private final ImportedResources resources;

  private PacemakerImport(CibDocument document, Optional<CorosyncConf> corosync) {
    this.document = document;
    this.written = document.cib().definitions();
    this.corosync = corosync;
    this.start = document.start();
    this.nodeIds = nodeIds(written);
    this.rules = new ImportedRules(notes, nodeIds);
    this.sets = new ImportedSets(rules, document.positions());
    this.options = new ImportedOptions(notes, document.positions());
    this.fence = new ImportedDevices(notes, document.positions(), written.nodes().keySet());
    this.resources = new ImportedResources(notes, sets, options, fence);
  }

  /**
   * Imports the configuration.
   *
   * @param corosync provides the node addresses; without it, the node names are used
   * @param now manual moves that expired before this time are dropped
   */
  public static Imported of(CibDocument document, Optional<CorosyncConf> corosync, Instant now) {
    return new PacemakerImport(document, corosync).run(now);
  }

  private static Map<String, String> nodeIds(Definitions definitions) {
    Map<String, String> ids = new HashMap<>();
    for (NodeDefinition node : definitions.nodes().values()) {
      for (AttributeSet set : node.attributes()) {
        Optional.ofNullable(set.values().get("#id"))
            .ifPresent(id -> ids.put(id, node.name().value()));
      }
    }
    return ids;
  }

  private Imported run(Instant now) {
    document.leftovers().forEach(left -> notes.leftOut(left.position(), left.text()));
    document
        .ambiguities()
        .forEach(text ->
            notes.changed(
                text.position(), text.text(), "check the value in the imported configuration"));
    PacemakerLeftovers.note(written, notes);
    resources.take(written.resources().values());
    watchdogs();
    SortedMap<NodeName, NodeDefinition> nodes = nodes();
    SortedMap<String, List<ResourceId>> tags = tags();
    ImportedConstraints constraints = new ImportedConstraints(notes, rules, known(nodes, tags));
    Definitions definitions =
        new Definitions(
            new CorosyncSettings(notes, corosync).take(clusterName()),
            clusterOptions(),
            nodes,
            resources.taken(),
            constraints.take(ManualMoves.told(written.constraints(), now, notes)),
            fence.devices(),
            new ImportedLevels(notes, fence).of(document.topology(), nodes.keySet()),
            resourceDefaults(),
            sets.alone(
                written.operationDefaults(),
                "operation-defaults",
                start,
                options.ofOperation("the defaults of operations")),
            tags,
            new TreeMap<>(),
            new ImportedAlerts(notes).take(document.alerts()));
    return new Imported(definitions, notes.sorted());
  }

  /** With a watchdog timeout, Pacemaker uses watchdog fencing even without a device. */
  private void watchdogs() {
    written.clusterOptions().stream()
        .filter(set -> set.values().containsKey(WATCHDOGS))
        .findFirst()
        .filter(set -> !set.values().getOrDefault(WATCHDOGS, "").matches("0+\\D*"))
        .ifPresent(set ->
            fence.addWatchdogs(
                document.positions().pair(set.id(), WATCHDOGS).orElse(start), members()));
  }

  private Set<NodeName> members() {
    return written.nodes().values().stream()
        .filter(node -> node.kind() == NodeDefinition.Kind.MEMBER)
        .map(NodeDefinition::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private ImportedConstraints.Known known(
      SortedMap<NodeName, NodeDefinition> nodes, SortedMap<String, List<ResourceId>> tags) {
    Set<ResourceId> names = new HashSet<>(resources.names());
    Set<ResourceId> promotable = new HashSet<>(resources.promotable());
    for (String tag : tags.keySet()) {
      names.add(new ResourceId(tag));
      promotable.add(new ResourceId(tag));
    }
    Set<ResourceId> devices = new HashSet<>();
    fence.devices().keySet().forEach(device -> devices.add(new ResourceId(device.value())));
    Set<NodeName> all = resources.remoteNodes();
    all.addAll(nodes.keySet());
    return new ImportedConstraints.Known(names, promotable, all, devices);
  }

  // ---- cluster

  private String clusterName() {
    String name = corosync.flatMap(CorosyncConf::clusterName).orElse(written.cluster().name());
    for (AttributeSet set : written.clusterOptions()) {
      String other = set.values().getOrDefault("cluster-name", name);
      if (!other.equals(name)) {
        notes.leftOut(
            document.positions().pair(set.id(), "cluster-name").orElse(start),
            "cluster-name=" + other + ": the cluster is named " + name);
      }
    }
    if (name.isEmpty()) {
      return DEFAULTS;
    }
    String good = name.replaceAll("[^A-Za-z0-9._:@-]", "-");
    good = good.substring(0, Math.min(63, good.length()));
    if (!good.equals(name)) {
      notes.changed(start, "the cluster's name '" + name + "' is " + good + " now", "");
    }
    return good;
  }

  private List<AttributeSet> clusterOptions() {
    List<AttributeSet> all =
        sets.beside(
            written.clusterOptions(), "cluster-options", Score.ZERO, start, options::ofCluster);
    notes.changed(
        start,
        "some Pacemaker defaults differ from ha's defaults, so they are set explicitly in the"
            + " cluster section",
        "remove these settings to use ha's defaults");
    return all;
  }

  /** Pacemaker never moves a resource for its failures unless a threshold is set. */
  private List<AttributeSet> resourceDefaults() {
    List<AttributeSet> all =
        new ArrayList<>(
            sets.alone(
                written.resourceDefaults(),
                "resource-defaults",
                start,
                options.ofResource("the defaults", false, true)));
    String key = OptionNames.Resource.MIGRATION_THRESHOLD;
    if (resources.taken().isEmpty()
        || all.stream().anyMatch(set -> set.rule().isEmpty() && set.values().containsKey(key))) {
      return all;
    }
    SortedMap<String, String> values = new TreeMap<>(Map.of(key, "INFINITY"));
    if (!all.isEmpty() && all.getLast().rule().isEmpty()) {
      AttributeSet last = all.removeLast();
      values.putAll(last.values());
      all.add(new AttributeSet(last.id(), last.priority(), last.rule(), values));
    } else {
      Score lowest = all.isEmpty() ? Score.ZERO : all.getLast().priority();
      all.add(
          new AttributeSet(
              "resource-defaults" + (all.isEmpty() ? "" : "-pacemaker"),
              lowest,
              Optional.empty(),
              values));
    }
    notes.changed(
        start,
        "migration-threshold: INFINITY is set under 'defaults', because it is Pacemaker's default",
        "remove this setting if the cluster should move a resource that keeps failing shortly after"
            + " it starts");
    return all;
  }

  // ---- nodes

  private SortedMap<NodeName, NodeDefinition> nodes() {
    SortedMap<NodeName, NodeDefinition> nodes = new TreeMap<>();
    SortedMap<NodeName, Integer> preferences = fence.preferences(members());
    for (NodeDefinition node : written.nodes().values()) {
      String id = node.name().value();
      boolean member = node.kind() == NodeDefinition.Kind.MEMBER;
      nodes.put(
          node.name(),
          new NodeDefinition(
              node.name(),
              node.kind(),
              member ? links(node) : List.of(),
              ofNode(node, CorosyncConf::votes).orElse(node.votes()),
              preferences.getOrDefault(node.name(), 0),
              sets.alone(
                  node.attributes(),
                  id + "-attributes",
                  node.position(),
                  PacemakerImport::attribute),
              resources.utilization(node.utilization(), id, node.position()),
              node.position()));
    }
    Set<String> known = new HashSet<>();
    written.nodes().keySet().forEach(name -> known.add(name.value()));
    corosync.ifPresent(conf -> {
      nodeIds.keySet().stream()
          .flatMap(id -> Optional.ofNullable(conf.nodeIds().get(id)).stream())
          .forEach(known::add);
      conf.links().keySet().stream()
          .filter(name -> !known.contains(name))
          .forEach(name ->
              notes.toDo(
                  start, "corosync.conf has a node " + name + " that is not in the CIB", ""));
    });
    return nodes;
  }

  /** Pacemaker's built-in attributes start with {@code #}. */
  private static void attribute(ImportedSets.Pair pair, SortedMap<String, String> into) {
    if (!pair.name().equals("#id") && !pair.name().equals("#is_dc")) {
      into.put(pair.name(), pair.value());
    }
  }

  private List<String> links(NodeDefinition node) {
    Optional<List<String>> found = ofNode(node, CorosyncConf::links);
    if (found.isEmpty()) {
      notes.toDo(
          node.position(),
          "the addresses of node "
              + node.name()
              + " are unknown, so its name is used as the address",
          "set its address on each network under 'links', or import with --corosync");
    }
    return found.orElseGet(() -> List.of(node.name().value()));
  }

  /** Looks up a node in Corosync's settings, which may identify it by its address. */
  private <T> Optional<T> ofNode(NodeDefinition node, Function<CorosyncConf, Map<String, T>> map) {
    String name = node.name().value();
    return corosync.flatMap(conf -> {
      Stream<String> byId =
          nodeIds.entrySet().stream()
              .filter(entry -> entry.getValue().equals(name))
              .flatMap(entry -> Optional.ofNullable(conf.nodeIds().get(entry.getKey())).stream());
      return Stream.concat(Stream.of(name), byId)
          .flatMap(known -> Optional.ofNullable(map.apply(conf).get(known)).stream())
          .findFirst();
    });
  }

  // ---- tags

  private SortedMap<String, List<ResourceId>> tags() {
    Set<String> used = new HashSet<>();
    written.constraints().forEach(c -> c.named().forEach(name -> used.add(name.value())));
    SortedMap<String, List<ResourceId>> tags = new TreeMap<>();
    written
        .tags()
        .forEach((tag, members) -> {
          SourcePosition position = document.positions().of(tag).orElse(start);
          boolean template = document.templates().contains(tag);
          List<ResourceId> here = new ArrayList<>();
          for (ResourceId member : members) {
            if (resources.names().contains(member)) {
              here.add(member);
            } else if (!template) {
              notes.leftOut(
                  position, member + " in tag " + tag + ": no such resource was imported");
            }
          }
          String name = CibIds.resource(tag).value();
          if (!here.isEmpty() && (!template || used.contains(name))) {
            tags.put(name, here);
            if (!name.equals(tag)) {
              notes.changed(position, "tag '" + tag + "' is named " + name, "");
            }
            if (template) {
              notes.changed(
                  position,
                  "constraints refer to the template "
                      + tag
                      + "; a tag with the same name replaces the template",
                  "");
            }
          }
        });
    return tags;
  }
}
