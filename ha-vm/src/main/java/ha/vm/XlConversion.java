package ha.vm;

import ha.host.domain.XenRenderer;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.ownership.GuestIdentity;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.model.vm.XlSettings;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates a handwritten {@code xl} configuration into the settings and devices of a typed VM.
 */
public record XlConversion(ResourceId name, XlSettings settings) {
  private static final Set<String> TRANSLATED =
      Set.of("name", "uuid", "type", "builder", "memory", "vcpus", "disk", "vif");

  /** The values that the definition of each typed VM has. */
  private static final Map<String, String> USUAL =
      Map.of("on_crash", "destroy", "on_reboot", "restart", "kernel", XenRenderer.BOOT_LOADER);

  /** The three notations of a writable raw disk. They have the groups "vdev" and "path". */
  private static final List<Pattern> DISKS =
      Stream.of(
              "(?:(?:format=raw|access=r?w|vdev=(?<vdev>xvd[a-y])),)+target=PATH",
              "PATH,(?:raw)?,(?<vdev>xvd[a-y])(?:,r?w)?",
              "(?:phy:|file:)PATH,(?<vdev>xvd[a-y]),r?w")
          .map(form -> Pattern.compile(form.replace("PATH", "(?<path>(?:/\\w[\\w.+@-]*)+)")))
          .toList();

  /** A disk of the guest. */
  public record XlDiskEntry(String vdev, String path) {}

  /** The disks, starting with the boot disk. */
  public List<XlDiskEntry> disks() throws InvalidVmException {
    List<XlDiskEntry> disks = new ArrayList<>();
    for (String text : settings.list("disk")) {
      Matcher match =
          DISKS.stream()
              .map(form -> form.matcher(text.replaceAll(", +", ",")))
              .filter(one -> one.matches() && one.group("vdev") != null)
              .findFirst()
              .orElseThrow(() ->
                  new InvalidVmException(
                      "the disk '"
                          + text
                          + "' is not a writable raw disk named xvda to xvdy, without options"));
      disks.add(new XlDiskEntry(match.group("vdev"), match.group("path")));
    }
    if (disks.isEmpty()
        || disks.stream().map(XlDiskEntry::path).distinct().count() < disks.size()) {
      throw new InvalidVmException("it has no disk, or has one twice");
    }
    disks.sort(Comparator.comparing(XlDiskEntry::vdev));
    return disks;
  }

  /**
   * The record, whose settings still lack the names of its volume.
   *
   * @param volume has all {@link #disks}, and no other
   * @param runningMacs those of the running guest, for the interfaces that have none configured
   */
  public VmRecord record(ManagedVolume volume, List<String> runningMacs) throws InvalidVmException {
    SortedMap<String, String> values = values();
    List<VmDevice> devices = diskDevices(volume, values);
    List<String> disks = devices.stream().map(VmDevice::name).toList();
    List<String> networks = new ArrayList<>();
    String uuid =
        settings
            .value("uuid")
            .map(text -> text.toLowerCase(Locale.ROOT))
            .orElse(GuestIdentity.of(volume).uuid());
    for (String vif : settings.list("vif")) {
      Map<String, String> options = interfaceOptions(vif);
      String label = InlineVms.NETWORK + (networks.isEmpty() ? "" : networks.size() + 1);
      String mac =
          options.getOrDefault(
              "mac",
              networks.size() < runningMacs.size()
                  ? runningMacs.get(networks.size())
                  : VmAllocator.mac(HypervisorType.XEN, Sha256.hex(uuid + label)));
      String bridge = Objects.requireNonNull(options.get("bridge"));
      values.put("networks." + label + ".bridge", bridge);
      networks.add(label);
      devices.add(
          new VmDevice(
              DeviceType.NETWORK,
              label,
              mac.toLowerCase(Locale.ROOT),
              port(devices),
              bridge,
              Optional.empty(),
              false));
    }
    VmSpec spec = new VmSpec(disks, networks, false, values);
    VmPlatform platform = XenRenderer.platform(spec);
    return new VmRecord(
        name,
        uuid,
        settings.value("uuid").isPresent() ? platform : platform.withRandomUuid(),
        volume.name(),
        volume.id(),
        devices,
        spec,
        Optional.of(spec),
        true);
  }

  /** Also adds their sizes to {@code values}. */
  private List<VmDevice> diskDevices(ManagedVolume volume, Map<String, String> values)
      throws InvalidVmException {
    List<VmDevice> devices = new ArrayList<>();
    for (XlDiskEntry disk : disks()) {
      int number =
          volume.numbers().stream()
              .filter(one -> volume.diskAt(disk.path()).equals(Optional.of(volume.disk(one))))
              .findFirst()
              .orElseThrow();
      if (devices.isEmpty() && number != 0) {
        throw new InvalidVmException("its boot disk is not the first disk of " + volume.name());
      }
      String label = devices.isEmpty() ? InlineVms.DISK : disk.vdev();
      values.put("disks." + label + ".size", VmSizes.text(volume.disk(number).bytes() >> 20 << 20));
      devices.add(
          new VmDevice(
              DeviceType.DISK,
              label,
              disk.vdev(),
              port(devices),
              disk.path(),
              Optional.of(number),
              false));
    }
    return devices;
  }

  /** Xen ignores the ports, but the record needs different ones. */
  private static int port(List<VmDevice> earlier) {
    return earlier.size() + 1;
  }

  private static Map<String, String> interfaceOptions(String vif) throws InvalidVmException {
    Map<String, String> options = new TreeMap<>();
    for (String option : vif.split(",", -1)) {
      String[] pair = option.strip().split("=", 2);
      options.put(pair[0], pair.length == 2 ? pair[1] : "");
    }
    if (!options.containsKey("bridge") || !Set.of("bridge", "mac").containsAll(options.keySet())) {
      throw new InvalidVmException(
          "the interface '" + vif + "' must have 'bridge', and may have only 'mac' beside it");
    }
    return options;
  }

  private SortedMap<String, String> values() throws InvalidVmException {
    String type = settings.value("type").or(() -> settings.value("builder")).orElse("pv");
    if (!type.equals("hvm") && (!type.equals("pvh") || settings.value("kernel").isEmpty())) {
      throw new InvalidVmException("it is neither an HVM guest, nor a PVH guest with 'kernel'");
    }
    SortedMap<String, String> values = new TreeMap<>();
    values.put("hypervisor", HypervisorType.XEN.text());
    values.put("xen-type", type);
    values.put(
        VmSpec.MEMORY,
        Sizes.text(
            settings
                    .number("memory")
                    .orElseThrow(() -> new InvalidVmException("it has no 'memory'"))
                << 20));
    values.put(VmSpec.CPUS, settings.number("vcpus").orElse(1L).toString());
    String raw =
        settings.tokens().keySet().stream()
            .filter(key ->
                !TRANSLATED.contains(key)
                    && settings.value(key).filter(value -> value.equals(USUAL.get(key))).isEmpty())
            .map(key -> settings.statement(key) + "\n")
            .collect(Collectors.joining());
    if (!raw.isEmpty()) {
      values.put(VmSpec.RAW, raw);
    }
    return values;
  }
}
