package ha.model.yaml;

import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Definitions;
import ha.model.definition.FencingLevel;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.yaml.References.Suffix;
import ha.model.yaml.References.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the whole file, section by section. */
final class DefinitionsReader {
  static final String RESOURCE_DEFAULTS = "resource-defaults";
  static final String OPERATION_DEFAULTS = "operation-defaults";

  private static final Keys FILE = DefinitionKeys.of("file");
  private static final Keys ACCESS = DefinitionKeys.of("access");
  private static final Keys DEFAULTS = DefinitionKeys.of("defaults");

  private final Reading reading;
  private final OptionReader options;

  DefinitionsReader(Reading reading) {
    this.reading = reading;
    this.options = new OptionReader(reading);
  }

  /**
   * What was read, as far as it could be.
   *
   * @param usedDevices those that some level mentions
   * @param clusterPlaces where each key of {@code cluster} stands that is written
   */
  record Result(
      Definitions definitions,
      Set<String> usedDevices,
      Map<String, SourcePosition> clusterPlaces) {}

  Optional<Result> read(Yaml root) {
    return reading
        .values
        .mapping(root, "the file", "cluster:, nodes:, resources: and so on")
        .map(file -> sections(reading.fields(withoutEmpty(file), Fields.WHOLE_FILE, FILE)));
  }

  /** A section that may be missing may be there with nothing in it. */
  private static Yaml.Mapping withoutEmpty(Yaml.Mapping mapping) {
    List<Yaml.Entry> entries =
        mapping.entries().stream()
            .filter(entry ->
                !Yaml.isNull(entry.value())
                    || FILE.find(entry.key()).filter(key -> !key.required()).isEmpty())
            .toList();
    return new Yaml.Mapping(entries, mapping.size(), mapping.position());
  }

  private Result sections(Fields fields) {
    ClusterReader.Cluster cluster = new ClusterReader(reading).read(fields.take("cluster"));
    DeviceReader devices = new DeviceReader(reading);
    NodeReader nodes = new NodeReader(reading, devices);
    fields.mapping("nodes").ifPresent(nodes::read);
    fields.mapping("fence-devices").ifPresent(devices::readDevices);
    fields.sequence("fence-topology").ifPresent(devices::readTopology);
    ResourceReader resources = new ResourceReader(reading);
    fields.mapping("templates").ifPresent(resources::readTemplates);
    fields.mapping("resources").ifPresent(resources::read);
    ConstraintReader constraints = new ConstraintReader(reading);
    fields.sequence("constraints").ifPresent(constraints::read);
    Optional<Fields> defaults = fields.inside("defaults", "defaults", DEFAULTS);
    List<Constraint> all = new ArrayList<>(resources.locations());
    all.addAll(constraints.constraints());
    List<FencingLevel> topology = new ArrayList<>(nodes.levels());
    topology.addAll(devices.topology());
    Definitions definitions =
        new Definitions(
            cluster.settings(),
            cluster.options(),
            nodes.nodes(),
            resources.resources(),
            all,
            devices.devices(),
            topology,
            defaults(
                defaults,
                "resources",
                RESOURCE_DEFAULTS,
                DefinitionKeys.RESOURCE_OPTIONS.and(DefinitionKeys.CLONE_OPTIONS)),
            defaults(defaults, "operations", OPERATION_DEFAULTS, DefinitionKeys.OPERATION_OPTIONS),
            tags(fields.mapping("tags")),
            fields
                .inside("access", "access", ACCESS)
                .map(new AccessReader(reading)::read)
                .orElseGet(TreeMap::new),
            fields.mapping("alerts").map(new AlertReader(reading)::read).orElseGet(TreeMap::new));
    return new Result(definitions, devices.used(), cluster.places());
  }

  /** A mapping, or a list of sets. */
  private List<AttributeSet> defaults(
      Optional<Fields> fields, String key, String id, Keys allowed) {
    OptionReader.ValueReader reader = options.optionsOf(allowed);
    Optional<Yaml> value = fields.flatMap(f -> f.take(key)).filter(v -> !Yaml.isNull(v));
    if (value.isPresent() && value.get() instanceof Yaml.Sequence list) {
      return options.sets(list, id, reader);
    }
    SortedMap<String, String> plain =
        value
            .flatMap(v -> fields.orElseThrow().mapping(key))
            .map(mapping -> options.plain(mapping, reader))
            .orElseGet(TreeMap::new);
    return OptionReader.joined(id, Score.ZERO, plain, List.of());
  }

  private SortedMap<String, List<ResourceId>> tags(Optional<Yaml.Mapping> mapping) {
    SortedMap<String, List<ResourceId>> tags = new TreeMap<>();
    References references = new References(reading);
    for (Yaml.Entry tag : mapping.map(Yaml.Mapping::entries).orElse(List.of())) {
      if (ResourceNames.check(reading, tag.key(), tag.position(), "tag")) {
        List<ResourceId> members =
            reading.values.each(tag.value(), one -> references.read(one, Suffix.NONE)).stream()
                .map(Target::resource)
                .toList();
        tags.put(tag.key(), members);
      }
    }
    return tags;
  }
}
