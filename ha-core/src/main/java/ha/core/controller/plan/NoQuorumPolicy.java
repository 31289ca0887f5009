package ha.core.controller.plan;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Interprets the option {@code no-quorum-policy}. */
public final class NoQuorumPolicy {
  private NoQuorumPolicy() {}

  /**
   * Whether a node without quorum stops or demotes resources. This includes the policy {@code
   * fence}, so that less is running while the others power this node off. In a two-node cluster, a
   * node keeps its resources, because its peer takes nothing over before it is off.
   */
  public static boolean releasesResources(Definitions definitions) {
    return definitions.nodes().size() > 2
        && switch (policy(definitions)) {
          case "freeze", "ignore" -> false;
          default -> true;
        };
  }

  public static boolean onlyDemotes(Definitions definitions) {
    return policy(definitions).equals("demote");
  }

  private static String policy(Definitions definitions) {
    return definitions.clusterOption(OptionNames.Cluster.NO_QUORUM_POLICY).orElse("stop");
  }

  /** The configuration that a node without quorum plans with. */
  public static Definitions withoutQuorum(Definitions d, boolean stopsAll) {
    List<AttributeSet> options = new ArrayList<>(d.clusterOptions());
    options.addFirst(
        AttributeSet.always(
            "retreat",
            new TreeMap<>(
                Map.of(
                    OptionNames.Cluster.STOP_ALL_RESOURCES,
                    Boolean.toString(stopsAll),
                    OptionNames.Cluster.FENCING,
                    "false"))));
    return d.withClusterOptions(options);
  }
}
