package ha.host.domain;

import ha.model.vm.VmRecord;

/**
 * A libvirt domain that only shows whether QEMU starts. It has no disk, and its network port is not
 * connected.
 */
public final class StartTestVm {

  public static final String NAME = "ha-start-test";

  /** It is fixed, so that libvirt reuses its files. */
  public static final String UUID = "68612d73-7461-4274-ad74-657374000001";

  private StartTestVm() {}

  /** The definition, with the hypervisor, machine type and CPU model of {@code model}. */
  public static String like(VmRecord model, boolean confined) {
    return """
    <domain type='%s'>
      <name>%s</name><uuid>%s</uuid><memory unit='MiB'>16</memory>
      <os><type arch='x86_64' machine='%s'>hvm</type></os>
      <features><acpi/><apic/></features>
      %s
      <devices>
        <interface type='ethernet'><model type='virtio'/></interface>
        <graphics type='vnc'><listen type='socket'/></graphics>
        <video><model type='vga'/></video>
      </devices>
      %s
    </domain>
    """
        .formatted(
            model.hypervisor().text(),
            NAME,
            UUID,
            model.machineType(),
            CpuModels.element(model.spec().cpuModel().orElse(model.platform().cpuModel())),
            confined ? "" : "<seclabel type='none'/>");
  }
}
