package ha.core.controller.leader;

import ha.core.controller.plan.PreparedPlan;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.event.ResourceEvents;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Described;
import ha.model.plan.Decision;
import ha.model.plan.PlannedAction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Writes each planned change of a resource to the history once. Plans are made repeatedly while a
 * change is in progress, so only a new destination is reported again.
 */
final class DecisionHistory {
  private final Map<ResourceId, Optional<NodeName>> told = new TreeMap<>();

  /** The entries for the changes that are new in this plan. */
  List<LedgerEntry> of(PreparedPlan prepared, Instant now) {
    List<Decision> news = new ArrayList<>();
    for (Decision d : prepared.plan().decisions()) {
      if (d.blocked()
          || d.kind() == Decision.Kind.STAY
          || d.kind() == Decision.Kind.REMAIN_STOPPED) {
        told.remove(d.resource());
      } else if (!d.to().equals(told.get(d.resource()))) {
        told.put(d.resource(), d.to());
        news.add(d);
      }
    }
    // The history would drop the others immediately.
    return news.stream()
        .skip(Math.max(0, news.size() - ClusterRecord.HISTORY_KEPT))
        .map(d -> entry(d, isProbed(d.resource(), prepared), now))
        .toList();
  }

  private static boolean isProbed(ResourceId resource, PreparedPlan prepared) {
    return IntStream.of(prepared.operationsOn(resource))
        .mapToObj(prepared.plan().actions()::get)
        .anyMatch(action -> action instanceof PlannedAction.Operation o && o.key().probes());
  }

  /** A plan assumes that its probes find nothing, which is wrong after a daemon restart. */
  private static LedgerEntry entry(Decision d, boolean probed, Instant now) {
    String why = d.reasons().isEmpty() ? "" : d.reasons().getFirst().text();
    if (probed && d.from().isEmpty()) {
      why = "only if it is not running yet" + (why.isEmpty() ? "" : "; " + why);
    }
    Described planned =
        new ResourceEvents.ActionPlanned(d.resource(), d.kind(), d.from(), d.to(), why);
    return LedgerEntry.Noted.of(now, planned, Optional.of(d.resource()), d.to().or(d::from));
  }
}
