package ha.core.controller.leader;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterUplinks;
import ha.model.outage.Outage;
import ha.model.outage.OutageLog;
import ha.model.outage.ServiceChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Derives the outages of VMs from the uplinks that their nodes report. */
final class UplinkOutages {
  private UplinkOutages() {}

  /** A migration needs no change from here, because the new placement ends the outage. */
  static List<ServiceChange> changes(ClusterRecord record, Instant now) {
    OutageLog log = record.outages();
    if (!ClusterUplinks.hasLoss(record)
        && log.ongoing().values().stream().noneMatch(Outage::unreachable)) {
      return List.of();
    }
    ClusterUplinks uplinks = ClusterUplinks.of(record);
    List<ServiceChange> changes = new ArrayList<>();
    log.services()
        .forEach((vm, service) -> {
          if (service.nodes().size() != 1) {
            return;
          }
          NodeName node = service.nodes().getFirst();
          List<String> lost = uplinks.on(node).lost(vm);
          Outage open = log.ongoing().get(vm);
          if (open == null && !lost.isEmpty()) {
            changes.add(new ServiceChange.UplinkDown(vm, now, node, Phrases.list(lost)));
          } else if (open != null
              && open.unreachable()
              && lost.isEmpty()
              && record.members().containsKey(node)) {
            changes.add(new ServiceChange.UplinkRestored(vm, now));
          }
        });
    return List.copyOf(changes);
  }
}
