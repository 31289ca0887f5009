package ha.storage.vm;

import ha.model.ownership.GuestIdentity;
import ha.model.vm.HypervisorType;
import java.util.Optional;

/**
 * The definition of a new VM. The UUID, the MAC address, the machine type and the CPU model are
 * fixed here, so that the guest sees the same hardware on both nodes.
 *
 * @param id 32 hexadecimal digits, from which the UUID and the MAC address are derived
 */
public record NewDomain(
    HypervisorType hypervisor,
    String name,
    String id,
    long memoryMib,
    int cpus,
    String machineType,
    String cpuModel,
    String bridge,
    String disk,
    Optional<String> seed,
    Optional<String> iso) {

  /** The boot loader that starts a Xen guest from its own GRUB configuration. */
  public static final String XEN_BOOT_LOADER = "/usr/lib/grub-xen/grub-i386-xen_pvh.bin";

  public static String macAddress(HypervisorType hypervisor, String id) {
    String vendor = hypervisor == HypervisorType.XEN ? "00:16:3e" : "52:54:00";
    return vendor + new GuestIdentity(id).macSuffix();
  }

  /** An RFC 9562 UUID of version 4. */
  public static String uuid(String id) {
    return new GuestIdentity(id).uuid();
  }

  public String definition() {
    return hypervisor == HypervisorType.XEN ? xlConfiguration() : domainXml();
  }

  private String xlConfiguration() {
    String boot =
        iso.isPresent()
            ? "type = \"hvm\"\nboot = \"cd\"\nserial = \"pty\"\nvnc = 1\nvnclisten = \"127.0.0.1\""
            : "type = \"pvh\"\nkernel = \"" + XEN_BOOT_LOADER + "\"";
    String more =
        seed.map(", \"format=raw,vdev=xvdb,access=ro,target=%s\""::formatted).orElse("")
            + iso.map(", \"format=raw,vdev=hdc,access=ro,devtype=cdrom,target=%s\""::formatted)
                .orElse("");
    return """
    name = "%s"
    uuid = "%s"
    %s
    memory = %d
    vcpus = %d
    disk = ["format=raw,vdev=xvda,access=rw,target=%s"%s]
    vif = ["bridge=%s,mac=%s"]
    on_crash = "destroy"
    on_reboot = "restart"
    """
        .formatted(
            name, uuid(id), boot, memoryMib, cpus, disk, more, bridge, macAddress(hypervisor, id));
  }

  /** The guest boots from its disk first, so an installer runs only while that disk is empty. */
  private String domainXml() {
    return """
    <domain type='%s'>
      <name>%s</name>
      <uuid>%s</uuid>
      <memory unit='MiB'>%d</memory>
      <vcpu>%d</vcpu>
      <os><type arch='x86_64' machine='%s'>hvm</type><boot dev='hd'/><boot dev='cdrom'/></os>
      <features><acpi/><apic/></features>
      %s
      <clock offset='utc'/>
      <devices>
        <disk type='block' device='disk'>
          <driver name='qemu' type='raw' cache='none' io='native'/>
          <source dev='%s'/>
          <target dev='vda' bus='virtio'/>
        </disk>
    %s    <interface type='bridge'>
          <source bridge='%s'/><mac address='%s'/><model type='virtio'/>
        </interface>
        <console type='pty'><target type='serial'/></console>
        <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
        <graphics type='vnc'><listen type='socket'/></graphics>
        <video><model type='vga'/></video>
        <input type='tablet' bus='usb'/>
        <rng model='virtio'><backend model='random'>/dev/urandom</backend></rng>
      </devices>
    </domain>
    """
        .formatted(
            hypervisor.text(),
            name,
            uuid(id),
            memoryMib,
            cpus,
            machineType,
            CpuModels.element(cpuModel),
            disk,
            readOnlyDisks(),
            bridge,
            macAddress(hypervisor, id));
  }

  /** The kernels of some cloud images have no SATA driver, so the seed is not a CD. */
  private String readOnlyDisks() {
    String template =
        """
        <disk type='file' device='%s'>
          <driver name='qemu' type='raw'/>
          <source file='%s'%s/>
          <target dev='%s' bus='%s'/><readonly/>
        </disk>
        """
            .indent(4);
    String optional = " startupPolicy='optional'";
    return seed.map(file -> template.formatted("disk", file, "", "vdb", "virtio")).orElse("")
        + iso.map(file -> template.formatted("cdrom", file, optional, "sda", "sata")).orElse("");
  }
}
