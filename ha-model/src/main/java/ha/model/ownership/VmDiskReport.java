package ha.model.ownership;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.event.ResourceEvents;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LastingAttributes;
import ha.model.outage.Outage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A server's report on the disks of one VM. It is a lasting node attribute, because a failover
 * needs it when that server is lost.
 *
 * @param ranAt the log index at which this server became the VM's last server; 0 if it never was
 */
public record VmDiskReport(List<DiskLocation> disks, long ranAt) {
  /** The first format in which the servers report their disks. */
  public static final int FORMAT = 11;

  private static final String PREFIX = "#vm-disks/";

  public VmDiskReport {
    disks = List.copyOf(disks);
  }

  /** The name of the attribute, without the prefix of {@link LastingAttributes}. */
  public static String attribute(ResourceId vm) {
    return PREFIX + vm.base();
  }

  /** The reports by VM and server, including those on removed VMs. */
  public static SortedMap<ResourceId, SortedMap<NodeName, VmDiskReport>> all(
      Definitions definitions, ClusterRecord record) {
    String prefix = LastingAttributes.named(PREFIX);
    SortedMap<ResourceId, SortedMap<NodeName, VmDiskReport>> all = new TreeMap<>();
    for (NodeName node : definitions.servers()) {
      for (Map.Entry<String, String> attribute :
          record.attributes().getOrDefault(node, Collections.emptySortedMap()).entrySet()) {
        if (attribute.getKey().startsWith(prefix)) {
          try {
            VmDiskReport report = Json.read(attribute.getValue(), VmDiskReport.class);
            var vm = new ResourceId(attribute.getKey().substring(prefix.length()));
            all.computeIfAbsent(vm, _ -> new TreeMap<>()).put(node, report);
          } catch (IllegalArgumentException e) {
            // An OCF script can set any attribute.
          }
        }
      }
    }
    return all;
  }

  /** The server on which the VM runs or last ran; empty if that is unknown. */
  public static Optional<NodeName> lastServer(
      ResourceId vm, SortedMap<NodeName, VmDiskReport> reports, ClusterRecord record) {
    List<NodeName> running = record.outages().nodes(vm);
    if (running.size() == 1) {
      return Optional.of(running.getFirst());
    }
    // The history also knows a VM that was stopped before the first report.
    return newest(reports)
        .or(() -> Optional.ofNullable(record.outages().ongoing().get(vm)).map(Outage::node))
        .or(() ->
            record.history().reversed().stream()
                .filter(event -> event.resource().equals(Optional.of(vm)))
                .filter(event ->
                    event.is(ResourceEvents.ServiceStarted.class)
                        || event.is(ResourceEvents.OutageEnded.class))
                .flatMap(event -> event.node().stream())
                .findFirst());
  }

  /** The server that has most recently reported itself as the VM's last one. */
  public static Optional<NodeName> newest(SortedMap<NodeName, VmDiskReport> reports) {
    return reports.entrySet().stream()
        .filter(report -> report.getValue().ranAt() > 0)
        .max(Comparator.comparingLong(report -> report.getValue().ranAt()))
        .map(Map.Entry::getKey);
  }
}
