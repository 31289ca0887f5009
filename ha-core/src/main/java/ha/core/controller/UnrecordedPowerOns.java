package ha.core.controller;

import ha.core.controller.event.ControllerEvent.PowerEnded;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OwedPower;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps the results of power-ons until this node leads and can record them. */
final class UnrecordedPowerOns {
  private final SortedMap<NodeName, PowerEnded> results = new TreeMap<>();

  void add(PowerEnded result) {
    results.put(result.node(), result);
  }

  /**
   * Removes all results, and returns those that still apply. If the log has a pending power-on, the
   * result may be that of an earlier fence. A second power-on does no harm.
   */
  List<PowerEnded> take(Set<NodeName> members, ClusterRecord record) {
    List<PowerEnded> current =
        results.values().stream()
            .filter(one -> !members.contains(one.node()) && !OwedPower.isOwed(record, one.node()))
            .toList();
    results.clear();
    return current;
  }
}
