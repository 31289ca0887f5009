package ha.vm;

import ha.host.domain.PciLayout;
import ha.host.domain.VmRenderer;
import ha.host.domain.XenRenderer;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.ownership.GuestIdentity;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.xml.XmlTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The VMs with an inline definition that {@code hactl vm create} wrote before 1.0.0. */
public final class InlineVms {
  public static final String DISK = "root";
  public static final String NETWORK = "lan";

  private InlineVms() {}

  /** The record for a spec with one disk and one network. The seed is that of the volume. */
  public static VmRecord record(
      ResourceId name, VmSpec spec, VmPlatform platform, ManagedVolume volume) {
    HypervisorType type = spec.hypervisor();
    String uuid = GuestIdentity.of(volume).uuid();
    String network = spec.networks().getFirst();
    List<VmDevice> devices = new ArrayList<>();
    devices.add(
        new VmDevice(
            DeviceType.DISK,
            spec.disks().getFirst(),
            VmAllocator.target(type, 'a'),
            PciLayout.INLINE_DISK,
            volume.device(),
            Optional.of(0),
            false));
    devices.add(
        new VmDevice(
            DeviceType.NETWORK,
            network,
            VmAllocator.mac(type, uuid),
            PciLayout.FIRST_NETWORK,
            spec.bridge(network),
            Optional.empty(),
            false));
    volume
        .seed()
        .ifPresent(seed ->
            devices.add(
                VmAllocator.seed(
                    VmAllocator.target(type, 'b'), PciLayout.INLINE_SEED, seed.path())));
    VmPlatform chosen = type == HypervisorType.XEN ? XenRenderer.platform(spec) : platform;
    return new VmRecord(
        name, uuid, chosen, volume.name(), volume.id(), devices, spec, Optional.of(spec), true);
  }

  /**
   * The definition without the stamp, the I/O thread, and the parts that libvirt adds by default.
   */
  public static String definition(VmRecord vm) {
    String text = VmRenderer.render(vm);
    if (vm.hypervisor() == HypervisorType.XEN) {
      return text.replaceFirst("device_model_args_.*\n", "");
    }
    XmlTree domain = XmlTree.parseEditable(text);
    remove(
        domain,
        element ->
            List.of("metadata", "controller", "memballoon", "address", "iothreads")
                .contains(element.name()));
    domain.all("devices/disk/driver").forEach(driver -> driver.attributes().remove("iothread"));
    return domain.xml();
  }

  /**
   * The record that gives the guest the same hardware as an inline definition.
   *
   * @throws InvalidVmException if the definition has a setting that the record would lose
   */
  public static VmRecord convert(ResourceId name, String definition, ManagedVolume volume)
      throws InvalidVmException {
    try {
      VmRecord vm =
          isXml(definition) ? fromXml(name, definition, volume) : fromXl(name, definition, volume);
      List<String> expected = settings(definition(vm));
      List<String> differences = new ArrayList<>();
      for (String setting : settings(definition)) {
        if (!expected.remove(setting)) {
          differences.add("it has " + setting.replaceFirst("passwd.*", "passwd"));
        }
      }
      expected.forEach(setting -> differences.add("it lacks " + setting));
      if (!differences.isEmpty()) {
        throw notConvertible(name, differences.getFirst());
      }
      return vm;
    } catch (IllegalArgumentException e) {
      throw notConvertible(name, String.valueOf(e.getMessage()));
    }
  }

  private static InvalidVmException notConvertible(ResourceId name, String reason) {
    return new InvalidVmException(
        "the definition of '%s' differs from those that hactl vm create writes: %s"
            .formatted(name, reason));
  }

  private static VmRecord fromXml(ResourceId name, String definition, ManagedVolume volume) {
    XmlTree domain = XmlTree.parseEditable(definition);
    String iso =
        domain.all("devices/disk").stream()
            .filter(disk -> "cdrom".equals(disk.attributes().get("device")))
            .map(disk -> disk.attribute("source", "file"))
            .findFirst()
            .orElse("");
    VmSpec spec =
        spec(
            name,
            volume,
            domain.attributes().getOrDefault("type", ""),
            domain.text("memory").orElse(""),
            domain.text("vcpu").orElse(""),
            domain.attribute("devices/interface/source", "bridge"),
            iso);
    String machine = domain.attribute("os/type", "machine");
    if (!machine.matches("pc-q35-[\\w.-]+")) {
      throw new IllegalArgumentException("its machine type is not a version of q35");
    }
    return record(
        name,
        spec,
        new VmPlatform(machine, valid("cpu-model", domain.text("cpu/model").orElse("")), List.of()),
        volume);
  }

  private static VmRecord fromXl(ResourceId name, String definition, ManagedVolume volume) {
    String text = String.join("\n", settings(definition));
    VmSpec spec =
        spec(
            name,
            volume,
            "xen",
            find("^memory=(\\d+)", text),
            find("^vcpus=(\\d+)", text),
            find("bridge=([^,\"]+)", text),
            find("devtype=cdrom,target=([^\"]+)", text));
    spec = spec.with("xen-type", valid("xen-type", find("^type=\"(\\w+)", text)));
    return record(name, spec, XenRenderer.platform(spec), volume);
  }

  private static VmSpec spec(
      ResourceId name,
      ManagedVolume volume,
      String hypervisor,
      String mib,
      String cpus,
      String bridge,
      String iso) {
    SortedMap<String, String> values = new TreeMap<>();
    values.put("hypervisor", hypervisor);
    values.put(VmSpec.MEMORY, Sizes.read(mib + "MiB").map(Sizes::text).orElse(""));
    values.put(VmSpec.CPUS, cpus);
    values.put("disks." + DISK + ".size", Sizes.text(volume.bytes()));
    values.put("networks." + NETWORK + ".bridge", bridge);
    if (!iso.isEmpty()) {
      values.put("iso", iso);
    }
    if (!volume.name().value().equals(VmSpec.defaultVolume(name.value()))) {
      values.put("volume", volume.name().value());
    }
    values.replaceAll(InlineVms::valid);
    return new VmSpec(List.of(DISK), List.of(NETWORK), false, values);
  }

  private static String valid(String path, String value) {
    return VmKeyGroup.key(path)
        .flatMap(key -> key.kind().read(value))
        .orElseThrow(() -> new IllegalArgumentException("it has no valid value for " + path));
  }

  private static String find(String pattern, String text) {
    Matcher match = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text);
    return match.find() ? match.group(1) : "";
  }

  private static boolean isXml(String definition) {
    return definition.stripLeading().startsWith("<");
  }

  /** One line per device or setting, without comments, descriptions and formatting. */
  private static List<String> settings(String definition) {
    Stream<String> settings;
    if (isXml(definition)) {
      XmlTree domain = XmlTree.parseEditable(definition);
      // Older definitions do not disable MPX, but QEMU's CPU models do not have it anyway.
      remove(
          domain,
          e ->
              List.of("title", "description").contains(e.name())
                  || e.attributes().equals(Map.of("policy", "disable", "name", "mpx")));
      settings =
          domain.children().stream()
              .flatMap(e -> e.name().equals("devices") ? e.children().stream() : Stream.of(e))
              .map(element -> element.xml().replaceAll("\n *", ""));
    } else {
      settings = definition.lines().map(line -> line.replaceAll("#.*|\\s", ""));
    }
    return settings
        .filter(line -> !line.isEmpty())
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static void remove(XmlTree parent, Predicate<XmlTree> unwanted) {
    parent.children().removeIf(unwanted);
    parent.children().forEach(child -> remove(child, unwanted));
  }
}
