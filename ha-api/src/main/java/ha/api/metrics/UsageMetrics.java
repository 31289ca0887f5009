package ha.api.metrics;

import ha.api.UsageMessages.GroupSpace;
import ha.api.UsageMessages.MeasuredLoad;
import ha.api.UsageMessages.NodeUsage;
import ha.api.UsageMessages.VmUsage;
import java.util.List;
import java.util.Map;

/** The load and the free space of one server, and the load of the VMs that run there. */
public final class UsageMetrics {
  /** The names and descriptions of {@link MeasuredLoad#values}. */
  private static final List<Map.Entry<String, String>> VALUES =
      List.of(
          Map.entry("cpu_usage_ratio", "Used share of all CPUs, from 0 to 1."),
          Map.entry("memory_used_bytes", "Memory in use on the server."),
          Map.entry("disk_read_bytes_per_second", "Rate at which guests read their disks."),
          Map.entry("disk_written_bytes_per_second", "Rate at which guests write their disks."),
          Map.entry("network_received_bytes_per_second", "Rate at which guests receive."),
          Map.entry("network_sent_bytes_per_second", "Rate at which guests send."));

  private UsageMetrics() {}

  public static String text(NodeUsage usage) {
    MetricFamilies families = new MetricFamilies();
    for (int i = 0; i < VALUES.size(); i++) {
      MetricFamily server =
          families.gauge("had_server_" + VALUES.get(i).getKey(), VALUES.get(i).getValue());
      usage.load().values().get(i).ifPresent(server::add);
      MetricFamily vms =
          families.gauge("had_vm_" + VALUES.get(i).getKey(), VALUES.get(i).getValue());
      for (VmUsage vm : usage.vms()) {
        vm.load().values().get(i).ifPresent(value -> vms.add(value, "vm", vm.vm().value()));
      }
    }
    MetricFamily memory = families.gauge("had_server_memory_bytes", "Installed memory.");
    usage.memoryBytes().ifPresent(bytes -> memory.add(bytes.doubleValue()));
    MetricFamily size =
        families.gauge("had_volume_group_size_bytes", "Size of an LVM volume group.");
    MetricFamily free =
        families.gauge("had_volume_group_free_bytes", "Unallocated space of an LVM volume group.");
    for (GroupSpace group : usage.volumeGroups()) {
      size.add(group.bytes(), "volume_group", group.name());
      free.add(group.freeBytes(), "volume_group", group.name());
    }
    return families.text();
  }
}
