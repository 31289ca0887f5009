package ha.model.yaml.read;

import ha.model.ResourceId;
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
import ha.model.key.Kind;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads bundles: the keys {@code containers} and {@code run}.
 *
 * @param member reads the resource that runs in the containers
 */
public record BundleReader(ReadContext context, Function<Yaml.Entry, Optional<Primitive>> member) {
  public static final String CONTAINERS = "containers";
  public static final String RUN = "run";

  private static final String HAS = "the keys 'containers' and 'run', or resource options";
  private static final Keys INSIDE = DefinitionKeys.of("containers");
  private static final Keys MOUNT = DefinitionKeys.of("mount");
  private static final List<String> NETWORK =
      List.of("first-address", "netmask", "interface", "control-port", "add-hosts", "ports");
  private static final Kind ADDRESS =
      Kind.Form.of(
          LinkAddresses::good,
          "an IPv4 or IPv6 address",
          "192.168.9.10, and set the key 'netmask' separately");
  private static final Kind PORT =
      Kind.Form.of(
          text -> text.matches("\\d{1,5}(-\\d{1,5})?(:\\d{1,5}(-\\d{1,5})?)?"),
          "a host port or port range, optionally followed by a colon and the container port",
          "80, 8080:80 or 8000-8010");

  /** The bundle, or empty after a finding. */
  Optional<Bundle> read(String name, Fields fields, SourcePosition position) {
    for (String key : List.of("agent", "template", "operations", "utilization", "with", "group")) {
      fields.refuse(
          FindingCode.CONFIG_MISPLACED_KEY,
          key,
          "a bundle cannot have '" + key + "'",
          HAS,
          "move this key to the resource under 'run'");
    }
    for (String key : List.of("clone", CloneReader.PROMOTABLE)) {
      fields.refuse(
          FindingCode.CONFIG_MISPLACED_KEY,
          key,
          "a bundle cannot have '" + key + "'",
          HAS,
          "set 'replicas' or 'promoted-max' under 'containers'");
    }
    Optional<Fields> inside = fields.inside(CONTAINERS, "containers of '" + name + "'", INSIDE);
    Optional<Primitive> child = fields.mapping(RUN).flatMap(run -> child(name, run));
    Keys allowed = DefinitionKeys.RESOURCE_OPTIONS;
    List<AttributeSet> options = OptionReader.options(fields, name + "-options", allowed, allowed);
    if (inside.isEmpty()) {
      return Optional.empty();
    }
    Container container = container(inside.get());
    Optional<Network> network = network(inside.get());
    List<Mount> mounts = inside.get().each("mounts", this::mount);
    if (child.isPresent() && network.filter(Network::canBeReached).isEmpty()) {
      inside
          .get()
          .error(
              FindingCode.CONFIG_MISSING_KEY,
              "the cluster has no way to connect to the resource in the containers of '"
                  + name
                  + "'",
              "first-address or control-port",
              "add 'first-address: 192.168.9.10'; the containers get consecutive addresses starting"
                  + " at that address");
    }
    return Optional.of(
        new Bundle(new ResourceId(name), container, network, mounts, child, options, position));
  }

  private Optional<Primitive> child(String name, Yaml.Mapping run) {
    if (run.entries().size() != 1) {
      context.findings.error(
          FindingCode.CONFIG_INVALID_VALUE,
          run.position(),
          "bundle '" + name + "' has " + run.entries().size() + " resources under 'run'",
          "exactly one named resource",
          "remove the key 'run' if the cluster manages nothing inside the containers");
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
            fields.take("first-address").flatMap(a -> context.plain(a, "first-address", ADDRESS)),
            fields.given("netmask"),
            fields.given("interface"),
            fields.given("control-port"),
            fields.givenFlag("add-hosts").orElse(true),
            fields.each(
                "ports", one -> context.plain(one, "a port", PORT).map(BundleReader::port))));
  }

  private static Port port(String text) {
    String[] sides = text.split(":");
    return new Port(sides[0], sides[sides.length - 1]);
  }

  private Optional<Mount> mount(Yaml value) {
    return context.fields(value, "a mount", MOUNT).flatMap(this::mount);
  }

  private Optional<Mount> mount(Fields fields) {
    Optional<String> shared = fields.given("from");
    Optional<String> own = fields.given("own");
    if (shared.isPresent() == own.isPresent()) {
      fields.error(
          shared.isPresent() ? FindingCode.CONFIG_CONFLICTING_KEYS : FindingCode.CONFIG_MISSING_KEY,
          shared.isPresent()
              ? "a mount has both 'from' and 'own'"
              : "a mount has neither 'from' nor 'own'",
          "either 'from' (a directory that all containers share) or 'own' (a subdirectory for each"
              + " container)",
          "write from: /srv/web");
      return Optional.empty();
    }
    String source = shared.or(() -> own).orElse("");
    return fields
        .given("to")
        .map(target -> new Mount(source, own.isPresent(), target, fields.given("options")));
  }
}
