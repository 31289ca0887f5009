package ha.storage.plan;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InspectedDisk;
import ha.api.job.HostInventory.VolumeGroup;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.host.lvm.LvmDriver;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Chooses a volume group on one node, and tracks the space that one job takes from it. */
public final class SpaceAllocator {
  private static final long MIB = 1 << 20;

  /** LVM's default. */
  public static final long DEFAULT_EXTENT = 4 * MIB;

  /** It becomes part of a command line and of the DRBD configuration. */
  private static final Pattern DISK_PATH = Pattern.compile("/dev/[\\w/.:+@=#-]{1,250}");

  private final HostInventory host;
  private final VolumeGroup group;
  private Optional<String> disk;
  private long freeBytes;
  private Optional<HostInventory.PhysicalVolume> chosen = Optional.empty();

  private SpaceAllocator(HostInventory host, VolumeGroup group, Optional<String> disk) {
    this.host = host;
    this.group = group;
    this.disk = disk;
    this.freeBytes = group.freeBytes();
  }

  /**
   * The size of a backing device: DRBD's metadata needs one bit per 4 KiB, and less than 1 MiB
   * more.
   */
  public static long backingBytes(long usable, long extent) {
    return Math.ceilDiv(usable + usable / 32_000 + MIB, extent) * extent;
  }

  /**
   * {@code known} are the managed volumes. A lost disk hides its volume group, but the name stays
   * taken.
   */
  static SpaceAllocator of(HostInventory host, StorageTarget target, List<ManagedVolume> known)
      throws Refusal {
    Optional<String> path = target.disk(host.node());
    if (path.isEmpty()) {
      Optional<String> group = target.volumeGroupOn(host.node());
      return existing(host, group.isPresent() ? group.get() : defaultGroup(host));
    }
    InspectedDisk disk =
        host.disk()
            .filter(_ -> DISK_PATH.matcher(path.get()).matches())
            .orElseThrow(() ->
                Refusal.invalid(
                    "'" + path.get() + "' is not the path of a disk",
                    "use a path such as /dev/sdb"));
    Optional<VolumeGroup> own =
        disk.volumeGroup().flatMap(host::volumeGroup).filter(VolumeGroup::createdByCluster);
    if (own.isPresent()) {
      return onNamedDisk(host, own.get().name());
    }
    if (disk.obstacle().isPresent()) {
      throw new Refusal(
          VolumeError.VOLUME_DISK_IN_USE,
          path.get()
              + " on "
              + host.node()
              + " cannot be used, because it "
              + disk.obstacle().get(),
          disk.volumeGroup()
              .map(name ->
                  Fix.advice("to use that volume group, name it instead of the disk: --vg " + name))
              .orElse(
                  Fix.advice("choose a blank disk; lsblk -f lists the disks and their contents")));
    }
    Set<String> taken = new TreeSet<>(host.deviceNames());
    host.volumeGroups().forEach(group -> taken.add(group.name()));
    known.forEach(
        volume -> volume.on(host.node()).ifPresent(replica -> taken.add(replica.volumeGroup())));
    long free = Math.max(0, disk.bytes() - MIB) / DEFAULT_EXTENT * DEFAULT_EXTENT;
    String name = LvmDriver.newGroupName(taken::contains);
    return new SpaceAllocator(
        host, new VolumeGroup(name, free, DEFAULT_EXTENT, true, false, new TreeMap<>()), path);
  }

  /** The space for new volumes, without that of the volumes which jobs have yet to allocate. */
  public static long freeBytes(HostInventory host, StorageTarget target, List<ManagedVolume> known)
      throws Refusal {
    SpaceAllocator space = of(host, target, known);
    return space.freeBytes
        - known.stream()
            .filter(volume -> !volume.complete() && !volume.isOldReplica())
            .flatMap(volume -> volume.disks().stream())
            .filter(disk ->
                disk.on(host.node())
                    .filter(one ->
                        one.volumeGroup().equals(space.group.name())
                            && space.sizeOf(one.logicalVolume()).isEmpty())
                    .isPresent())
            .mapToLong(ManagedVolume::backingBytes)
            .sum();
  }

  /** Uses only the disk that the request names, which belongs to this volume group. */
  static SpaceAllocator onNamedDisk(HostInventory host, String group) throws Refusal {
    SpaceAllocator space = existing(host, group);
    Optional<String> uuid = host.disk().flatMap(InspectedDisk::physicalVolume);
    if (space.group.disks().size() > 1) {
      space.chosen =
          space.group.disks().stream()
              .filter(disk -> uuid.equals(Optional.of(disk.uuid())))
              .findFirst();
    }
    space.freeBytes = space.initiallyFreeBytes();
    return space;
  }

  private long initiallyFreeBytes() {
    return chosen.map(HostInventory.PhysicalVolume::freeBytes).orElse(group.freeBytes());
  }

  static SpaceAllocator existing(HostInventory host, String name) throws Refusal {
    VolumeGroup group =
        host.volumeGroup(name)
            .orElseThrow(() -> unusable(host, "has no volume group '" + name + "'"));
    if (group.incomplete()) {
      throw unusable(host, "has lost a disk of the volume group '" + name + "'");
    }
    return new SpaceAllocator(host, group, Optional.empty());
  }

  private static String defaultGroup(HostInventory host) throws Refusal {
    List<VolumeGroup> own =
        host.volumeGroups().stream().filter(VolumeGroup::createdByCluster).toList();
    List<VolumeGroup> candidates = own.isEmpty() ? host.volumeGroups() : own;
    if (candidates.size() != 1) {
      throw unusable(
          host,
          candidates.isEmpty() ? "has no LVM volume group" : "has more than one volume group");
    }
    return candidates.getFirst().name();
  }

  private static Refusal unusable(HostInventory host, String problem) {
    List<String> names =
        host.volumeGroups().stream()
            .filter(group -> !group.incomplete())
            .map(group -> host.node() + "=" + group.name())
            .toList();
    return new Refusal(
        VolumeError.VOLUME_GROUP_UNUSABLE,
        host.node() + " " + problem,
        Fix.advice(
            (names.isEmpty() ? "" : "add --vg " + Phrases.any(names) + ", or ")
                + "add --disk /dev/DISK (in hactl vm create: --physical-disk) to create a volume"
                + " group on a blank disk"));
  }

  private static String unused(String name, Set<String> taken) {
    return IntStream.iterate(1, n -> n + 1)
        .mapToObj(n -> n == 1 ? name : name + "_" + n)
        .filter(candidate -> !taken.contains(candidate))
        .findFirst()
        .orElseThrow();
  }

  /** Counts the space of a logical volume that the job deletes first. */
  void release(ManagedVolume.Backing old) {
    if (old.volumeGroup().equals(group.name())) {
      freeBytes +=
          chosen
              .map(HostInventory.PhysicalVolume::usedBytes)
              .orElse(group.logicalVolumes())
              .getOrDefault(old.logicalVolume(), 0L);
    }
  }

  long extentBytes() {
    return group.extentBytes();
  }

  Optional<Long> sizeOf(String logicalVolume) {
    return Optional.ofNullable(group.logicalVolumes().get(logicalVolume));
  }

  /** Takes space for a new logical volume. Only the first one creates the volume group. */
  ManagedVolume.Backing allocate(ResourceId volume, long bytes, String address) throws Refusal {
    take(bytes);
    String name = unused(volume.value(), group.logicalVolumes().keySet());
    ManagedVolume.Backing backing =
        new ManagedVolume.Backing(
            host.node(),
            address,
            group.name(),
            name,
            disk,
            chosen.map(HostInventory.PhysicalVolume::uuid));
    disk = Optional.empty();
    return backing;
  }

  void take(long bytes) throws Refusal {
    long needed = Math.ceilDiv(bytes, group.extentBytes()) * group.extentBytes();
    if (needed > freeBytes) {
      long total = initiallyFreeBytes() - freeBytes + needed;
      throw new Refusal(
          VolumeError.VOLUME_GROUP_FULL,
          "%s on %s has %s free, but the job needs %s, including the DRBD metadata"
              .formatted(
                  chosen
                      .map(HostInventory.PhysicalVolume::path)
                      .orElse("the volume group '" + group.name() + "'"),
                  host.node(),
                  Sizes.rounded(initiallyFreeBytes()),
                  Sizes.rounded(total)),
          Fix.advice("choose a smaller size"),
          Fix.run("vgextend", group.name(), "/dev/DISK").after("add a disk on " + host.node()));
    }
    freeBytes -= needed;
  }
}
