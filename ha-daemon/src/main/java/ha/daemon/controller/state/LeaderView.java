package ha.daemon.controller.state;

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
 */
public record LeaderView(
    Term term,
    Plan plan,
    SortedMap<NodeName, NodeReport> members,
    boolean settled,
    Set<NodeName> waitingFor,
    List<DeferredAction> heldBack,
    FormerConfigurations former) {
  /** A view that cannot look up removed resources. */
  public LeaderView(
      Term term,
      Plan plan,
      SortedMap<NodeName, NodeReport> members,
      boolean settled,
      Set<NodeName> waitingFor,
      List<DeferredAction> heldBack) {
    this(term, plan, members, settled, waitingFor, heldBack, FormerConfigurations.NONE);
  }
}
