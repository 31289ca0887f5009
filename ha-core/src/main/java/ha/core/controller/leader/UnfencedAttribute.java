package ha.core.controller.leader;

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
public final class UnfencedAttribute {
  public static final String ATTRIBUTE = "#unfenced";

  private UnfencedAttribute() {}

  /** The attribute value that marks this incarnation as unfenced. */
  public static String write(Incarnation incarnation) {
    return incarnation.toString();
  }

  /** Whether this incarnation is unfenced or needs no unfencing. */
  static boolean is(
      NodeName node, Incarnation incarnation, Definitions definitions, ClusterRecord record) {
    return FenceTopology.unfencing(definitions, node).isEmpty()
        || write(incarnation)
            .equals(
                record
                    .attributes()
                    .getOrDefault(node, Collections.emptySortedMap())
                    .get(ATTRIBUTE));
  }
}
