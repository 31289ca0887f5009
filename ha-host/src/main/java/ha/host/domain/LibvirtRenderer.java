package ha.host.domain;

import ha.model.key.Spelling;
import ha.model.vm.DiskBus;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.xml.XmlTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes libvirt's domain XML. Every PCIe device has an address, because libvirt would otherwise
 * assign new ones at each start. The reader allows no value that needs XML escapes.
 */
final class LibvirtRenderer implements VmRenderer {
  private static final List<String> RESERVED = List.of("domain", "name", "uuid", "memory", "vcpu");
  private static final List<String> MERGED = List.of("devices", "features", "metadata");
  private static final List<String> SINGLE_DEVICES = List.of("graphics", "video", "memballoon");

  /** Every KVM host has these Hyper-V features, so they do not restrict a migration. */
  private static final String HYPER_V =
      """
      <hyperv>
        <relaxed state='on'/><vapic state='on'/><spinlocks state='on' retries='8191'/>
        <vpindex state='on'/><synic state='on'/><stimer state='on'/>
      </hyperv>
      """;

  /**
   * By default, the guest boots from its disk first, so an installer runs only while that disk is
   * empty.
   */
  private static String generated(VmRecord vm) {
    VmSpec spec = vm.spec();
    FirmwareXml firmware = new FirmwareXml(vm);
    return """
    <domain type='%s'>
      <name>%s</name>
      <uuid>%s</uuid>
      <metadata><ha:vm xmlns:ha='urn:ha:vm'>%s</ha:vm>%s</metadata>
      <memory unit='MiB'>%s</memory>
      <vcpu>%s</vcpu>
      <os><type arch='x86_64' machine='%s'>hvm</type>%s<boot dev='hd'/><boot dev='cdrom'/></os>
      <features><acpi/><apic/>%s</features>
      %s
      <devices>%s</devices>
    </domain>
    """
        .formatted(
            spec.hypervisor().text(),
            vm.name(),
            vm.uuid(),
            StartSettings.of(spec).stamp(),
            firmware.metadata(),
            spec.memoryBytes() >> 20,
            spec.cpus(),
            vm.machineType(),
            firmware.loader(),
            (spec.isWindows() ? HYPER_V : "") + firmware.features(),
            platform(vm),
            devices(vm) + firmware.tpm());
  }

  /**
   * Desktop Windows uses at most two sockets. A suspended guest can neither migrate nor shut down.
   */
  private static String platform(VmRecord vm) {
    String model = vm.spec().cpuModel().orElse(vm.platform().cpuModel());
    boolean windows = vm.spec().isWindows();
    if (vm.convertedFrom().isPresent() && !windows) {
      return CpuModels.element(model) + "<clock offset='utc'/>";
    }
    StringBuilder cpu =
        new StringBuilder("<topology sockets='1' cores='" + vm.spec().cpus() + "' threads='1'/>");
    // A user who changes the model may do so for a host that lacks the recorded features.
    if (model.equals(vm.platform().cpuModel())) {
      vm.platform()
          .cpuFeatures()
          .forEach(name -> cpu.append("<feature policy='require' name='" + name + "'/>"));
    }
    return CpuModels.element(model, cpu.toString())
        + """
        <clock offset='%s'>
          <timer name='rtc' tickpolicy='catchup'/>
          <timer name='pit' tickpolicy='delay'/>
          <timer name='hpet' present='no'/>%s
        </clock>
        <pm><suspend-to-mem enabled='no'/><suspend-to-disk enabled='no'/></pm>
        """
            .formatted(
                windows ? "localtime" : "utc",
                windows ? "<timer name='hypervclock' present='yes'/>" : "");
  }

  private static String devices(VmRecord vm) {
    StringBuilder xml = new StringBuilder();
    vm.devices().stream()
        .filter(device -> !device.detached())
        .sorted(Comparator.comparing(VmDevice::type).thenComparingInt(VmDevice::port))
        .forEach(device -> xml.append(element(vm, device)));
    CdDrive drive = new CdDrive(vm);
    xml.append(drive.exists() ? drive.definition() : "");
    xml.append("<controller type='pci' index='0' model='pcie-root'/>");
    for (int port = 1; port <= PciLayout.PORTS; port++) {
      xml.append("<controller type='pci' index='" + port + "' model='pcie-root-port'/>");
    }
    vm.attached(DeviceType.DISK).stream()
        .map(disk -> DrivePorts.controller(disk, vm.spec().bus(disk.name())))
        .distinct()
        .forEach(xml::append);
    PciLayout layout = PciLayout.of(vm);
    return xml
        + """
        <controller type='usb' model='qemu-xhci'>%s</controller>
        <controller type='virtio-serial'>%s</controller>
        <memballoon model='virtio'>%s</memballoon>
        <console type='pty'><target type='serial'/></console>
        <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
        <graphics type='vnc'><listen type='socket'/></graphics>
        <video><model type='vga'/></video>
        <input type='tablet' bus='usb'/>
        <rng model='virtio'><backend model='random'>/dev/urandom</backend>%s</rng>
        """
            .formatted(
                pci(PciLayout.USB),
                pci(PciLayout.SERIAL),
                pci(layout.balloon()),
                pci(layout.rng()));
  }

  private static String element(VmRecord vm, VmDevice device) {
    return switch (device.type()) {
      case DISK -> disk(vm, device);
      case NVRAM, TPM -> "";
      // The kernels of some cloud images have no SATA driver, so the seed is not a CD.
      case SEED ->
          """
          <disk type='file' device='disk'>
            <driver name='qemu' type='raw'/>
            <source file='%s'/><target dev='%s' bus='virtio'/><readonly/>%s
          </disk>
          """
              .formatted(device.source(), device.address(), pci(device.port()));
      case NETWORK ->
          """
          <interface type='bridge'>
            <source bridge='%s'/><mac address='%s'/><model type='%s'/>%s
          </interface>
          """
              .formatted(
                  device.source(), device.address(), vm.spec().networkModel(), pci(device.port()));
    };
  }

  private static String disk(VmRecord vm, VmDevice disk) {
    boolean converted = vm.convertedFrom().isPresent() && disk.port() == PciLayout.INLINE_DISK;
    DiskBus bus = vm.spec().bus(disk.name());
    return """
    <disk type='%s' device='disk'>
      <driver name='qemu' type='raw' cache='none' io='native'%s/>
      <source %s/><target dev='%s' bus='%s'/>%s%s
    </disk>
    """
        .formatted(
            sourceType(vm),
            vm.spec().flag("discard") ? " discard='unmap'" : "",
            source(vm, disk.source()),
            bus == DiskBus.VIRTIO ? disk.address() : DrivePorts.target(disk),
            Spelling.of(bus),
            converted ? "" : "<serial>" + disk.name() + "</serial>",
            switch (bus) {
              case VIRTIO -> pci(disk.port());
              case SCSI ->
                  "<address type='drive' controller='0' bus='0' target='0' unit='%d'/>"
                      .formatted(DrivePorts.port(disk) - 1);
              case SATA -> "";
            });
  }

  static String sourceType(VmRecord vm) {
    return vm.spec().fileSystem().isPresent() ? "file" : "block";
  }

  /** The attribute that names a disk or the UEFI variables. */
  static String source(VmRecord vm, String path) {
    return (vm.spec().fileSystem().isPresent() ? "file" : "dev") + "='" + path + "'";
  }

  private static String pci(int port) {
    return "<address type='pci' domain='0x0000' bus='0x%02x' slot='0x00' function='0x0'/>"
        .formatted(port);
  }

  private static List<XmlTree> raw(VmRecord vm) {
    XmlTree raw =
        XmlTree.parseEditable("<raw>" + vm.spec().value(VmSpec.RAW).orElse("") + "</raw>");
    if (!raw.text().isEmpty()) {
      throw new IllegalArgumentException("it has text outside of an element");
    }
    return raw.children();
  }

  @Override
  public List<String> problems(VmRecord vm) {
    if (vm.spec().value("xen-type").isPresent()) {
      return List.of("'xen-type' applies only to Xen; remove it, or set hypervisor: xen");
    }
    try {
      return raw(vm).stream()
          .filter(element ->
              RESERVED.contains(element.name())
                  || (element.name().equals("os") && vm.spec().isUefi()))
          .map(
              element -> "the cluster writes <" + element.name() + "> itself; remove it from 'raw'")
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of("'raw' is not valid XML: " + e.getMessage());
    }
  }

  @Override
  public String definition(VmRecord vm) {
    XmlTree domain = XmlTree.parseEditable(generated(vm));
    List<XmlTree> raw = raw(vm);
    // The user's own list of threads may lack the first one.
    if (vm.spec().disks().stream().anyMatch(disk -> vm.spec().bus(disk) != DiskBus.SATA)
        && raw.stream().noneMatch(element -> element.name().startsWith("iothread"))) {
      addIoThread(domain);
    }
    if (vm.spec().value(VmSpec.BOOT).isPresent()) {
      setBootOrder(domain, vm);
    }
    merge(domain, raw);
    if (domain.children().stream().anyMatch(element -> element.name().startsWith("qemu:"))) {
      domain.attributes().put("xmlns:qemu", "http://libvirt.org/schemas/domain/qemu/1.0");
    }
    return domain.xml();
  }

  /**
   * A write to suspended DRBD blocks its thread, which must not be QEMU's main loop. A hot-plugged
   * disk gets the thread at the next start, because the running guest may not have one.
   */
  private static void addIoThread(XmlTree domain) {
    domain.children().add(XmlTree.parseEditable("<iothreads>1</iothreads>"));
    domain.all("devices/disk").stream()
        .filter(disk -> disk.first("readonly").isEmpty())
        .filter(disk -> disk.attribute("target", "bus").equals("virtio"))
        .forEach(disk -> disk.first("driver").orElseThrow().attributes().put("iothread", "1"));
    domain.all("devices/controller").stream()
        .filter(controller -> controller.attribute("type").equals(Optional.of("scsi")))
        .forEach(controller ->
            controller.children().add(XmlTree.parseEditable("<driver iothread='1'/>")));
  }

  /** A hot-plugged device has no place in the order, which the running guest may not have. */
  private static void setBootOrder(XmlTree domain, VmRecord vm) {
    domain.first("os").orElseThrow().children().removeIf(element -> element.name().equals("boot"));
    Map<String, String> names = new HashMap<>();
    vm.attached(DeviceType.DISK).forEach(disk -> names.put(disk.source(), disk.name()));
    vm.attached(DeviceType.NETWORK).forEach(nic -> names.put(nic.address(), nic.name()));
    for (XmlTree device : domain.first("devices").orElseThrow().children()) {
      String name =
          device
              .attribute("device")
              .filter(VmSpec.CDROM::equals)
              .orElse(
                  names.getOrDefault(
                      device.attribute("source", "dev")
                          + device.attribute("source", "file")
                          + device.attribute("mac", "address"),
                      ""));
      int order = vm.bootOrder().indexOf(name) + 1;
      if (order > 0) {
        device.children().add(XmlTree.parseEditable("<boot order='" + order + "'/>"));
      }
    }
  }

  /** A raw element replaces the generated one with its name, but most devices are added. */
  private static void merge(XmlTree parent, List<XmlTree> raw) {
    List<XmlTree> added = new ArrayList<>();
    for (XmlTree element : raw) {
      if (parent.name().equals("domain") && MERGED.contains(element.name())) {
        merge(parent.first(element.name()).orElseThrow(), element.children());
      } else {
        boolean replaces =
            !parent.name().equals("devices") || SINGLE_DEVICES.contains(element.name());
        parent.children().removeIf(old -> replaces && old.name().equals(element.name()));
        added.add(element);
      }
    }
    parent.children().addAll(added);
  }

  @Override
  public String device(VmRecord vm, VmDevice device) {
    return element(vm, device);
  }

  @Override
  public Optional<RunningVm> observe(String output) {
    try {
      XmlTree domain = XmlTree.parseEditable(output);
      SortedMap<String, String> devices = new TreeMap<>();
      StartSettings started = StartSettings.in(domain.text("metadata/ha:vm").orElse(""));
      List<String> targets = domain.attributes("devices/disk/target", "dev");
      for (XmlTree disk : domain.all("devices/disk")) {
        String target = disk.attribute("target", "dev");
        String address = DrivePorts.address(target);
        devices.put(
            started.hasDrives() && !targets.contains(address) ? address : target,
            disk.attribute("source", "dev") + disk.attribute("source", "file"));
      }
      for (XmlTree nic : domain.all("devices/interface")) {
        devices.put(nic.attribute("mac", "address"), nic.attribute("source", "bridge"));
      }
      return Optional.of(new RunningVm(started.values(), devices));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
