package ha.model.yaml;

import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Container;
import ha.model.definition.ResourceDefinition.Mount;
import ha.model.definition.ResourceDefinition.Network;
import ha.model.definition.ResourceDefinition.Port;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import ha.model.key.Keys;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads bundles: {@code containers:}, and what is to {@code run:} in each. */
final class BundleReader {
  static final String CONTAINERS = "containers";
  static final String RUN = "run";

  private static final String HAS = "containers, run, and options of resources";
  private static final Keys INSIDE = DefinitionKeys.of("containers");
  private static final Keys MOUNT = DefinitionKeys.of("mount");
  private static final List<String> NETWORK =
      List.of("first-address", "netmask", "interface", "control-port", "add-hosts", "ports");
  private static final Pattern PORT =
      Pattern.compile("(\\d{1,5}(-\\d{1,5})?)(:(\\d{1,5}(-\\d{1,5})?))?");

  private final Reading reading;
  private final OptionReader options;
  private final Function<Yaml.Entry, Optional<Primitive>> member;

  /**
   * A reader.
   *
   * @param member reads what runs in the containers
   */
  BundleReader(
      Reading reading, OptionReader options, Function<Yaml.Entry, Optional<Primitive>> member) {
    this.reading = reading;
    this.options = options;
    this.member = member;
  }

  /** The bundle, or empty after a finding. */
  Optional<Bundle> read(String name, Fields fields, SourcePosition position) {
    for (String key : List.of("agent", "template", "operations", "utilization", "with", "group")) {
      fields.refuse(key, "a bundle has no '" + key + "'", HAS, "move it to the resource under run");
    }
    for (String key : List.of("clone", CloneReader.PROMOTABLE)) {
      fields.refuse(
          key,
          "a bundle has no '" + key + "'",
          HAS,
          "write replicas or promoted-max under containers");
    }
    Optional<Fields> inside = fields.inside(CONTAINERS, "containers of '" + name + "'", INSIDE);
    Optional<Primitive> child = fields.mapping(RUN).flatMap(run -> child(name, run));
    SortedMap<String, String> plain = options.beside(fields, DefinitionKeys.RESOURCE_OPTIONS);
    List<AttributeSet> listed =
        options.listed(fields, name + "-options", DefinitionKeys.RESOURCE_OPTIONS);
    if (inside.isEmpty()) {
      return Optional.empty();
    }
    Container container = container(inside.get());
    Optional<Network> network = network(inside.get());
    List<Mount> mounts = inside.get().each("mounts", this::mount);
    if (child.isPresent() && !reachable(network)) {
      reading.findings.error(
          inside.get().position(),
          "what runs in the containers of '" + name + "' cannot be reached",
          "first-address or control-port",
          "write first-address: 192.168.9.10, from which each container gets its own");
    }
    return Optional.of(
        new Bundle(
            new ResourceId(name),
            container,
            network,
            mounts,
            child,
            OptionReader.joined(name + "-options", Score.ZERO, plain, listed),
            position));
  }

  private Optional<Primitive> child(String name, Yaml.Mapping run) {
    if (run.entries().size() != 1) {
      reading.findings.error(
          run.position(),
          run.entries().size() + " resources are to run in the containers of '" + name + "'",
          "one resource, by its name",
          "remove run where nothing is managed inside the containers");
      return Optional.empty();
    }
    return member.apply(run.entries().getFirst());
  }

  // ---- containers ----------------------------------------------------------------------------

  private static Container container(Fields fields) {
    int promoted = fields.number("promoted-max");
    return new Container(
        fields.text("runtime"),
        fields.text("image"),
        fields.given("replicas").map(Integer::valueOf).orElse(Math.max(1, promoted)),
        fields.number("replicas-per-host"),
        promoted,
        fields.given("network"),
        fields.given("arguments"),
        fields.given("command"));
  }

  private Optional<Network> network(Fields fields) {
    if (NETWORK.stream().noneMatch(fields::has)) {
      return Optional.empty();
    }
    return Optional.of(
        new Network(
            address(fields),
            fields.given("netmask"),
            fields.given("interface"),
            fields.given("control-port"),
            fields.given("add-hosts").map(Boolean::valueOf).orElse(true),
            fields.each("ports", this::port)));
  }

  private Optional<String> address(Fields fields) {
    Optional<String> first = fields.given("first-address");
    return first.filter(text -> {
      boolean good = LinkAddresses.good(text);
      if (!good) {
        fields.wrong(
            "first-address",
            "an IPv4 or IPv6 address",
            "write it as in 192.168.9.10; netmask has a key of its own");
      }
      return good;
    });
  }

  private Optional<Port> port(Yaml value) {
    Optional<String> text = reading.values.text(value, "a port");
    return text.flatMap(written -> {
      var matcher = PORT.matcher(written);
      if (!matcher.matches()) {
        reading.values.wrong(
            value,
            "a port",
            "a port or range of the host, and of the container where it differs",
            "write it as in 80, 8080:80 or 8000-8010");
        return Optional.empty();
      }
      String host = matcher.group(1);
      String container = matcher.group(4);
      return Optional.of(new Port(host, container == null ? host : container));
    });
  }

  private static boolean reachable(Optional<Network> network) {
    return network
        .map(n -> n.rangeStart().isPresent() || n.controlPort().isPresent())
        .orElse(false);
  }

  private Optional<Mount> mount(Yaml value) {
    return reading.fields(value, "a mount", MOUNT).flatMap(this::mount);
  }

  private Optional<Mount> mount(Fields fields) {
    Optional<String> shared = fields.given("from");
    Optional<String> own = fields.given("own");
    if (shared.isPresent() == own.isPresent()) {
      reading.findings.error(
          fields.position(),
          shared.isPresent()
              ? "a mount has both 'from' and 'own'"
              : "a mount lacks 'from' or 'own'",
          "from: the same directory for all, or own: one in which each container has its own",
          "write from: /srv/web");
      return Optional.empty();
    }
    String source = shared.or(() -> own).orElse("");
    return fields
        .given("to")
        .map(target -> new Mount(source, own.isPresent(), target, fields.given("options")));
  }
}
