package ha.agents.xen;

import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.agents.vm.VmDefinition;
import ha.model.system.TextFile;
import ha.model.vm.StartObstacle;
import ha.model.vm.XlSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An {@code xl} configuration, for {@code hactl vm}. */
public record XenDefinition(String text) implements VmDefinition {
  private static final String DEFAULT_BRIDGE = "xenbr0";
  private static final Pattern RUNNING_DISK = Pattern.compile("\"pdev_path\": *\"([^\"]+)\"");

  private XlSettings settings() {
    return XlSettings.read(text);
  }

  private Stream<XlDisk> disks() {
    return settings().list("disk").stream()
        .map(XlDisk::read)
        .filter(disk -> !disk.target().isEmpty());
  }

  @Override
  public boolean needsHostDevice() {
    XlSettings settings = settings();
    return !settings.list("pci").isEmpty() || !settings.list("usbdev").isEmpty();
  }

  /** Whether the guest needs the QEMU that libxl chooses by default. */
  public boolean needsDefaultDeviceModel() {
    XlSettings settings = settings();
    return Stream.of("type", "builder")
            .anyMatch(key -> settings.value(key).equals(Optional.of("hvm")))
        && Stream.of("device_model_override", "device_model_version")
            .allMatch(key -> settings.value(key).isEmpty())
        && settings.number("device_model_stubdomain_override").orElse(0L) == 0;
  }

  @Override
  public Optional<String> uuid() {
    return DomainConfig.read(text).uuid();
  }

  @Override
  public List<StartObstacle> requiredPaths() {
    XlSettings settings = settings();
    List<StartObstacle> paths = new ArrayList<>();
    disks()
        .filter(XlDisk::isLocalPath)
        .forEach(disk -> paths.add(StartObstacle.missingFile("disk", disk.target())));
    // With a boot loader, the kernel and the ramdisk are files of the guest.
    Stream<String> boot =
        settings.value("bootloader").isPresent()
            ? Stream.of("bootloader")
            : Stream.of("kernel", "ramdisk");
    Stream.concat(
            boot,
            Stream.of(
                "firmware", "firmware_override", "bios_path_override", "device_model_override"))
        .flatMap(key -> settings.value(key).stream())
        .filter(path -> path.startsWith("/"))
        .forEach(path -> paths.add(StartObstacle.missingFile("file", path)));
    if (settings.options("vif", "backend").isEmpty()) {
      settings
          .options("vif", "bridge")
          .forEach(name -> paths.add(StartObstacle.missingInterface("bridge", name)));
    }
    return paths;
  }

  @Override
  public List<String> macAddresses() {
    return settings().options("vif", "mac");
  }

  @Override
  public List<String> hostInterfaces(Path root) {
    XlSettings settings = settings();
    if (!settings.options("vif", "backend").isEmpty()) {
      return List.of(); // The bridges are in a driver domain.
    }
    List<String> all = new ArrayList<>(settings.options("vif", "bridge"));
    if (all.size() < settings.list("vif").size()) {
      all.add(defaultBridge(root));
    }
    return List.copyOf(all);
  }

  private static String defaultBridge(Path root) {
    try {
      return XlSettings.read(TextFile.readAny(root.resolve("etc/xen/xl.conf")))
          .value("vif.default.bridge")
          .orElse(DEFAULT_BRIDGE);
    } catch (IOException e) {
      return DEFAULT_BRIDGE;
    }
  }

  @Override
  public long memoryBytes() {
    return DomainConfig.read(text).memoryMib().orElse(0L) << 20;
  }

  @Override
  public int cpus() {
    return Math.clamp(settings().number("vcpus").orElse(1L), 1, Integer.MAX_VALUE);
  }

  @Override
  public List<String> writableDisks() {
    return disks().filter(XlDisk::writable).map(XlDisk::target).toList();
  }

  @Override
  public List<String> writablePaths(Path root) {
    return disks()
        .filter(XlDisk::writable)
        .filter(XlDisk::isLocalPath)
        .map(XlDisk::target)
        .toList();
  }

  @Override
  public List<String> problems(String name) {
    return Stream.concat(
            errors(name).stream(),
            disks()
                .filter(XlDisk::switchesDrbdRole)
                .map(disk ->
                    "the disk %s uses the script block-drbd, which changes DRBD's roles without the cluster; use phy:/dev/drbd/by-res/%s/0"
                        .formatted(disk.target(), disk.target())))
        .toList();
  }

  @Override
  public List<String> errors(String name) {
    Optional<Integer> line = settings().errorLine();
    if (line.isPresent()) {
      return List.of(
          "line "
              + line.get()
              + " of the xl configuration is not KEY = VALUE; check its quotes, commas and"
              + " brackets");
    }
    return DomainConfig.read(text).name().equals(Optional.of(name))
        ? List.of()
        : List.of("the configuration does not set name = \"" + name + "\"");
  }

  @Override
  public boolean hasPassword() {
    XlSettings settings = settings();
    return !settings.options("vfb", "vncpasswd").isEmpty()
        || Stream.of("vncpasswd", "spicepasswd")
            .anyMatch(key -> !settings.value(key).orElse("").isEmpty());
  }

  /**
   * Why this text is not the one from which a domain was started.
   *
   * @param running the output of {@code xl list --long} for that domain
   */
  public Optional<String> difference(String running) {
    DomainConfig config = DomainConfig.read(text);
    return config
        .uuid()
        .filter(uuid -> !running.contains(uuid))
        .map(uuid -> "the running VM does not have the UUID " + uuid)
        .or(() ->
            RUNNING_DISK
                .matcher(running)
                .results()
                .map(match -> match.group(1))
                .filter(disk -> disks().map(XlDisk::target).noneMatch(disk::equals))
                .findFirst()
                .map(disk -> "the running VM also has the disk " + disk));
  }

  @Override
  public List<GuestDisk> diskFiles() {
    return disks()
        .filter(disk -> disk.writable() && disk.isLocalPath())
        .map(disk -> new GuestDisk(disk.target(), /* direct= */ false))
        .toList();
  }
}
