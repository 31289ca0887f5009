package ha.model.yaml.write;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.ClusterSettings;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Location;
import ha.model.definition.Definitions;
import ha.model.definition.DetectionBounds;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FencingLevel;
import ha.model.definition.FencingLevel.Target;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition;
import ha.model.key.Spelling;
import ha.model.yaml.read.ClusterReader;
import ha.model.yaml.read.DefinitionsReader;
import ha.model.yaml.read.ResourceReader;
import ha.model.yaml.syntax.YamlEmitter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes a configuration as YAML in its shortest form. Reading the result gives an equal
 * configuration, except for positions, and equal configurations give equal text. It serves imports,
 * which have no typed VMs; {@link ha.model.vm.VmSpec#toYaml} writes those.
 */
public final class YamlWriter {
  private final Definitions definitions;
  private final Wishes wishes;

  private YamlWriter(Definitions definitions) {
    this.definitions = definitions;
    this.wishes = Wishes.of(definitions);
  }

  /** The YAML text of the configuration. */
  public static String write(Definitions definitions) {
    return YamlEmitter.document(new YamlWriter(definitions).root());
  }

  private Map<String, Object> root() {
    List<FencingLevel> levels = definitions.fencingTopology();
    int own = levelsOfNodes();
    List<Constraint> constraints = definitions.constraints();
    Map<String, Object> defaults = new LinkedHashMap<>();
    SetWriter.values(
        defaults, "resources", definitions.resourceDefaults(), DefinitionsReader.RESOURCE_DEFAULTS);
    SetWriter.values(
        defaults,
        "operations",
        definitions.operationDefaults(),
        DefinitionsReader.OPERATION_DEFAULTS);
    Map<String, Object> tags = new TreeMap<>();
    definitions
        .tags()
        .forEach((tag, of) -> tags.put(tag, of.stream().map(ResourceId::value).toList()));
    MappingWriter access = new MappingWriter("access");
    definitions.access().forEach((role, who) -> access.put(Spelling.of(role), who));
    Map<String, Object> alerts = new LinkedHashMap<>();
    definitions.alerts().forEach((name, alert) -> alerts.put(name, AlertWriter.alert(alert)));
    return new MappingWriter("file")
        .put("cluster", cluster())
        .put("nodes", nodes(levels.subList(0, own)))
        .put("fence-devices", devices(), Map.of())
        .put("fence-topology", levels.stream().skip(own).map(this::level).toList())
        .put("templates", ResourceWriter.templates(definitions.primitives()), Map.of())
        .put("resources", resources(), Map.of())
        .put(
            "constraints",
            new ConstraintWriter(definitions)
                .all(constraints.subList(wishes.count(), constraints.size())))
        .put("defaults", defaults, Map.of())
        .put("tags", tags, Map.of())
        .put("access", access.map(), Map.of())
        .put("alerts", alerts, Map.of())
        .map();
  }

  private Map<String, Object> cluster() {
    ClusterSettings settings = definitions.cluster();
    Optional<DetectionBounds> bounds = settings.bounds().filter(DetectionBounds::written);
    MappingWriter written = new MappingWriter("cluster").put("name", settings.name());
    if (!settings.range().equals(DetectionBounds.USUAL)) {
      // Write even the default, because an explicit value makes the timeout fixed.
      written.map().put("detection", Durations.text(settings.detection()));
    }
    Map<String, Object> map =
        written
            .put("detection-min", bounds.map(DetectionBounds::least))
            .put("detection-max", bounds.map(DetectionBounds::most))
            .put("detection-decay", bounds.map(DetectionBounds::patience))
            .put("heartbeat", settings.heartbeat())
            .put(
                "lease",
                Optional.of(settings.lease())
                    .filter(
                        _ -> !settings.range().leaveChoice() && settings.minimumLease().isEmpty()))
            .put("port", settings.port())
            .put("startup-wait", settings.startupWait())
            .put("last-man-standing", settings.lastMan())
            .map();
    // Write even the default, because older releases have a different one.
    settings.writtenFenceDelay().ifPresent(delay -> map.put("fence-delay", Durations.text(delay)));
    SetWriter.options(
        map, definitions.clusterOptions(), ClusterReader.OPTIONS_ID, Score.ZERO, values -> true);
    return map;
  }

  /** The number of leading levels that can be written at their nodes without changing the order. */
  private int levelsOfNodes() {
    Optional<NodeName> current = Optional.empty();
    int index = 0;
    int count = 0;
    for (FencingLevel level : definitions.fencingTopology()) {
      if (!(level.target() instanceof Target.Node of)
          || !definitions.nodes().containsKey(of.name())) {
        return count;
      }
      boolean same = current.filter(of.name()::equals).isPresent();
      boolean next = current.isEmpty() || current.get().compareTo(of.name()) < 0;
      index = same ? index + 1 : 1;
      if (!(same || next) || level.index() != index) {
        return count;
      }
      current = Optional.of(of.name());
      count++;
    }
    return count;
  }

  private Map<String, Object> nodes(List<FencingLevel> levels) {
    Map<String, Object> nodes = new LinkedHashMap<>();
    for (NodeDefinition node : definitions.nodes().values()) {
      String name = node.name().value();
      List<Object> fence =
          levels.stream()
              .filter(level -> level.target().equals(new Target.Node(node.name())))
              .map(level -> devices(level.devices()))
              .toList();
      Map<String, Object> map =
          new MappingWriter("node")
              .put("kind", node.kind())
              .put("links", node.links())
              .put("fence", fence)
              .put("votes", node.votes())
              .put("preference", node.preference())
              .map();
      SetWriter.values(map, "attributes", node.attributes(), name + "-attributes");
      ResourceWriter.utilization(map, node.utilization(), name);
      nodes.put(name, map);
    }
    return nodes;
  }

  private static Object devices(List<DeviceId> devices) {
    List<String> names = devices.stream().map(DeviceId::value).toList();
    return names.size() == 1 ? names.getFirst() : names;
  }

  private Map<String, Object> devices() {
    Map<String, Object> devices = new LinkedHashMap<>();
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      Map<String, Object> map = new LinkedHashMap<>();
      map.put("agent", device.agent());
      Map<String, String> parameters = device.parameters();
      if (parameters.containsKey("agent") || parameters.containsKey("with")) {
        map.put("with", parameters);
      } else {
        map.putAll(parameters);
      }
      devices.put(device.id().value(), map);
    }
    return devices;
  }

  private Object level(FencingLevel level) {
    MappingWriter written = new MappingWriter("fencing level");
    switch (level.target()) {
      case Target.Node node -> written.put("node", node.name());
      case Target.Pattern pattern -> written.put("nodes-matching", pattern.expression());
      case Target.Attribute attribute ->
          written.put("node-attribute", attribute.attribute()).put("value", attribute.value());
    }
    return written.put("level", level.index()).put("devices", level.devices()).map();
  }

  private Map<String, Object> resources() {
    Map<String, Object> resources = new LinkedHashMap<>();
    for (ResourceDefinition resource : definitions.resources().values()) {
      ResourceId name = ResourceWriter.name(resource);
      Map<String, Object> map = ResourceWriter.resource(resource);
      map.putAll(wishes.byResource().getOrDefault(name, Map.of()));
      resources.put(name.value(), map);
    }
    return resources;
  }

  /** The leading location constraints, which are written at their resources. */
  private record Wishes(int count, Map<ResourceId, Map<String, Map<String, Object>>> byResource) {

    static Wishes of(Definitions definitions) {
      List<ResourceId> order =
          definitions.resources().values().stream().map(ResourceWriter::name).toList();
      Map<ResourceId, Map<String, Map<String, Object>>> found = new LinkedHashMap<>();
      int count = 0;
      int reached = 0;
      for (Constraint constraint : definitions.constraints()) {
        Optional<Wish> wish = Wish.of(constraint);
        int place = wish.map(w -> 2 * order.indexOf(w.resource) + (w.avoids() ? 1 : 0)).orElse(-1);
        if (place < reached) {
          break;
        }
        wish.ifPresent(w ->
            found
                .computeIfAbsent(w.resource, name -> new LinkedHashMap<>())
                .computeIfAbsent(w.key(), key -> new LinkedHashMap<>())
                .put(w.node.value(), w.text()));
        reached = place;
        count++;
      }
      return new Wishes(count, found);
    }
  }

  /** One node under {@code prefers} or {@code avoids}. */
  private record Wish(ResourceId resource, NodeName node, Score score) {
    boolean avoids() {
      return score.compareTo(Score.ZERO) < 0;
    }

    String key() {
      return avoids() ? "avoids" : "prefers";
    }

    String text() {
      if (score.isInfinite()) {
        return "always";
      }
      return score.isMinusInfinite() ? "never" : Integer.toString(Math.abs(score.value()));
    }

    static Optional<Wish> of(Constraint constraint) {
      return constraint instanceof Location location
              && location.resources() instanceof Constraint.Selector.Ids ids
              && ids.ids().size() == 1
              && location.role().isEmpty()
              && location.discovery() == Constraint.Discovery.ALWAYS
              && location.preference() instanceof Constraint.Preference.OfNode of
              && !of.score().equals(Score.ZERO)
          ? Optional.of(new Wish(ids.ids().getFirst(), of.node(), of.score()))
              .filter(wish -> location.id().equals(wish.id()))
          : Optional.empty();
    }

    private String id() {
      return ResourceReader.wishId(resource.value(), key(), node);
    }
  }
}
