package ha.core.api.request;

import static ha.core.api.request.OperatorRequestHandler.accepted;

import ha.api.Order;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.core.call.CallResult.ToCommit;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.StaysOff;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import ha.model.vm.MigrationProgress;
import java.util.ArrayList;
import java.util.List;

/** Withdraws a pending restart, move or fence request, or aborts a live migration. */
record CancelHandler(ApiView situation, Definitions definitions, String author) {
  ToCommit cancel(Order.CancelOrder order) throws Refusal {
    String key = order.request();
    for (ResourceDefinition.Primitive vm : definitions.primitives()) {
      if (key.equals(MigrationProgress.requestKey(vm.id()))) {
        return accepted(
            new MigrationCancellation(situation, vm, author).entries(order.reason()),
            "canceling the live migration of " + vm.id());
      }
    }
    OperatorOverride request =
        situation
            .record()
            .override(key)
            .map(OverrideFact::override)
            .filter(Order.CancelOrder::appliesTo)
            .orElseThrow(() -> notFound(key));
    List<LedgerEntry> entries = new ArrayList<>();
    entries.add(new LedgerEntry.OverrideLifted(situation.at(), key, author, order.reason()));
    if (request instanceof OperatorOverride.FenceWanted fence) {
      requireNotStarted(fence.node());
      if (fence.mode() == FenceMode.OFF) {
        // Otherwise a later fence after a failure would leave the node off.
        entries.add(StaysOff.withdrawn(situation.at(), fence.node(), author));
      }
    }
    return accepted(entries, "canceling the request " + key);
  }

  /** Suggests the requests for a resource or node, if only its name was given. */
  private Refusal notFound(String key) {
    Fix[] meant =
        situation.record().overrides().stream()
            .map(OverrideFact::override)
            .filter(one -> Order.CancelOrder.appliesTo(one) && one.key().endsWith("/" + key))
            .map(one -> Fix.hactl("cancel", one.key()))
            .toArray(Fix[]::new);
    return new Refusal(
        RequestError.NO_SUCH_REQUEST,
        "there is no pending request '" + key + "'",
        meant.length > 0
            ? meant
            : new Fix[] {Fix.hactl("cancel").after("list the pending requests")});
  }

  /**
   * A recorded fence must complete, because a device may have received the command and the node may
   * have let its watchdog expire. A planned fence can be recorded before the cancellation.
   */
  private void requireNotStarted(NodeName node) throws Refusal {
    NodeFact fact = situation.record().node(node);
    if (situation.record().isFenceOrdered(node, fact.incarnation())) {
      throw notCancelable(node, "fencing has already started");
    }
    if (fact.standing() != Standing.MEMBER) {
      throw notCancelable(node, "the node is not online");
    }
    boolean planned =
        situation.plan().actions().stream()
            .anyMatch(action -> action instanceof PlannedAction.Fence f && f.node().equals(node));
    if (planned || !(situation.isSettled() || situation.inMaintenance(definitions))) {
      throw notCancelable(node, "the cluster may be about to start fencing");
    }
  }

  private static Refusal notCancelable(NodeName node, String why) {
    return new Refusal(
        RequestError.FENCE_NOT_CANCELABLE,
        "cannot cancel the request to fence " + node + ": " + why,
        Fix.hactl("fence", "history"));
  }
}
