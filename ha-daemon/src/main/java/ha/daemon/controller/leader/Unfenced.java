package ha.daemon.controller.leader;

import ha.fencing.FenceTopology;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.util.Collections;

/**
 * Some fence devices revoke disk access, which must be restored when the node joins. The node
 * unfences itself and then sets this attribute. No resource starts there before that.
 */
public final class Unfenced {
  public static final String ATTRIBUTE = "#unfenced";

  private Unfenced() {}

  /** The attribute value that marks this incarnation as unfenced. */
  public static String write(Incarnation life) {
    return life.toString();
  }

  /** Whether this incarnation is unfenced or needs no unfencing. */
  static boolean is(
      NodeName node, Incarnation life, Definitions definitions, ClusterRecord record) {
    return FenceTopology.unfencing(definitions, node).isEmpty()
        || write(life)
            .equals(
                record
                    .attributes()
                    .getOrDefault(node, Collections.emptySortedMap())
                    .get(ATTRIBUTE));
  }
}
