package ha.model.vm;

import java.util.Map;
import java.util.Optional;

/** The node attributes in which a node reports on its hypervisor. They are absent if unknown. */
public final class HostReport {
  /** The memory in MiB that the cluster's VMs can use in total, including the running ones. */
  public static final String MEMORY = "#vm-memory";

  /** The UUID by which libvirt identifies the host. */
  public static final String UUID = "#vm-host-uuid";

  /** Present while the node does not know yet whether it could start one of the VMs. */
  public static final String UNCHECKED = "#vms-unchecked";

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
}
