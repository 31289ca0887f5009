package ha.policy.facts;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.policy.options.AttributeSets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Links remote and guest nodes to their connection resources. */
final class ConnectionReader {
  private ConnectionReader() {}

  /** The implicit connections for resources that contain a guest node. */
  static List<ResourceDefinition.Primitive> implied(DecisionFacts facts) {
    List<ResourceDefinition.Primitive> implied = new ArrayList<>();
    for (ResourceDefinition definition : facts.definitions.resources().values()) {
      for (ResourceDefinition.Primitive holder : RemoteNodes.single(definition)) {
        RemoteNodes.guestIn(holder, facts.rules)
            .ifPresent(guest -> implied.add(connection(facts, guest, holder)));
      }
    }
    return implied;
  }

  private static ResourceDefinition.Primitive connection(
      DecisionFacts facts, NodeName guest, ResourceDefinition.Primitive holder) {
    Map<String, String> given =
        AttributeSets.values(holder.options(), facts.rules.forAgent(holder.agent()));
    TreeMap<String, String> parameters = new TreeMap<>();
    copy(given, "remote-addr", parameters, "addr");
    copy(given, "remote-port", parameters, "port");
    TreeMap<String, String> options = new TreeMap<>();
    options.put(OptionNames.Resource.CONTAINER, holder.id().value());
    copy(given, "remote-allow-migrate", options, OptionNames.Resource.LIVE_MIGRATION);
    copy(given, OptionNames.Resource.MANAGED, options, OptionNames.Resource.MANAGED);
    Map<String, String> start =
        Map.of(OptionNames.Operation.TIMEOUT, given.getOrDefault("remote-connect-timeout", "60s"));
    ResourceId id = new ResourceId(guest.value());
    return ImpliedResources.primitive(
        id,
        RemoteNodes.AGENT,
        parameters,
        options,
        holder.position(),
        ImpliedResources.connectionMonitor(id),
        ImpliedResources.operation(id, "start", Duration.ZERO, start));
  }

  private static void copy(
      Map<String, String> from, String name, Map<String, String> to, String newName) {
    String value = from.get(name);
    if (value != null) {
      to.put(newName, value);
    }
  }

  /** Links the primitive to the node that it connects to, and to its container. */
  static void link(DecisionFacts facts, Resource r) {
    if (RemoteNodes.connects(r.agent())) {
      @Nullable Node node = facts.node(new NodeName(r.id.value()));
      if (node != null && node.remote()) {
        node.connection = Optional.of(r);
        r.remoteNode = Optional.of(node);
      }
    }
    Optional.ofNullable(r.options.get(OptionNames.Resource.CONTAINER))
        .flatMap(facts::named)
        .filter(container -> container.isPrimitive() && container != r)
        .ifPresent(r::liveIn);
  }
}
