package ha.host.domain;

import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.xml.XmlTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definition of a VM whose disks are files in one directory, for a host without the cluster.
 */
public record StandaloneVm(VmRecord vm, Path directory) {
  /** The file of a disk, of the seed, or of firmware state. */
  public Path file(VmDevice device) {
    String name =
        device.type() == DeviceType.SEED
            ? "seed.iso"
            : device.name() + (device.type().isFirmware() ? "" : ".raw");
    return directory.resolve(vm.name() + "." + name);
  }

  /** The CD drive is empty, because the ISO is not exported. */
  public String definition() {
    SortedMap<String, String> values = new TreeMap<>(vm.spec().values());
    values.remove(VmSpec.ISO);
    values.remove(VmSpec.FILE_SYSTEM);
    String text =
        VmRenderer.render(
            vm.with(
                new VmSpec(vm.spec().disks(), vm.spec().networks(), vm.spec().cloudInit(), values),
                vm.devices().stream()
                    .filter(device -> !device.detached())
                    .map(device ->
                        device.type() == DeviceType.NETWORK
                            ? device
                            : device.attachedAs(device.name(), file(device).toString()))
                    .toList()));
    return vm.hypervisor() == HypervisorType.XEN
        ? text.replaceFirst("(?m)^device_model_args_.*\n", "")
        : withFiles(XmlTree.parseEditable(text));
  }

  private String withFiles(XmlTree domain) {
    domain
        .first("metadata")
        .orElseThrow()
        .children()
        .removeIf(element -> List.of("ha:vm", "tpm:state").contains(element.name()));
    List<String> files = vm.stored().stream().map(device -> file(device).toString()).toList();
    for (XmlTree disk : domain.all("devices/disk")) {
      String path = disk.attribute("source", "dev");
      if (files.contains(path)) {
        disk.attributes().put("type", "file");
        replace(disk, "<source file='" + path + "'/>");
        // Not every file system has direct I/O.
        disk.first("driver").orElseThrow().attributes().keySet().removeAll(Set.of("cache", "io"));
      }
    }
    for (VmDevice variables : vm.attached(DeviceType.NVRAM)) {
      replace(domain.first("os").orElseThrow(), "<nvram>" + file(variables) + "</nvram>");
    }
    for (VmDevice state : vm.attached(DeviceType.TPM)) {
      replace(
          domain.first("devices/tpm").orElseThrow(),
          "<backend type='emulator' version='2.0' persistent_state='yes'><source type='file' path='"
              + file(state)
              + "'/></backend>");
    }
    return domain.xml();
  }

  private static void replace(XmlTree parent, String xml) {
    XmlTree element = XmlTree.parseEditable(xml);
    parent.children().replaceAll(old -> old.name().equals(element.name()) ? element : old);
  }
}
