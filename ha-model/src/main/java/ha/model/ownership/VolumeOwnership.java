package ha.model.ownership;

import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceName;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.check.ResourceDependencies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which managed volumes belong to a VM or file system (safety rule S14).
 *
 * <p>A device path is no proof, because a configuration can outlive the volume that had the device.
 * The resource must also depend on the volume, and a generated VM must have the {@link
 * GuestIdentity} of one of its volumes.
 */
public final class VolumeOwnership {
  private static final Pattern DEVICE =
      Pattern.compile("(?<![\\w./-])/dev/drbd(\\d+|[/_][\\w./-]+)");
  private static final Pattern ANY_DEVICE = Pattern.compile("(?<![\\w./-])/+dev/[\\w./+-]+");
  private static final Pattern XML_DISK = Pattern.compile("<source\\s[^<>]*>");
  private static final Pattern XML_COMMENT = Pattern.compile("(?s)<!--.*?(-->|\\z)");

  private static final String BY_DISK = "/dev/drbd/by-disk/";

  private final List<ManagedVolume> volumes;
  private final Map<ResourceId, List<ManagedVolume>> files = new TreeMap<>();
  private final ResourceDependencies dependencies;
  private final List<Primitive> drbdResources;
  private final SortedMap<ResourceId, DeviceUser> users = new TreeMap<>();

  /** The users of which it is unknown how they use a device, such as those with an OCF agent. */
  private final Set<ResourceId> opaque = new TreeSet<>();

  private record DeviceUser(ResourceId id, List<String> devices, Optional<String> uuid) {
    boolean names(ManagedVolume volume) {
      return devices.stream().anyMatch(device -> isAt(volume, device));
    }

    boolean wasCreatedOn(ManagedVolume volume) {
      return names(volume) && uuid.equals(Optional.of(GuestIdentity.of(volume).uuid()));
    }
  }

  /**
   * @param definitionOf the text of a VM's definition, if the caller can read it from a file
   */
  public VolumeOwnership(
      Definitions definitions,
      List<ManagedVolume> volumes,
      Function<Primitive, Optional<String>> definitionOf) {
    this.volumes =
        volumes.stream().filter(volume -> !volume.isOldReplica() && !volume.hasFiles()).toList();
    dependencies = new ResourceDependencies(definitions);
    drbdResources = definitions.primitives().stream().filter(DrbdVolumes::isOne).toList();
    for (Primitive resource : definitions.primitives()) {
      Optional<String> text =
          resource.agent().has(AgentTrait.VIRTUAL_MACHINE)
              ? AttributeSet.withoutRule(resource.parameters(), "definition")
                  .or(() -> definitionOf.apply(resource))
              : MountedFileSystem.of(resource)
                  .flatMap(MountedFileSystem::disk)
                  .map(DeviceName::path);
      // Files have no devices that could be reused, so the VM's entry is enough.
      Optional.ofNullable(definitions.vms().get(resource.id()))
          .ifPresent(spec ->
              files.put(
                  resource.id(),
                  volumes.stream()
                      .filter(
                          one -> one.hasFiles() && one.name().equals(spec.volume(resource.id())))
                      .toList()));
      text.map(found ->
              new DeviceUser(resource.id(), devices(found), GuestIdentity.generatedUuid(found)))
          .filter(user -> !user.devices().isEmpty())
          .ifPresent(user -> users.put(user.id(), user));
    }
  }

  private static List<String> devices(String definition) {
    return drbdDevices(paths(diskSettings(definition)));
  }

  /** A comment or a description may mention a former disk. */
  private static Stream<String> diskSettings(String text) {
    return text.stripLeading().startsWith("<")
        ? XML_DISK
            .matcher(XML_COMMENT.matcher(text).replaceAll(""))
            .results()
            .map(match -> match.group())
        : text.lines().map(line -> line.split("#", 2)[0]);
  }

  /** The canonical names of the devices that these texts mention. */
  private static Stream<String> paths(Stream<String> settings) {
    return settings
        .flatMap(setting -> ANY_DEVICE.matcher(setting).results())
        .flatMap(match -> DeviceName.of(match.group().replaceFirst("^/+", "/")).stream())
        .map(DeviceName::path)
        .distinct();
  }

  private static List<String> drbdDevices(Stream<String> paths) {
    return paths
        .flatMap(path -> DEVICE.matcher(path).results())
        .map(match -> match.group())
        .distinct()
        .toList();
  }

  /** The devices in the parameters of a resource that is no VM and does more than observe. */
  private static Stream<String> parameterPaths(Primitive resource) {
    return resource.agent().has(AgentTrait.VIRTUAL_MACHINE)
            || resource.agent().has(AgentTrait.OBSERVER)
        ? Stream.empty()
        : paths(resource.parameters().stream().flatMap(set -> set.values().values().stream()));
  }

  private static boolean isAt(ManagedVolume volume, String device) {
    return volume.isAt(device)
        || (device.startsWith(BY_DISK) && isBackedBy(volume, device.replace(BY_DISK, "/dev/")));
  }

  private static boolean isBackedBy(ManagedVolume volume, String device) {
    return volume.disks().stream()
        .flatMap(disk -> disk.replicas().stream())
        .anyMatch(one -> device.equals("/dev/" + one.volumeGroup() + "/" + one.logicalVolume()));
  }

  /** The resources that must not start. Reads no files. */
  public static List<VolumeConflict> conflicts(Definitions definitions, ClusterRecord record) {
    if (record.volumes().isEmpty()) {
      return List.of();
    }
    VolumeOwnership ownership =
        new VolumeOwnership(definitions, record.volumes(), _ -> Optional.empty());
    for (VmRecord vm : record.vms()) {
      if (definitions.vms().containsKey(vm.name()) && vm.spec().fileSystem().isEmpty()) {
        List<String> disks =
            Stream.concat(
                    vm.attached(VmDevice.DeviceType.DISK).stream().map(VmDevice::source),
                    rawDevices(definitions, vm.name()).stream())
                .toList();
        ownership.users.put(vm.name(), new DeviceUser(vm.name(), disks, Optional.of(vm.uuid())));
      }
    }
    for (Primitive resource : definitions.primitives()) {
      List<String> devices =
          definitions.vms().containsKey(resource.id())
              ? rawDevices(definitions, resource.id())
              : drbdDevices(parameterPaths(resource));
      if (!devices.isEmpty() && !ownership.users.containsKey(resource.id())) {
        ownership.users.put(
            resource.id(), new DeviceUser(resource.id(), devices, Optional.empty()));
        ownership.opaque.add(resource.id());
      }
    }
    List<ManagedVolume> deleted = deletedVolumes(record);
    return ownership.users.values().stream()
        .flatMap(user ->
            user.devices().stream()
                .flatMap(device ->
                    ownership
                        .conflict(user, device)
                        .or(() -> ownership.replaced(user, device, deleted))
                        .stream()))
        .toList();
  }

  private static List<String> rawDevices(Definitions definitions, ResourceId vm) {
    return Optional.ofNullable(definitions.vms().get(vm))
        .flatMap(spec -> VmDiskSource.of(vm, spec))
        .map(raw -> devices(raw.text()))
        .orElse(List.of());
  }

  /**
   * The resources that name the logical volume below a managed volume, or the disk of a typed VM.
   * No dependency makes that safe. Reads no files.
   */
  public static List<VolumeConflict> intruders(Definitions definitions, ClusterRecord record) {
    SortedMap<ResourceId, List<String>> named = new TreeMap<>();
    definitions.primitives().forEach(one -> named.put(one.id(), parameterPaths(one).toList()));
    VmDiskSource.all(definitions)
        .forEach(vm -> named.put(vm.vm(), paths(diskSettings(vm.text())).toList()));
    List<VolumeConflict> found = new ArrayList<>();
    named.forEach((resource, devices) -> {
      for (String device : devices) {
        record.volumes().stream()
            .filter(volume ->
                isBackedBy(volume, device)
                    || (!volume.hasFiles()
                        && isAt(volume, device)
                        && record
                            .vmWithId(volume.id())
                            .map(VmRecord::name)
                            .filter(vm -> definitions.vms().containsKey(vm) && !vm.equals(resource))
                            .isPresent()))
            .findFirst()
            .ifPresent(volume ->
                found.add(
                    new VolumeConflict(
                        resource, device, Optional.empty(), Optional.of(volume.name()))));
      }
    });
    return found;
  }

  /** The devices that a rollback or a recent copy of the configuration may name. */
  public static Set<String> formerDevices(ClusterRecord record) {
    Set<String> devices = new TreeSet<>();
    deletedVolumes(record).stream()
        .filter(ManagedVolume::complete)
        .flatMap(volume -> volume.disks().stream())
        .forEach(disk -> devices.add(disk.device()));
    for (Revision revision : record.revisions()) {
      DEVICE.matcher(revision.yaml()).results().forEach(match -> devices.add(match.group()));
    }
    return devices;
  }

  private static List<ManagedVolume> deletedVolumes(ClusterRecord record) {
    return record.jobs().stream()
        .flatMap(job -> job.plan().volumes().stream())
        .filter(old ->
            record.volumes().stream()
                .noneMatch(now -> !now.isOldReplica() && now.id().equals(old.id())))
        .toList();
  }

  /** The volumes that are proven to belong to a resource, in the order of its definition. */
  public List<ManagedVolume> volumesOf(ResourceId resource) {
    DeviceUser user = users.get(resource);
    if (user == null
        || (user.uuid().isPresent() && volumes.stream().noneMatch(user::wasCreatedOn))) {
      return files.getOrDefault(resource, List.of());
    }
    return user.devices().stream()
        .filter(device -> conflict(user, device).isEmpty())
        .flatMap(device -> volumeAt(device).stream())
        .filter(volume -> dependsOn(user, volume.name().value()))
        .distinct()
        .toList();
  }

  /** The VMs and file systems that name the volume's device, even wrongly or only for reading. */
  public List<ResourceId> usersOf(ManagedVolume volume) {
    return users.values().stream().filter(user -> user.names(volume)).map(DeviceUser::id).toList();
  }

  /** The volume that has this device now, whichever resource it belongs to. */
  public Optional<ManagedVolume> volumeAt(String device) {
    return volumes.stream().filter(volume -> isAt(volume, device)).findFirst();
  }

  /** For a VM or file system, a missing dependency alone is no conflict, because that can work. */
  private Optional<VolumeConflict> conflict(DeviceUser user, String device) {
    Optional<ManagedVolume> actual = volumeAt(device);
    if (actual.isEmpty()) {
      boolean mayBeManual =
          opaque.contains(user.id())
              || !device.matches("/dev/drbd\\d+")
              || required(user).anyMatch(name -> named(name).isEmpty());
      return unusedDependency(user)
          .filter(_ -> !mayBeManual)
          .map(name -> new VolumeConflict(user.id(), device, Optional.of(name), Optional.empty()));
    }
    ManagedVolume volume = actual.get();
    String name = volume.name().value();
    boolean declared = dependsOn(user, name);
    boolean taken =
        others(user)
            .filter(other -> !declared || !opaque.contains(other.id()))
            .anyMatch(other -> other.names(volume) && dependsOn(other, name));
    if (user.wasCreatedOn(volume) || (declared && (!taken || opaque.contains(user.id())))) {
      return Optional.empty();
    }
    // With a manual device among the disks, an unused dependency may provide that device.
    Optional<String> expected =
        unusedDependency(user)
            .filter(_ -> user.devices().stream().allMatch(each -> volumeAt(each).isPresent()));
    return expected.isPresent() || (!declared && (taken || opaque.contains(user.id())))
        ? Optional.of(new VolumeConflict(user.id(), device, expected, Optional.of(volume.name())))
        : Optional.empty();
  }

  /** Older versions gave a new volume both the name and the device of a deleted one. */
  private Optional<VolumeConflict> replaced(
      DeviceUser user, String device, List<ManagedVolume> deleted) {
    return volumeAt(device)
        .flatMap(now ->
            deleted.stream()
                .filter(old -> old.isAt(device) && user.wasCreatedOn(old))
                .findFirst()
                .map(old ->
                    new VolumeConflict(
                        user.id(),
                        device,
                        Optional.of(old.name().value()),
                        Optional.of(now.name()))));
  }

  /** A DRBD resource that the user needs neither as a disk nor through another resource. */
  private Optional<String> unusedDependency(DeviceUser user) {
    return required(user)
        .filter(name -> named(name).filter(user::names).isEmpty())
        .filter(name ->
            others(user)
                .noneMatch(other ->
                    dependencies.dependsOn(user.id(), other.id()) && dependsOn(other, name)))
        .findFirst();
  }

  private Stream<String> required(DeviceUser user) {
    return drbdResources.stream()
        .filter(drbd -> dependencies.dependsOn(user.id(), drbd.id()))
        .flatMap(drbd -> DrbdVolumes.name(drbd).stream());
  }

  private boolean dependsOn(DeviceUser user, String drbdName) {
    return drbdResources.stream()
        .filter(drbd -> DrbdVolumes.name(drbd).equals(Optional.of(drbdName)))
        .anyMatch(drbd -> dependencies.dependsOn(user.id(), drbd.id()));
  }

  private Optional<ManagedVolume> named(String name) {
    return volumes.stream().filter(volume -> volume.name().value().equals(name)).findFirst();
  }

  private Stream<DeviceUser> others(DeviceUser user) {
    return users.values().stream().filter(other -> !other.id().equals(user.id()));
  }
}
