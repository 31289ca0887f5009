package ha.model.vm;

import ha.model.ResourceId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The node attributes in which a node reports on its hypervisor. They are absent if unknown. */
public final class HostReport {
  /** The memory in MiB that the cluster's VMs can use in total, including the running ones. */
  public static final String MEMORY = "#vm-memory";

  /** The UUID by which libvirt identifies the host. */
  public static final String UUID = "#vm-host-uuid";

  /** Present while the node does not know yet whether it could start one of the VMs. */
  public static final String UNCHECKED = "#vms-unchecked";

  /**
   * Present while the node's checks of the VMs keep ending without a result. The scheduler ignores
   * it.
   */
  public static final String STALLED = "#vm-check-stalled";

  public static final String SAME_UUID =
      "the nodes have the same host UUID, so libvirt refuses live migration between them";
  public static final String UUID_FIX =
      "set host_uuid_source = \"machine-id\" in /etc/libvirt/libvirtd.conf (or virtqemud.conf),"
          + " check that /etc/machine-id differs between the nodes, and restart the libvirt daemon";

  private HostReport() {}

  public static Optional<Long> memoryMib(Map<String, String> attributes) {
    return Optional.ofNullable(attributes.get(MEMORY))
        .filter(text -> text.matches("\\d{1,12}"))
        .map(Long::valueOf);
  }

  /** Present while the VM needs a passed-through device, which no host check covers. */
  public static String hostDevice(ResourceId vm) {
    return "#host-device/" + vm.base();
  }

  /** One node's report is enough, because the others may be unable to read the VM's file. */
  public static boolean needsHostDevice(
      ResourceId vm, Collection<? extends Map<String, String>> attributes) {
    return attributes.stream().anyMatch(all -> all.containsKey(hostDevice(vm)));
  }

  /** The node attribute that reports how much of a capacity a resource needs. */
  public static String utilization(String kind, ResourceId resource) {
    return "utilization-" + kind + "-" + resource.base();
  }

  /** The largest need that any node reports. */
  public static OptionalLong largestNeed(
      String kind, ResourceId resource, Collection<? extends Map<String, String>> attributes) {
    String name = utilization(kind, resource);
    return attributes.stream()
        .map(all -> all.getOrDefault(name, ""))
        .filter(text -> !text.isEmpty() && text.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong)
        .max();
  }

  /** A VM's memory in bytes. */
  public static Optional<Long> memoryOf(
      ResourceId vm, Collection<? extends Map<String, String>> attributes) {
    return largestNeed("memory", vm, attributes).stream().boxed().findFirst();
  }
}
