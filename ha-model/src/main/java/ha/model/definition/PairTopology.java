package ha.model.definition;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Classifies a cluster of two servers by the devices that were added to it (ADR 13). */
public final class PairTopology {
  /** The ways to continue if a server's first fencing level fails. Later ones take longer. */
  public enum Fallback {
    NONE,
    /** A second level that switches the power, such as an outlet. */
    POWER_SWITCH,
    /** A witness or a fence disk. */
    TIE_BREAKER
  }

  private PairTopology() {}

  /** Whether there are exactly two voting servers, and at most one witness. */
  public static boolean isPair(Definitions definitions) {
    var nodes = definitions.nodes().values();
    boolean plain = definitions.witnesses().isEmpty();
    return servers(definitions).size() == 2
        && nodes.size() <= 3
        && nodes.stream()
            .allMatch(node -> node.hasLinks() && (plain ? node.votes() > 0 : node.votes() == 1));
  }

  public static List<NodeDefinition> servers(Definitions definitions) {
    return definitions.nodes().values().stream()
        .filter(node -> node.kind() != NodeDefinition.Kind.WITNESS)
        .toList();
  }

  public static Fallback fallback(Definitions definitions) {
    if (!definitions.witnesses().isEmpty()
        || definitions.fenceDevices().values().stream()
            .anyMatch(device -> device.has(DeviceTrait.SELF_FENCING))) {
      return Fallback.TIE_BREAKER;
    }
    return servers(definitions).stream().anyMatch(node -> levels(definitions, node).count() > 1)
        ? Fallback.POWER_SWITCH
        : Fallback.NONE;
  }

  /**
   * Whether the cluster has a tie-breaker, and can keep its VMs running without it. That needs no
   * other fence device, because the takeover window ends without a fence.
   */
  public static boolean canSuspendTieBreaker(Definitions definitions) {
    return isPair(definitions)
        && fallback(definitions) == Fallback.TIE_BREAKER
        && definitions.cluster().lastMan()
        && !definitions.clusterOption(OptionNames.Cluster.FENCING).equals(Optional.of("false"));
  }

  /** Whether the node can be fenced without its own watchdog. */
  public static boolean hasPowerLevel(Definitions definitions, NodeDefinition node) {
    return levels(definitions, node).anyMatch(level -> switchesPower(definitions, level));
  }

  private static boolean switchesPower(Definitions definitions, FencingLevel level) {
    return level.devices().stream()
        .map(id -> definitions.fenceDevices().get(id))
        .allMatch(device -> device != null && !device.has(DeviceTrait.SELF_FENCING));
  }

  private static Stream<FencingLevel> levels(Definitions definitions, NodeDefinition node) {
    return definitions.fencingTopology().stream()
        .filter(level -> level.isFor(node.name(), node.attributes()));
  }
}
