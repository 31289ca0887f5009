package ha.pacemaker.importing;

import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.List;
import java.util.Map;

/**
 * Reports external programs that still call Pacemaker, and the constraints that they left. Both
 * would prevent a failover.
 */
final class PacemakerLeftovers {
  private static final String BY_HANDLER = "drbd-fence-by-handler";

  /** By agent: the program that must be reconfigured, and how. */
  private static final Map<String, String[]> ASKERS =
      Map.of(
          "ocf:linbit:drbd",
          new String[] {
            "DRBD's fence-peer handler must call ha instead of Pacemaker",
            "in drbd.conf: fence-peer \"/usr/share/ha/drbd/had-fence-peer\"; see"
                + " docs/guides/storage/manual-setup.md"
          },
          "ocf:pacemaker:controld",
          new String[] {
            "the lock manager relies on Pacemaker for fencing",
            "use the agent 'dlm', start Corosync before that agent, and configure 'had-fence-node'"
                + " in dlm.conf; see docs/guides/storage/manual-setup.md"
          });

  private PacemakerLeftovers() {}

  static void note(Definitions written, Notes notes) {
    for (Primitive primitive : written.primitives()) {
      String[] words = ASKERS.get(primitive.agent().toString());
      if (words != null) {
        notes.toDo(primitive.position(), words[0], words[1]);
      }
    }
    for (Constraint constraint : written.constraints()) {
      if (constraint instanceof Constraint.Location l && l.id().startsWith(BY_HANDLER)) {
        notes.toDo(
            l.position(),
            "Pacemaker's DRBD handler left behind the constraint "
                + l.id()
                + ", which blocks promotion permanently",
            "remove the constraint once the replicas are in sync");
      }
    }
    written.nodes().values().forEach(node -> held(node, notes));
  }

  private static void held(NodeDefinition node, Notes notes) {
    for (Map.Entry<String, String> held :
        List.of(Map.entry("standby", "on"), Map.entry("maintenance", "true"))) {
      boolean said =
          node.attributes().stream()
              .map(set -> set.values().getOrDefault(held.getKey(), ""))
              .anyMatch(value -> value.equals(held.getValue()) || value.equals("true"));
      if (said) {
        notes.toDo(
            node.position(),
            node.name()
                + " is in "
                + held.getKey()
                + " because of a node attribute in the configuration; no command can override that"
                + " attribute",
            "remove the attribute and use hactl " + held.getKey());
      }
    }
  }
}
