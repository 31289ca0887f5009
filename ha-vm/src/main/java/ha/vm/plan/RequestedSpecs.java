package ha.vm.plan;

import ha.api.Refusal;
import ha.api.job.CloudInitSettings;
import ha.api.job.VmHost.VmQuery;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateVm;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.key.Spelling;
import ha.model.vm.BootFirmware;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.LibraryImage;
import ha.model.vm.VlanNetwork;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.vm.InlineVms;
import ha.vm.VmPlanner;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Translates requests into settings. The configuration reader validates the values later. */
public final class RequestedSpecs {
  private RequestedSpecs() {}

  /** {@code former} is the spec of the VM that has used the volume before. */
  static VmSpec of(CreateVm request, VmHosts hosts, List<NodeName> nodes, Optional<VmSpec> former)
      throws Refusal {
    SortedMap<String, String> values = new TreeMap<>();
    BiConsumer<String, Optional<?>> put =
        (key, value) ->
            value
                .map(Object::toString)
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> values.put(key, text));
    String disk = "disks." + InlineVms.DISK;
    String network =
        former.flatMap(spec -> spec.networks().stream().findFirst()).orElse(InlineVms.NETWORK);
    values.put("hypervisor", hosts.hypervisor().text());
    values.put(VmSpec.MEMORY, VmSizes.text(request.memoryBytes()));
    values.put(VmSpec.CPUS, Integer.toString(request.cpus()));
    values.put("networks." + network + ".bridge", hosts.bridge(request.bridge()));
    put.accept(
        "networks." + network + ".vlan",
        former.flatMap(spec -> spec.vlan(network)).map(VlanNetwork::tag));
    put.accept("cpu-model", request.cpuModel());
    put.accept("iso", request.iso());
    put.accept("volume", request.volume());
    put.accept("ssh-setup", Optional.of(false).filter(_ -> !request.setUpSsh()));
    put.accept(disk + ".size", request.diskBytes().map(VmSizes::text));
    put.accept(disk + ".image", request.image().map(DiskImage::path));
    Optional<DiskImage> file = request.image().filter(image -> !LibraryImage.isName(image.path()));
    put.accept(disk + ".format", file.map(image -> image.format().text()));
    put.accept(disk + ".image-node", file.map(DiskImage::node));
    put.accept(disk + ".image-member", file.flatMap(DiskImage::member));
    put.accept(
        VmSpec.STORAGE_NODES,
        lines(nodes)
            .filter(_ ->
                request.volume().isEmpty()
                    && nodes.size() > 1
                    && !request.target().nodes().isEmpty()));
    put.accept("storage.volume-group", request.target().commonVolumeGroup());
    put.accept("storage.link", request.target().link());
    CloudInitSettings guest = request.cloudInit().orElse(CloudInitSettings.NONE);
    put.accept("cloud-init.user", guest.user());
    put.accept("cloud-init.ssh-keys", lines(guest.sshKeys()));
    put.accept("cloud-init.address", guest.address());
    put.accept("cloud-init.gateway", guest.gateway());
    put.accept("cloud-init.dns", lines(guest.nameServers()));
    refuseCreationKeys(request);
    VmSpec spec =
        new VmSpec(
            former.map(VmSpec::disks).orElse(List.of(InlineVms.DISK)),
            List.of(network),
            request.cloudInit().isPresent(),
            values);
    Optional<BootFirmware> needed =
        hosts
            .firmwareOfImage(spec, InlineVms.DISK)
            .filter(_ -> hosts.hypervisor() != HypervisorType.XEN);
    return changed(spec, ChangeVm.of(request.name(), settings(request, former, needed), List.of()));
  }

  /** A guest that is already on the volume keeps its firmware. Windows 11 needs all of it. */
  private static Map<String, String> settings(
      CreateVm request, Optional<VmSpec> former, Optional<BootFirmware> needed) {
    Map<String, String> settings = new TreeMap<>();
    former.ifPresent(spec -> settings.putAll(spec.values()));
    settings.keySet().removeIf(key -> !VmSpec.PLATFORM_KEYS.contains(key) && !key.endsWith(".bus"));
    settings.putAll(request.settings());
    boolean newWindows = former.isEmpty() && "windows".equals(settings.get(VmSpec.OS));
    if ("true".equals(settings.get(VmSpec.SECURE_BOOT))) {
      settings.putIfAbsent(VmSpec.FIRMWARE, "uefi");
    }
    needed
        .filter(firmware -> newWindows || firmware == BootFirmware.UEFI)
        .ifPresent(firmware -> settings.putIfAbsent(VmSpec.FIRMWARE, Spelling.of(firmware)));
    if (newWindows && !"bios".equals(settings.get(VmSpec.FIRMWARE))) {
      settings.putIfAbsent(VmSpec.FIRMWARE, "uefi");
      settings.putIfAbsent(VmSpec.SECURE_BOOT, "true");
      settings.putIfAbsent(VmSpec.TPM, "true");
    }
    return settings;
  }

  private static void refuseCreationKeys(CreateVm request) throws Refusal {
    for (String key : request.settings().keySet()) {
      if (group(key).effect() == VmKeyGroup.ChangeEffect.CREATION
          && !key.equals(VmSpec.START_ON)
          && !isFurtherImage(request, key)) {
        throw Refusal.invalid(
            "'" + key + "' cannot be given with --set",
            "use its own option, or describe the VM in a file for hactl apply");
      }
    }
  }

  private static boolean isFurtherImage(CreateVm request, String key) throws Refusal {
    return request.image().isPresent()
        && group(key) == VmKeyGroup.DISK_IMAGE
        && !key.startsWith("disks." + InlineVms.DISK + ".");
  }

  private static Optional<String> lines(List<?> values) {
    return values.stream().map(Object::toString).reduce((one, other) -> one + "\n" + other);
  }

  public static VmSpec changed(VmSpec old, ChangeVm request) throws Refusal {
    SortedMap<String, String> values = new TreeMap<>(old.values());
    Set<String> disks = new LinkedHashSet<>(old.disks());
    Set<String> networks = new LinkedHashSet<>(old.networks());
    Map<String, Set<String>> devices = Map.of("disks", disks, "networks", networks);
    for (String path : request.unset()) {
      String[] parts = path.split("\\.", -1);
      Set<String> names = devices.get(parts[0]);
      if (names == null || parts.length != 2) {
        group(path);
      } else if (!names.remove(parts[1])) {
        throw Refusal.invalid(
            "'" + parts[1] + "' is not one of the " + parts[0] + " of " + request.name(),
            "to list them, run: hactl vm show " + request.name());
      }
      values.keySet().removeIf(key -> key.equals(path) || key.startsWith(path + "."));
    }
    for (String path : request.set().keySet()) {
      group(path);
      String[] parts = path.split("\\.", -1);
      Optional.ofNullable(devices.get(parts[0])).ifPresent(names -> names.add(parts[1]));
    }
    request.set().forEach((path, value) -> values.put(path, normalized(path, value)));
    VmSpec next = new VmSpec(List.copyOf(disks), List.copyOf(networks), old.cloudInit(), values);
    // Where the entry leaves 'cloud-init' to its default, it continues to do so.
    return old.toYaml().containsKey("cloud-init")
        ? next
        : new VmSpec(next.disks(), next.networks(), next.hasImage(), values);
  }

  /** A command separates names with commas, and Hyper-V shows a MAC address with hyphens. */
  private static String normalized(String path, String value) {
    if (path.equals(VmSpec.BOOT)
        || path.equals("cloud-init.dns")
        || path.equals(VmSpec.STORAGE_NODES)) {
      return value.replaceAll("[\\[\\]]", "").strip().replaceAll("[,\\s]+", "\n");
    }
    return path.endsWith(".mac") ? value.replace('-', ':') : value;
  }

  private static VmKeyGroup group(String path) throws Refusal {
    return VmKeyGroup.of(path)
        .orElseThrow(() ->
            Refusal.invalid(
                "'" + path + "' is not a setting of a VM",
                "use "
                    + String.join(", ", VmKeyGroup.SETTINGS.keys().names())
                    + ", description, disks.NAME.size or .bus, networks.NAME.bridge or .vlan,"
                    + " storage.nodes, or cloud-init.KEY; for resource options and agent"
                    + " parameters, use hactl resource set"));
  }

  /**
   * The query that a node must answer for a request. Empty if the leader needs no facts or will
   * refuse the request.
   */
  public static Optional<VmQuery> query(
      VolumeRequest.VmRequest request, Definitions definitions, TypedVms state, NodeName node)
      throws Refusal {
    VmSpec configured = definitions.vms().get(request.name());
    if (configured == null) {
      return Optional.empty();
    }
    VmSpec spec = request instanceof ChangeVm change ? changed(configured, change) : configured;
    Optional<VmRecord> record = VmPlanner.of(request.name(), configured, state).record();
    SortedMap<String, DiskImage> images = new TreeMap<>();
    for (String disk : spec.disks()) {
      if (record.flatMap(vm -> vm.disk(disk)).isEmpty()
          && spec.imageNode(disk).orElse(node).equals(node)) {
        spec.diskImage(disk, node).ifPresent(image -> images.put(disk, image));
      }
    }
    return Optional.of(
        new VmQuery(
            Optional.of(configured.hypervisor()),
            Optional.empty(),
            spec.iso(),
            spec.cloudInit() && record.isEmpty(),
            spec.cpuModel(),
            images,
            spec.value("xen-type").or(() -> record.map(vm -> vm.platform().machineType())),
            Optional.empty()));
  }
}
