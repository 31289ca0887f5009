package ha.policy.facts;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Network;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the resources of a bundle. Each replica has a container, an optional virtual IP and, if
 * the bundle has a child, a connection. The child is cloned across the containers.
 */
public record BundleParts(Bundle bundle) {
  private static final String DEFAULT_PORT = "3121";
  private static final Pattern ADDRESS =
      Pattern.compile("(\\d{1,3}\\.\\d{1,3}\\.)(\\d{1,3})\\.(\\d{1,3})");

  /** The name of the guest node in a replica's container. */
  public NodeName guest(int replica) {
    return new NodeName(bundle.id() + "-" + replica);
  }

  /** The part of a container's name before the replica number. */
  public static String containerPrefix(Bundle bundle) {
    return bundle.id() + "-" + bundle.container().runtime() + "-";
  }

  /** The part of a virtual IP's resource name before the IP address. */
  public static String addressPrefix(Bundle bundle) {
    return bundle.id() + "-ip-";
  }

  public ResourceDefinition.Primitive container(int replica) {
    ResourceId id = new ResourceId(containerPrefix(bundle) + replica);
    return watched(
        id, bundle.container().runtime(), new ContainerParameters(bundle, replica).values());
  }

  /** The replica's virtual IP. */
  public Optional<ResourceDefinition.Primitive> address(int replica) {
    return ipAddress(bundle, replica)
        .map(ip -> {
          ResourceId id = new ResourceId(addressPrefix(bundle) + ip.replaceAll("[^\\w.-]", "."));
          TreeMap<String, String> parameters = new TreeMap<>();
          parameters.put("ip", ip);
          Network network = bundle.network().orElseThrow();
          network.hostInterface().ifPresent(name -> parameters.put("nic", name));
          parameters.put("cidr_netmask", network.netmask().orElse("32"));
          return watched(id, "IPaddr2", parameters);
        });
  }

  /** The connection into the replica's container. */
  public Optional<ResourceDefinition.Primitive> connection(int replica) {
    if (bundle.child().isEmpty()) {
      return Optional.empty();
    }
    ResourceId id = new ResourceId(guest(replica).value());
    TreeMap<String, String> parameters = new TreeMap<>();
    ipAddress(bundle, replica).ifPresent(ip -> parameters.put("addr", ip));
    parameters.put("port", controlPort(bundle));
    Map<String, String> options =
        Map.of(OptionNames.Resource.CONTAINER, containerPrefix(bundle) + replica);
    OperationDefinition monitor = ImpliedResources.connectionMonitor(id);
    return Optional.of(
        ImpliedResources.primitive(
            id, RemoteNodes.AGENT, parameters, options, bundle.position(), monitor));
  }

  /** The child as a clone with an instance for each container. */
  public Optional<ResourceDefinition.Clone> child() {
    return bundle
        .child()
        .map(child -> {
          boolean promotable = bundle.container().promotedMax() > 0;
          ResourceId id = new ResourceId(bundle.id() + (promotable ? "-master" : "-clone"));
          TreeMap<String, String> options = new TreeMap<>();
          options.put(OptionNames.Resource.ORDERED, "true");
          options.put(
              OptionNames.Resource.CLONE_MAX, Integer.toString(bundle.container().replicas()));
          options.put(OptionNames.Resource.CLONE_NODE_MAX, Integer.toString(perHost(bundle)));
          options.put(OptionNames.Resource.GLOBALLY_UNIQUE, Boolean.toString(perHost(bundle) > 1));
          if (promotable) {
            options.put(OptionNames.Resource.PROMOTABLE, "true");
            options.put(
                OptionNames.Resource.PROMOTED_MAX,
                Integer.toString(bundle.container().promotedMax()));
          }
          AttributeSet.first(child.options(), OptionNames.Resource.NOTIFY)
              .ifPresent(text -> options.put(OptionNames.Resource.NOTIFY, text));
          AttributeSet set =
              new AttributeSet(id + "-options", Score.INFINITY, Optional.empty(), options);
          return new ResourceDefinition.Clone(
              id, child, List.of(), List.of(set), bundle.position());
        });
  }

  static String controlPort(Bundle bundle) {
    return bundle.network().flatMap(Network::controlPort).orElse(DEFAULT_PORT);
  }

  /** The maximum number of containers per node. Guests on one node need distinct addresses. */
  static int perHost(Bundle bundle) {
    boolean sharesAddress = bundle.child().isPresent() && ipAddress(bundle, 0).isEmpty();
    return sharesAddress ? 1 : bundle.container().replicasPerHost();
  }

  /** The start of the address range, incremented once per preceding replica. */
  static Optional<String> ipAddress(Bundle bundle, int replica) {
    Optional<String> address = bundle.network().flatMap(Network::rangeStart);
    for (int i = 0; i < replica; i++) {
      address = address.flatMap(BundleParts::next);
    }
    return address;
  }

  /** Empty if the address is not IPv4, or if the third octet would overflow. */
  private static Optional<String> next(String address) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int third = Integer.parseInt(parts.group(2));
    int last = Integer.parseInt(parts.group(3));
    if (last < 254) {
      return Optional.of(parts.group(1) + third + "." + (last + 1));
    }
    return third < 255 ? Optional.of(parts.group(1) + (third + 1) + ".1") : Optional.empty();
  }

  private ResourceDefinition.Primitive watched(
      ResourceId id, String type, Map<String, String> parameters) {
    OperationDefinition monitor =
        ImpliedResources.operation(id, "monitor", Duration.ofSeconds(60), Map.of());
    return ImpliedResources.primitive(
        id, "ocf:heartbeat:" + type, parameters, Map.of(), bundle.position(), monitor);
  }
}
