package ha.membership.ledger;

import ha.model.Incarnation;
import ha.model.NodeName;
import java.util.Map;

/** The incarnation that has outlived its {@code peer}, and no longer needs the witness's vote. */
public record Survivor(NodeName node, Incarnation incarnation, NodeName peer) {
  /** Whether the record stays valid in a term with these members. */
  public boolean lastsWith(Map<NodeName, Incarnation> members) {
    return incarnation.equals(members.get(node)) && !members.containsKey(peer);
  }
}
