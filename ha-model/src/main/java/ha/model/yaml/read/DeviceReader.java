package ha.model.yaml.read;

import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FenceSuccessor;
import ha.model.definition.FencingLevel;
import ha.model.definition.FencingLevel.Target;
import ha.model.definition.ParameterKeys;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@code fence-devices:}, {@code fence-topology:} and the levels that nodes name. */
record DeviceReader(ReadContext context) {
  /** Parameters refused in clear text. Other names may be device-specific and are not checked. */
  private static final Set<String> SECRETS =
      Set.of("password", "passwd", "passphrase", "secret", "privpass", "login_passwd");

  private static final int MAX_LEVELS = 9;
  private static final Keys DEVICE = DefinitionKeys.of("fence device");
  private static final Keys LEVEL = DefinitionKeys.of("fencing level");
  private static final Pattern AGENT = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

  SortedMap<DeviceId, FenceDeviceDefinition> devices(List<Yaml.Entry> all) {
    SortedMap<DeviceId, FenceDeviceDefinition> devices = new TreeMap<>();
    for (Yaml.Entry entry : all) {
      String owner = "fence device '" + entry.key() + "'";
      if (context.isName(entry, "fence device")) {
        context
            .mapping(entry.value(), owner, entry.key() + ": " + DEVICE.example())
            .flatMap(mapping -> device(entry, new Fields(context, mapping, owner, DEVICE)))
            .ifPresent(device -> devices.put(device.id(), device));
      }
    }
    return devices;
  }

  private Optional<FenceDeviceDefinition> device(Yaml.Entry entry, Fields fields) {
    List<Yaml.Entry> entries = new ArrayList<>(fields.entries("with"));
    entries.addAll(fields.others());
    Keys keys =
        ParameterKeys.ofDevice(fields.entry("agent").flatMap(e -> e.value().asText()).orElse(""));
    SortedMap<String, String> parameters =
        OptionReader.plain(
            entries, new OptionReader.ValueReader(context.findings, keys, this::parameter));
    DeviceId id = new DeviceId(entry.key());
    return fields
        .take("agent")
        .flatMap(value ->
            context.text(value, "agent").filter(a -> isAgent(a, value, parameters.keySet())))
        .map(agent -> new FenceDeviceDefinition(id, agent, parameters, entry.position()));
  }

  private boolean isAgent(String name, Yaml value, Set<String> parameters) {
    if (!AGENT.matcher(name).matches()) {
      context.wrong(
          value,
          "agent",
          "'ipmi', or the name of a fence agent",
          successor(name, parameters).orElse("use a name such as fence_xvm"));
      return false;
    }
    Set<String> builtIn =
        context.catalog.<Set<String>>map(AgentCatalog::fenceAgents).orElse(Set.of());
    boolean unknown = !name.startsWith("fence_") && !builtIn.isEmpty() && !builtIn.contains(name);
    if (unknown) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_AGENT,
          value.position(),
          "there is no built-in fence agent '" + name + "'",
          "a built-in agent, or an agent whose name starts with fence_",
          successor(name, parameters).orElseGet(() -> Spelling.meant(name, builtIn)));
    }
    return !unknown;
  }

  /** Suggests a replacement for another cluster manager's agent name, with or without its class. */
  private static Optional<String> successor(String written, Set<String> parameters) {
    String name = written.substring(written.indexOf(':') + 1);
    Optional<String> itself =
        Optional.of(name).filter(n -> !n.equals(written) && AGENT.matcher(n).matches());
    return FenceSuccessor.of(name)
        .map(known -> {
          String renamed =
              parameters.stream()
                  .filter(p -> !known.parameters().getOrDefault(p, p).equals(p))
                  .map(p -> ", " + known.parameters().get(p) + " instead of " + p)
                  .collect(Collectors.joining());
          return known.agent() + renamed + (known.advice().isEmpty() ? "" : "; " + known.advice());
        })
        .or(() -> itself)
        .map(agent -> "write " + agent);
  }

  private Optional<String> parameter(Yaml.Entry entry) {
    if (SECRETS.contains(entry.key().toLowerCase(Locale.ROOT))) {
      context.findings.error(
          FindingCode.CONFIG_CONTAINS_SECRET,
          entry.position(),
          "'" + entry.key() + "' is a secret, and anyone who can read the configuration can see it",
          "the path of a file that contains the secret and that only root can read",
          "put the secret in a file, and set 'password-file: secrets/NAME'");
      return Optional.empty();
    }
    return new AgentReader(context).isParameterName(entry)
        ? context.text(entry.value(), entry.key())
        : Optional.empty();
  }

  /** Reads a node's {@code fence}: a device, or a list with one element per level. */
  List<FencingLevel> levels(NodeName node, Yaml value) {
    if (value.items().size() > MAX_LEVELS) {
      context.wrong(value, "fence", "at most " + MAX_LEVELS + " levels", "remove some levels");
    }
    List<FencingLevel> levels = new ArrayList<>();
    for (Yaml item : value.items()) {
      List<DeviceId> names = context.each(item, this::name);
      if (!names.isEmpty() && levels.size() < MAX_LEVELS) {
        levels.add(
            new FencingLevel(new Target.Node(node), levels.size() + 1, names, item.position()));
      }
    }
    return levels;
  }

  private Optional<DeviceId> name(Yaml value) {
    return context
        .text(value, "a fence device name")
        .filter(name -> isDevice(name, value.position()))
        .map(DeviceId::new);
  }

  private boolean isDevice(String name, SourcePosition position) {
    Set<String> known = context.names.devices;
    context.usedDevices.add(
        known.contains(name) ? name : Spelling.nearest(name, known).orElse(name));
    return context.isDefined("fence device", name, "fence-devices", known, position)
        && DefinedNames.good(name, 255);
  }

  /** An element of {@code fence-topology}. */
  Optional<FencingLevel> level(Yaml value) {
    return context.fields(value, "a fencing level", LEVEL).flatMap(this::level);
  }

  private Optional<FencingLevel> level(Fields fields) {
    Optional<Target> target = target(fields);
    Optional<Integer> index = fields.given("level").map(Integer::valueOf);
    List<DeviceId> names = fields.each("devices", this::name);
    return target
        .filter(_ -> index.isPresent() && !names.isEmpty())
        .map(nodes -> new FencingLevel(nodes, index.get(), names, fields.position()));
  }

  private Optional<Target> target(Fields fields) {
    Optional<Yaml> node = fields.take("node");
    Optional<Yaml> pattern = fields.take("nodes-matching");
    Optional<String> attribute = fields.given("node-attribute");
    Optional<String> value = fields.given("value");
    long given = Stream.of(node, pattern, attribute).filter(Optional::isPresent).count();
    if (given != 1 || attribute.isPresent() != value.isPresent()) {
      fields.error(
          FindingCode.CONFIG_CONFLICTING_KEYS,
          "a fencing level must select its nodes in exactly one way",
          "one of the keys 'node', 'nodes-matching', or 'node-attribute' together with 'value'",
          "use the form 'node: alice'");
      return Optional.empty();
    }
    if (node.isPresent()) {
      return context.node(node.get()).map(Target.Node::new);
    }
    if (pattern.isPresent()) {
      return fields.given("nodes-matching").map(Target.Pattern::new);
    }
    return attribute.map(name -> new Target.Attribute(name, value.get()));
  }
}
