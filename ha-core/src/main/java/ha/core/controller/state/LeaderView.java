package ha.core.controller.state;

import ha.model.NodeName;
import ha.model.Term;
import ha.model.plan.Plan;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The state that only the leader has.
 *
 * @param settled no action is planned or in progress
 * @param waitingFor nodes that are given time to join before the first plan
 * @param restarting see {@link Now}
 */
public record LeaderView(
    Term term,
    Plan plan,
    SortedMap<NodeName, NodeReport> members,
    boolean settled,
    Set<NodeName> waitingFor,
    List<DeferredAction> heldBack,
    FormerConfigurations former,
    Set<NodeName> restarting) {

  /** Whether the node is lost, and the leader waits for its daemon instead of fencing it. */
  public boolean awaitsRestart(NodeName node) {
    return restarting.contains(node) && !members.containsKey(node);
  }
}
