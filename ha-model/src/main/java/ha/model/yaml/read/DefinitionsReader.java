package ha.model.yaml.read;

import ha.model.DeviceId;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FencingLevel;
import ha.model.definition.ResourceDefinition;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the whole file, section by section. */
public final class DefinitionsReader {
  public static final String RESOURCE_DEFAULTS = "resource-defaults";
  public static final String OPERATION_DEFAULTS = "operation-defaults";

  private static final Keys FILE = DefinitionKeys.of("file");
  private static final Keys ACCESS = DefinitionKeys.of("access");
  private static final Keys DEFAULTS = DefinitionKeys.of("defaults");

  /** The names that useradd(8) and directory services allow. */
  private static final Pattern WHO =
      Pattern.compile("(user|group):[\\p{L}\\p{N}_][\\p{L}\\p{N}_.@\\\\-]*\\$?");

  private DefinitionsReader() {}

  /** Reads as much of the configuration as possible. */
  public static Optional<Definitions> read(ReadContext context, Yaml root) {
    return context
        .mapping(root, "the file", FILE.example())
        .map(
            file -> sections(context, context.fields(withoutEmpty(file), Fields.WHOLE_FILE, FILE)));
  }

  /** Drops optional sections that are present but empty. */
  private static Yaml.Mapping withoutEmpty(Yaml.Mapping mapping) {
    List<Yaml.Entry> entries =
        mapping.entries().stream()
            .filter(entry ->
                !entry.value().isNull()
                    || FILE.find(entry.key()).filter(key -> !key.required()).isEmpty())
            .toList();
    return new Yaml.Mapping(entries, mapping.position());
  }

  private static Definitions sections(ReadContext context, Fields file) {
    Optional<Fields> cluster =
        file.take("cluster").flatMap(v -> context.fields(v, "cluster", ClusterReader.KEYS));

    List<AttributeSet> options = cluster.map(ClusterReader::options).orElse(List.of());
    DeviceReader fencing = new DeviceReader(context);
    NodeReader nodes = new NodeReader(context, fencing);
    file.mapping("nodes").ifPresent(nodes::read);
    SortedMap<DeviceId, FenceDeviceDefinition> devices =
        fencing.devices(file.entries("fence-devices"));
    List<FencingLevel> topology = new ArrayList<>(nodes.levels());
    file.items("fence-topology").forEach(item -> fencing.level(item).ifPresent(topology::add));
    List<Constraint> constraints = new ArrayList<>();
    Map<ResourceId, ResourceDefinition> resources =
        new ResourceReader(context, constraints).read(file);
    file.items("constraints").forEach(new ConstraintReader(context, constraints)::read);
    Optional<Fields> defaults = file.inside("defaults", "defaults", DEFAULTS);
    return new Definitions(
        ClusterReader.settings(cluster, devices.values()),
        options,
        nodes.nodes(),
        resources,
        constraints,
        devices,
        topology,
        defaults
            .map(all ->
                OptionReader.defaults(all, "resources", RESOURCE_DEFAULTS, CloneReader.OPTIONS))
            .orElse(List.of()),
        defaults
            .map(all ->
                OptionReader.defaults(
                    all, "operations", OPERATION_DEFAULTS, DefinitionKeys.OPERATION_OPTIONS))
            .orElse(List.of()),
        tags(context, file.entries("tags")),
        file.inside("access", "access", ACCESS)
            .map(DefinitionsReader::access)
            .orElseGet(TreeMap::new),
        new AlertReader(context).read(file.entries("alerts")),
        VmReader.read(file, resources.values()),
        BackupReader.read(file));
  }

  private static SortedMap<String, List<ResourceId>> tags(
      ReadContext context, List<Yaml.Entry> all) {
    SortedMap<String, List<ResourceId>> tags = new TreeMap<>();
    for (Yaml.Entry tag : all) {
      if (context.isName(tag, "tag")) {
        tags.put(tag.key(), new References(context).names(tag.value()));
      }
    }
    return tags;
  }

  /** The users and groups that have each role, in addition to root. */
  private static SortedMap<AccessRole, List<String>> access(Fields fields) {
    SortedMap<AccessRole, List<String>> access = new TreeMap<>();
    for (AccessRole role : AccessRole.values()) {
      access.put(role, fields.each(Spelling.of(role), one -> who(fields.context, one)));
    }
    access.values().removeIf(List::isEmpty);
    return access;
  }

  private static Optional<String> who(ReadContext context, Yaml value) {
    Optional<String> who = context.text(value, "a member of this role");
    if (who.isPresent() && !WHO.matcher(who.get()).matches()) {
      boolean bare = WHO.matcher(AccessRole.USER + who.get()).matches();
      String fix =
          bare
              ? "write user:" + who.get() + " or group:" + who.get()
              : "use a value such as group:staff";
      context.wrong(value, "a member of this role", "user:NAME or group:NAME", fix);
      return Optional.empty();
    }
    return who;
  }
}
