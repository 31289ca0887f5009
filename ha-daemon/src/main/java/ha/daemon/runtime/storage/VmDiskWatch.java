package ha.daemon.runtime.storage;

import ha.agents.AttributeSink;
import ha.agents.guest.DiskLocator;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.DiskLocation.StorageClass;
import ha.model.ownership.VmDiskReport;
import ha.model.ownership.VmDiskSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Publishes this node's {@link VmDiskReport}s. */
record VmDiskWatch(NodeName self, DiskLocator locator, AttributeSink attributes) {
  /** Compares with the cluster state, so the next run repeats a lost request. */
  void run(Definitions definitions, ClusterRecord record) {
    var reports = VmDiskReport.all(definitions, record);
    for (VmDiskSource source : VmDiskSource.all(definitions)) {
      SortedMap<NodeName, VmDiskReport> known =
          Objects.requireNonNullElseGet(reports.remove(source.vm()), TreeMap::new);
      Optional<VmDiskReport> next = report(source, known, record);
      if (!next.equals(Optional.ofNullable(known.get(self)))) {
        publish(source.vm(), next);
      }
    }
    reports.forEach((removed, known) -> {
      if (known.containsKey(self)) {
        publish(removed, Optional.empty());
      }
    });
  }

  private Optional<VmDiskReport> report(
      VmDiskSource source, SortedMap<NodeName, VmDiskReport> known, ClusterRecord record) {
    VmDiskReport own = known.getOrDefault(self, new VmDiskReport(List.of(), 0));
    // The definition can be on a file system that another server has mounted.
    List<DiskLocation> disks =
        locator.locate(source).orElse(own.disks()).stream()
            .filter(disk -> disk.storage() != StorageClass.MISSING_FILE)
            .toList();
    boolean othersHaveDisks =
        known.entrySet().stream()
            .anyMatch(other -> !other.getKey().equals(self) && !other.getValue().disks().isEmpty());
    boolean arrived =
        VmDiskReport.lastServer(source.vm(), known, record).equals(Optional.of(self))
            && !VmDiskReport.newest(known).equals(Optional.of(self));
    long ranAt = arrived ? record.position().index() : own.ranAt();
    return !disks.isEmpty() || (othersHaveDisks && ranAt > 0)
        ? Optional.of(new VmDiskReport(disks, ranAt))
        : Optional.empty();
  }

  private void publish(ResourceId vm, Optional<VmDiskReport> report) {
    attributes.order(self, VmDiskReport.attribute(vm), report.map(Json::text), true);
  }
}
