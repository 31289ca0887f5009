package ha.model.yaml.read;

import ha.model.NodeName;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.FencingLevel;
import ha.model.definition.NodeDefinition;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import ha.model.key.Kind;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code nodes:}. */
public final class NodeReader {
  public static final int MAX_LINKS = 8;

  private static final int LONGEST_NAME = 63;
  private static final Keys KEYS = DefinitionKeys.of("node");
  private static final Kind ADDRESS =
      Kind.Form.of(
          LinkAddresses::good,
          "an IPv4 or IPv6 address, or a host name",
          "10.0.0.1, without a port");

  private final ReadContext context;
  private final DeviceReader devices;
  private final SortedMap<NodeName, NodeDefinition> nodes = new TreeMap<>();
  private final SortedMap<NodeName, List<FencingLevel>> levels = new TreeMap<>();
  private final Map<String, SourcePosition> addresses = new HashMap<>();

  NodeReader(ReadContext context, DeviceReader devices) {
    this.context = context;
    this.devices = devices;
  }

  SortedMap<NodeName, NodeDefinition> nodes() {
    return nodes;
  }

  /** Levels that nodes name, by node and in order of preference. */
  List<FencingLevel> levels() {
    return levels.values().stream().flatMap(List::stream).toList();
  }

  void read(Yaml.Mapping all) {
    all.entries().forEach(this::node);
    if (all.entries().isEmpty()) {
      context.wrong(all, "nodes", "at least one node", "");
    }
  }

  private void node(Yaml.Entry entry) {
    boolean good = goodName(entry);
    NodeName name = new NodeName(good ? entry.key() : DefinedNames.repaired(entry.key()));
    context
        .fields(entry.value(), "node '" + entry.key() + "'", KEYS)
        .map(fields -> node(name, fields, entry.position()))
        .filter(node -> good)
        .ifPresent(node -> nodes.put(name, node));
  }

  private NodeDefinition node(NodeName name, Fields fields, SourcePosition position) {
    NodeDefinition.Kind kind = fields.word("kind", NodeDefinition.Kind.class);
    fields.take("fence").ifPresent(value -> levels.put(name, devices.levels(name, value)));
    return new NodeDefinition(
        name,
        kind,
        links(fields, kind),
        fields.number("votes"),
        fields.number("preference"),
        OptionReader.under(fields, "attributes", name.value(), Keys.NONE, this::attribute),
        OptionReader.utilization(fields, name.value()),
        position);
  }

  private boolean goodName(Yaml.Entry entry) {
    String name = entry.key();
    boolean good =
        DefinedNames.good(name, LONGEST_NAME) && name.indexOf(':') < 0 && name.indexOf('@') < 0;
    if (!good) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          entry.position(),
          "node name '" + name + "' is too long or contains invalid characters",
          "1 to 63 characters: letters, digits, '.', '_' or '-'",
          "write " + DefinedNames.repaired(name).replace(':', '-').replace('@', '-'));
    }
    return good;
  }

  private Optional<String> attribute(Yaml.Entry entry) {
    return context.text(entry.value(), "attribute " + entry.key());
  }

  private List<String> links(Fields fields, NodeDefinition.Kind kind) {
    if (kind == NodeDefinition.Kind.REMOTE && !fields.has("links")) {
      return List.of();
    }
    Optional<Yaml.Sequence> list = fields.sequence("links");
    if (list.isEmpty()) {
      return List.of();
    }
    List<Yaml> items = list.get().items();
    if (items.size() > MAX_LINKS || (items.isEmpty() && kind != NodeDefinition.Kind.REMOTE)) {
      context.findings.error(
          FindingCode.CONFIG_LINKS_MISMATCH,
          list.get().position(),
          fields.owner() + " has " + items.size() + " links",
          "1 to " + MAX_LINKS + " addresses",
          items.isEmpty() ? "add the node's address on each link" : "remove some links");
    }
    List<String> links = new ArrayList<>();
    for (Yaml item : items) {
      Optional<String> address = context.plain(item, "a link address", ADDRESS);
      address.ifPresent(good -> claim(good, item));
      links.add(address.orElse("")); // Invalid links count too, to avoid a second error.
    }
    return List.copyOf(links);
  }

  private void claim(String address, Yaml value) {
    if (LinkAddresses.isName(address)) {
      context.findings.warning(
          FindingCode.CONFIG_LINK_HOSTNAME,
          value.position(),
          "'"
              + address
              + "' is a host name, so the daemon cannot start when name resolution is not working",
          "an IP address",
          "use the IP address, such as 10.0.0.1");
    }
    SourcePosition earlier = addresses.putIfAbsent(address, value.position());
    if (earlier != null) {
      context.findings.error(
          FindingCode.CONFIG_ADDRESS_CONFLICT,
          value.position(),
          "address " + address + " is already used on line " + earlier.line(),
          "a different address for each link of each node",
          "");
    }
  }
}
