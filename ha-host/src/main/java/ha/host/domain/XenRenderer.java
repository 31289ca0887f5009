package ha.host.domain;

import ha.model.json.Json;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes an {@code xl} configuration. The reader allows no value that needs escapes. */
public final class XenRenderer implements VmRenderer {
  /** The boot loader that starts a PVH guest from its own GRUB configuration. */
  public static final String BOOT_LOADER = "/usr/lib/grub-xen/grub-i386-xen_pvh.bin";

  private static final String TYPE = "xen-type";
  private static final String HVM = "hvm";
  private static final List<String> EMULATED_DISKS = List.of("xvda", "xvdb", "xvdc", "xvdd");
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?m)(?:^|;)\\h*(name|uuid|type|builder|memory|vcpus|disk|vif|device_model_args_(?:pv|hvm))\\h*=");

  private record XlDomain(Optional<XlDevices> config) {}

  private record XlDevices(List<Map<String, Object>> disks, List<Map<String, Object>> nics) {}

  public XenRenderer() {}

  /** The type is recorded, so that it stays when the user removes the ISO after an installation. */
  public static VmPlatform platform(VmSpec spec) {
    return new VmPlatform(
            spec.value(TYPE).orElse(spec.iso().isPresent() ? HVM : "pvh"), "", List.of())
        .withCdDrive();
  }

  /** True if the guest needs {@link #BOOT_LOADER} instead of QEMU. */
  public static boolean isPvh(VmRecord vm) {
    return !vm.spec().value(TYPE).orElse(vm.platform().machineType()).equals(HVM);
  }

  /** True if QEMU also provides this disk as an IDE disk, which needs no Xen drivers. */
  public static boolean isEmulated(VmRecord vm, VmDevice disk) {
    return !isPvh(vm) && EMULATED_DISKS.contains(disk.address());
  }

  @Override
  public List<String> problems(VmRecord vm) {
    if (vm.spec().iso().isPresent() && new CdDrive(vm).isDisplaced()) {
      return List.of(
          "the fourth disk has the place of the CD drive; remove 'iso', or detach that disk");
    }
    if (isPvh(vm) && vm.spec().iso().isPresent()) {
      return List.of("a PVH guest has no CD drive; remove 'iso', or set xen-type: hvm");
    }
    if (vm.spec().cpuModel().isPresent()) {
      return List.of("Xen has no named CPU models; remove 'cpu-model'");
    }
    if (vm.spec().value(VmSpec.MACHINE_TYPE).isPresent()) {
      return List.of("'machine-type' does not apply to Xen; remove it");
    }
    if (vm.spec().flag("discard")) {
      return List.of("'discard' does not apply to Xen; remove it");
    }
    if (vm.spec().value(VmSpec.BOOT).isPresent()
        && (isPvh(vm) || !vm.bootDisk().equals(vm.disks().getFirst()))) {
      return List.of("on Xen, 'boot' needs xen-type: hvm, and cannot select a further disk");
    }
    for (String key :
        Stream.concat(VmSpec.PLATFORM_KEYS.stream(), vm.spec().disks().stream().map(VmSpec::busKey))
            .toList()) {
      if (!vm.spec().value(key).equals(VmKeyGroup.key(key).orElseThrow().usual())) {
        return List.of("'" + key + "' is supported only on KVM; remove it from this Xen guest");
      }
    }
    return RESERVED
        .matcher(vm.spec().value(VmSpec.RAW).orElse(""))
        .results()
        .map(key -> "the cluster writes '" + key.group(1) + "' itself; remove it from 'raw'")
        .toList();
  }

  /**
   * Xen has no field for metadata. The stamp is among QEMU's arguments for the other type of guest,
   * which libxl stores and migrates, but does not use.
   */
  @Override
  public String definition(VmRecord vm) {
    VmSpec spec = vm.spec();
    String boot =
        isPvh(vm)
            ? "type = \"pvh\"\nkernel = \"" + BOOT_LOADER + "\""
            : "type = \"hvm\"\nboot = \"%s\"\nserial = \"pty\"\nvnc = 1\nvnclisten = \"127.0.0.1\""
                    .formatted(bootLetters(vm))
                + (vm.platform().hasEmulatedDevices() ? "\nusb = 1\nusbdevice = [\"tablet\"]" : "");
    List<String> disks = new ArrayList<>(devices(vm, DeviceType.DISK));
    disks.addAll(devices(vm, DeviceType.SEED));
    Optional.of(new CdDrive(vm))
        .filter(CdDrive::exists)
        .map(CdDrive::definition)
        .ifPresent(disks::add);
    return """
    name = "%s"
    %s%s
    memory = %s
    vcpus = %s
    disk = %s
    vif = %s
    on_crash = "destroy"
    on_reboot = "restart"
    device_model_args_%s = ["%s"]
    """
            .formatted(
                vm.name(),
                vm.platform().randomUuid().isPresent() ? "" : "uuid = \"" + vm.uuid() + "\"\n",
                boot,
                spec.memoryBytes() >> 20,
                spec.cpus(),
                list(disks),
                list(devices(vm, DeviceType.NETWORK)),
                isPvh(vm) ? HVM : "pv",
                StartSettings.of(spec).stamp())
        + spec.value(VmSpec.RAW).map(raw -> raw.strip() + "\n").orElse("");
  }

  private static String bootLetters(VmRecord vm) {
    return vm.spec().value(VmSpec.BOOT).isEmpty()
        ? "cd"
        : vm.bootOrder().stream()
            .map(name ->
                name.equals(VmSpec.CDROM) ? "d" : vm.spec().disks().contains(name) ? "c" : "n")
            .distinct()
            .collect(Collectors.joining());
  }

  private List<String> devices(VmRecord vm, DeviceType type) {
    return vm.attached(type).stream().map(device -> device(vm, device)).toList();
  }

  private static String list(List<String> values) {
    return values.stream()
        .map(value -> '"' + value + '"')
        .collect(Collectors.joining(", ", "[", "]"));
  }

  @Override
  public String device(VmRecord vm, VmDevice device) {
    return switch (device.type()) {
      // A discard would punch a hole into the file, and a later write could find no space.
      case DISK ->
          "format=raw,vdev=%s,access=rw,%starget=%s"
              .formatted(
                  device.address(),
                  vm.spec().fileSystem().isPresent() ? "no-discard," : "",
                  device.source());
      // The first four disks of an HVM guest are also IDE disks, which cannot be read-only.
      case SEED ->
          "format=raw,vdev=%s,access=ro,target=%s"
              .formatted(isPvh(vm) ? device.address() : "xvdz", device.source());
      case NVRAM, TPM -> throw new IllegalArgumentException("Xen has no " + device.type());
      case NETWORK -> "bridge=" + device.source() + ",mac=" + device.address();
    };
  }

  @Override
  public Optional<RunningVm> observe(String output) {
    try {
      return Stream.of(Json.read(output, XlDomain[].class))
          .filter(Objects::nonNull)
          .findFirst()
          .flatMap(XlDomain::config)
          .map(config -> new RunningVm(StartSettings.in(output).values(), sources(config)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static SortedMap<String, String> sources(XlDevices config) {
    SortedMap<String, String> sources = new TreeMap<>();
    config.disks().forEach(disk -> sources.put(field(disk, "vdev"), field(disk, "pdev_path")));
    config.nics().forEach(nic -> sources.put(field(nic, "mac"), field(nic, "bridge")));
    return sources;
  }

  private static String field(Map<String, Object> device, String name) {
    return Objects.toString(device.get(name), "");
  }
}
