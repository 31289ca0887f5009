package ha.agents.libvirt;

import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.agents.vm.HypervisorState;
import ha.agents.vm.VmDefinition;
import ha.model.ClosestName;
import ha.model.system.TextFile;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.StartObstacle;
import ha.model.xml.InvalidXmlException;
import ha.model.xml.XmlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A domain's XML, for {@code hactl vm}. */
public final class LibvirtDefinition implements VmDefinition {
  private final DomainXml xml;

  /**
   * Parses the XML.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public LibvirtDefinition(String text) {
    this.xml = DomainXml.parse(text);
  }

  /** The line of the first syntax error, counted from the first line with text; 0 if none. */
  public static int malformedLine(String text) {
    try {
      DomainXml.parse(text);
      return 0;
    } catch (InvalidXmlException e) {
      return e.line();
    }
  }

  @Override
  public String text() {
    return xml.text();
  }

  @Override
  public long memoryBytes() {
    return xml.memoryBytes();
  }

  @Override
  public int cpus() {
    return Math.clamp(xml.domain("").vcpus(), 1, Integer.MAX_VALUE);
  }

  /** A network or pool disk has no path, and is listed by its name. */
  @Override
  public List<String> writableDisks() {
    return xml.root().all("devices/disk").stream()
        .filter(disk -> disk.first("readonly").isEmpty())
        .flatMap(disk ->
            Stream.of("dev", "file", "name", "volume")
                .flatMap(attribute -> disk.attributes("source", attribute).stream()))
        .toList();
  }

  @Override
  public boolean needsHostDevice() {
    return xml.root().attributes("devices/interface", "type").contains("hostdev")
        || xml.root().all("devices/hostdev").stream()
            .anyMatch(device -> !device.attribute("source", "startupPolicy").equals("optional"));
  }

  @Override
  public Optional<String> uuid() {
    return xml.uuid();
  }

  @Override
  public List<String> writablePaths(Path root) {
    Stream<String> sources =
        Stream.of("devices/disk", "devices/filesystem")
            .flatMap(kind -> xml.root().all(kind).stream())
            .filter(LibvirtDefinition::keepsData)
            .flatMap(device -> device.all("source").stream())
            .flatMap(source ->
                Stream.concat(
                    Stream.of("dev", "file", "dir").flatMap(key -> source.attribute(key).stream()),
                    poolVolume(source, root).stream()));
    return Stream.concat(sources, xml.uefiVariables().map(Path::toString).stream())
        .filter(path -> path.startsWith("/"))
        .toList();
  }

  /** A CD is always read-only, and libvirt discards the writes to a transient disk. */
  private static boolean keepsData(XmlTree device) {
    return device.first("readonly").isEmpty()
        && device.first("transient").isEmpty()
        && !device.attribute("device").equals(Optional.of("cdrom"));
  }

  /** Empty for the pools whose volumes are on the network by their type. */
  private static Optional<String> poolVolume(XmlTree source, Path root) {
    if (source.attribute("pool").isEmpty()) {
      return Optional.empty();
    }
    try {
      Path file = root.resolve("etc/libvirt/storage/" + source.attribute("pool").get() + ".xml");
      XmlTree pool = XmlTree.parse(TextFile.readAny(file));
      return pool.attribute("type")
          .filter(Set.of("dir", "fs", "logical", "disk", "zfs")::contains)
          .flatMap(_ -> pool.text("target/path"))
          .flatMap(directory -> source.attribute("volume").map(name -> directory + "/" + name));
    } catch (IOException | InvalidXmlException e) {
      return Optional.empty(); // The VM cannot start here without its pool.
    }
  }

  @Override
  public List<StartObstacle> requiredPaths() {
    XmlTree root = xml.root();
    List<StartObstacle> paths = new ArrayList<>();
    for (XmlTree source : root.all("devices/disk/source")) {
      if (!source.attribute("startupPolicy").equals(Optional.of("optional"))) {
        source
            .attribute("file")
            .or(() -> source.attribute("dev"))
            .ifPresent(path -> paths.add(StartObstacle.missingFile("disk", path)));
      }
    }
    root.attributes("devices/disk/backingStore/source", "file")
        .forEach(path -> paths.add(StartObstacle.missingFile("backing file", path)));
    root.text("os/loader")
        .map(path ->
            path.equals(FirmwarePackage.OVMF.file())
                ? FirmwarePackage.OVMF.obstacle()
                : StartObstacle.missingFile("firmware", path))
        .ifPresent(paths::add);
    if (xml.tpmDevice().isPresent()) {
      paths.add(FirmwarePackage.SWTPM.obstacle());
      paths.add(FirmwarePackage.SWTPM_TOOLS.obstacle());
    }
    Stream.of("os/kernel", "os/initrd", "os/dtb", "os/acpi/table", "devices/emulator")
        .flatMap(element -> root.text(element).stream())
        .forEach(path -> paths.add(StartObstacle.missingFile("file", path)));
    root.attributes("devices/filesystem/source", "dir")
        .forEach(path -> paths.add(StartObstacle.missingFile("directory", Path.of(path) + "/")));
    interfaces("bridge", "bridge")
        .forEach(name -> paths.add(StartObstacle.missingInterface("bridge", name)));
    interfaces("direct", "dev")
        .forEach(name -> paths.add(StartObstacle.missingInterface("network interface", name)));
    paths.removeIf(path -> !path.subject().startsWith("/"));
    return paths;
  }

  /** The obstacles that libvirt's dry run does not find. */
  public List<StartObstacle> obstacles(HypervisorState host) {
    List<StartObstacle> found = new ArrayList<>();
    interfaces("network", "network").stream()
        .filter(name -> !host.networks().contains(name))
        .forEach(name ->
            found.add(
                StartObstacle.missing(name, "the libvirt network " + name + " is not active")));
    if (xml.root().attribute("type").equals(Optional.of("kvm")) && host.lacksKvm()) {
      found.add(
          StartObstacle.rejected(
              "KVM is not available; enable virtualization in the firmware, and check that /dev/kvm"
                  + " exists"));
    }
    // libvirt passes an unknown model on to QEMU, so only a near miss is certainly a mistake.
    for (String model : xml.root().attributes("devices/interface/model", "type")) {
      ClosestName.to(model, List.of("virtio", "e1000", "e1000e", "rtl8139"))
          .filter(meant -> !meant.equalsIgnoreCase(model))
          .ifPresent(meant ->
              found.add(
                  StartObstacle.rejected(
                      "there is no network model '" + model + "'; write " + meant)));
    }
    return found;
  }

  @Override
  public List<String> hostInterfaces(Path root) {
    List<String> all = new ArrayList<>(interfaces("bridge", "bridge"));
    all.addAll(interfaces("direct", "dev"));
    interfaces("network", "network").forEach(name -> all.addAll(bridgesOf(name, root)));
    return all;
  }

  private static List<String> bridgesOf(String network, Path root) {
    try {
      Path file = root.resolve("etc/libvirt/qemu/networks/" + network + ".xml");
      return XmlTree.parse(TextFile.readAny(file)).attributes("bridge", "name");
    } catch (IOException | InvalidXmlException e) {
      return List.of(); // The start check reports a missing network.
    }
  }

  private List<String> interfaces(String type, String attribute) {
    return xml.root().all("devices/interface").stream()
        .filter(nic -> nic.attribute("type").equals(Optional.of(type)))
        .flatMap(nic -> nic.attributes("source", attribute).stream())
        .toList();
  }

  @Override
  public List<String> errors(String name) {
    return xml.problems(name);
  }

  @Override
  public List<String> macAddresses() {
    return xml.root().attributes("devices/interface/mac", "address");
  }

  @Override
  public boolean hasPassword() {
    return !xml.root().attributes("devices/graphics", "passwd").isEmpty();
  }

  @Override
  public List<GuestDisk> diskFiles() {
    return xml.diskFiles();
  }
}
