package ha.model.yaml;

import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.FenceSuccessor;
import ha.model.definition.FencingLevel;
import ha.model.definition.FencingLevel.Target;
import ha.model.key.Keys;
import ha.model.key.Spelling;
import java.util.ArrayList;
import java.util.HashSet;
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
final class DeviceReader {
  /** Refused in clear text; others are left to the device, whose own names they may be. */
  private static final Set<String> SECRETS =
      Set.of("password", "passwd", "passphrase", "secret", "privpass", "login_passwd");

  private static final int MOST_LEVELS = 9;
  private static final Keys DEVICE = DefinitionKeys.of("fence device");
  private static final Keys LEVEL = DefinitionKeys.of("fencing level");
  private static final Pattern AGENT = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

  private final Reading reading;
  private final SortedMap<DeviceId, FenceDeviceDefinition> devices = new TreeMap<>();
  private final List<FencingLevel> topology = new ArrayList<>();
  private final Set<String> used = new HashSet<>();

  DeviceReader(Reading reading) {
    this.reading = reading;
  }

  SortedMap<DeviceId, FenceDeviceDefinition> devices() {
    return devices;
  }

  List<FencingLevel> topology() {
    return topology;
  }

  /** Names that some level mentions. */
  Set<String> used() {
    return used;
  }

  void readDevices(Yaml.Mapping all) {
    all.entries().forEach(this::device);
  }

  private void device(Yaml.Entry entry) {
    if (!ResourceNames.check(reading, entry.key(), entry.position(), "fence device")) {
      return;
    }
    String owner = "fence device '" + entry.key() + "'";
    Optional<Yaml.Mapping> mapping =
        reading.values.mapping(entry.value(), owner, entry.key() + ": " + DEVICE.example());
    if (mapping.isEmpty()) {
      return;
    }
    Fields fields = new Fields(reading, mapping.get(), owner, DEVICE);
    SortedMap<String, String> parameters = new TreeMap<>();
    fields.mapping("with").ifPresent(w -> w.entries().forEach(e -> parameter(e, parameters)));
    fields.others().forEach(e -> parameter(e, parameters));
    fields
        .take("agent")
        .flatMap(agent -> agent(agent, parameters.keySet()))
        .ifPresent(agent -> {
          DeviceId id = new DeviceId(entry.key());
          devices.put(id, new FenceDeviceDefinition(id, agent, parameters, entry.position()));
        });
  }

  private Optional<String> agent(Yaml value, Set<String> parameters) {
    Optional<String> text = reading.values.text(value, "agent");
    return text.filter(name -> {
      if (!AGENT.matcher(name).matches()) {
        reading.values.wrong(
            value,
            "agent",
            "ipmi, or the name of a fence agent",
            successor(name, parameters).orElse("write it as in fence_xvm"));
        return false;
      }
      Optional<String> unknown =
          reading
              .catalog
              .filter(known -> !name.startsWith("fence_") && !known.fenceAgents().isEmpty())
              .filter(known -> !known.fenceAgents().contains(name))
              .map(known ->
                  successor(name, parameters)
                      .orElseGet(() -> Spelling.meant(name, known.fenceAgents())));
      unknown.ifPresent(fix ->
          reading.findings.error(
              value.position(),
              "there is no built-in fence agent '" + name + "'",
              "a built-in one, or one whose name begins with fence_",
              fix));
      return unknown.isEmpty();
    });
  }

  /** Advice for who names an agent as other cluster managers do, perhaps after its class. */
  private static Optional<String> successor(String written, Set<String> parameters) {
    String name = written.substring(written.indexOf(':') + 1);
    Optional<String> itself =
        Optional.of(name).filter(n -> !n.equals(written) && AGENT.matcher(n).matches());
    return FenceSuccessor.of(name)
        .map(known -> {
          String renamed =
              parameters.stream()
                  .filter(p -> !known.parameters().getOrDefault(p, p).equals(p))
                  .map(p -> ", " + known.parameters().get(p) + " in place of " + p)
                  .collect(Collectors.joining());
          return known.agent() + renamed + (known.advice().isEmpty() ? "" : "; " + known.advice());
        })
        .or(() -> itself)
        .map(agent -> "write " + agent);
  }

  private void parameter(Yaml.Entry entry, SortedMap<String, String> parameters) {
    if (SECRETS.contains(entry.key().toLowerCase(Locale.ROOT))) {
      reading.findings.error(
          entry.position(),
          "'" + entry.key() + "' is a secret, and this file is shown and copied",
          "the name of a file that holds it, readable by root only",
          "write the secret into a file and name that: password-file: secrets/NAME");
      return;
    }
    if (Parameters.goodName(reading, entry)) {
      reading
          .values
          .text(entry.value(), entry.key())
          .ifPresent(text -> parameters.put(entry.key(), text));
    }
  }

  /** The value of a node's {@code fence}: a device, or a list with one level an element. */
  List<FencingLevel> levels(NodeName node, Yaml value) {
    List<Yaml> items = value instanceof Yaml.Sequence list ? list.items() : List.of(value);
    if (items.size() > MOST_LEVELS) {
      reading.values.wrong(value, "fence", "at most " + MOST_LEVELS + " levels", "remove some");
    }
    List<FencingLevel> levels = new ArrayList<>();
    for (Yaml item : items) {
      List<DeviceId> names = reading.values.each(item, this::name);
      if (!names.isEmpty() && levels.size() < MOST_LEVELS) {
        levels.add(
            new FencingLevel(new Target.Node(node), levels.size() + 1, names, item.position()));
      }
    }
    return levels;
  }

  private Optional<DeviceId> name(Yaml value) {
    Optional<String> text = reading.values.text(value, "a fence device's name");
    return text.filter(
            name -> {
              used.add(name);
              boolean known = reading.names.devices().contains(name);
              if (!known) {
                Spelling.nearest(name, reading.names.devices()).ifPresent(used::add);
                reading.undefined(
                    "fence device",
                    name,
                    "fence-devices",
                    reading.names.devices(),
                    value.position());
              }
              return known && Names.good(name, 255);
            })
        .map(DeviceId::new);
  }

  void readTopology(Yaml.Sequence list) {
    list.items()
        .forEach(item -> reading.fields(item, "a fencing level", LEVEL).ifPresent(this::level));
  }

  private void level(Fields fields) {
    Optional<Target> target = target(fields);
    Optional<Integer> index = fields.given("level").map(Integer::valueOf);
    List<DeviceId> names = fields.each("devices", this::name);
    if (target.isPresent() && index.isPresent() && !names.isEmpty()) {
      topology.add(new FencingLevel(target.get(), index.get(), names, fields.position()));
    }
  }

  private Optional<Target> target(Fields fields) {
    Optional<Yaml> node = fields.take("node");
    Optional<Yaml> pattern = fields.take("nodes-matching");
    Optional<String> attribute = fields.given("node-attribute");
    Optional<String> value = fields.given("value");
    long given = Stream.of(node, pattern, attribute).filter(Optional::isPresent).count();
    if (given != 1 || attribute.isPresent() != value.isPresent()) {
      reading.findings.error(
          fields.position(),
          "it is not clear which nodes this fencing level is for",
          "node, or nodes-matching, or node-attribute with value",
          "write it as in node: alice");
      return Optional.empty();
    }
    if (node.isPresent()) {
      return reading.node(node.get()).map(Target.Node::new);
    }
    if (pattern.isPresent()) {
      return fields.given("nodes-matching").map(Target.Pattern::new);
    }
    return attribute.map(name -> new Target.Attribute(name, value.get()));
  }
}
