package ha.model.volume;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.FirmwareVolume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A DRBD volume that the cluster has created, or the disk files of one VM. It is part of the
 * cluster state, not of the configuration, so that no configuration change can remove its data
 * (safety rule S14).
 *
 * @param name also the name of its cluster resource and of its DRBD resource
 * @param id tags its logical volumes; a later volume with the same name gets another one
 * @param bytes the minimum usable size
 * @param backingBytes the size of each logical volume, including the DRBD metadata
 * @param replicas two, or one until {@code volume replicate} adds the second; none for files
 * @param complete false while it is being created or removed, and if that failed
 * @param seed belongs to the guest on this volume, and exists wherever the volume has a replica
 * @param extraDisks the further volumes of its DRBD resource; the other components describe disk 0
 * @param oldReplicaOf present if this is only the leftover of that volume on one of its former
 *     nodes
 * @param snapshots the named ones, oldest first
 * @param halfWritten the title of the job that has begun to overwrite the disks. Nothing may use
 *     them until such a job has finished.
 * @param restoredFrom the ID of the volume whose backup it was created from
 * @param files present if the disks are files. Such a volume has no resource, minor or port.
 */
public record ManagedVolume(
    ResourceId name,
    String id,
    long bytes,
    long backingBytes,
    int minor,
    int port,
    List<Backing> replicas,
    Optional<VolumeFileSystem> fileSystem,
    boolean complete,
    VerifyState verify,
    Optional<CloudInitSeed> seed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ExtraDisk> extraDisks,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ResourceId> oldReplicaOf,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VolumeSnapshot> snapshots,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> halfWritten,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> restoredFrom,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<VolumeFiles> files) {

  public ManagedVolume {
    replicas = List.copyOf(replicas);
    snapshots = List.copyOf(snapshots);
    extraDisks = extraDisks.stream().sorted(Comparator.comparingInt(ExtraDisk::number)).toList();
  }

  /** A volume with one disk. */
  public ManagedVolume(
      ResourceId name,
      String id,
      long bytes,
      long backingBytes,
      int minor,
      int port,
      List<Backing> replicas,
      Optional<VolumeFileSystem> fileSystem,
      boolean complete,
      VerifyState verify,
      Optional<CloudInitSeed> seed) {
    this(
        name,
        id,
        bytes,
        backingBytes,
        minor,
        port,
        replicas,
        fileSystem,
        complete,
        verify,
        seed,
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** An incomplete volume with one file. */
  public static ManagedVolume ofFile(ResourceId name, String id, long bytes, VolumeFiles files) {
    return new ManagedVolume(
            name,
            id,
            bytes,
            bytes,
            0,
            0,
            List.of(),
            Optional.empty(),
            false,
            VerifyState.NONE,
            Optional.empty())
        .with(files);
  }

  /**
   * A disk that shares the connection and the role of disk 0.
   *
   * @param number its DRBD volume number, from 1
   */
  public record ExtraDisk(
      int number, String id, long bytes, long backingBytes, int minor, List<Backing> replicas) {
    public ExtraDisk {
      replicas = List.copyOf(replicas);
    }
  }

  /**
   * Where one replica is stored.
   *
   * @param address the node's IP address for the replication
   * @param disk the blank disk that was initialized for this replica, if one was
   * @param physicalVolume the LVM UUID of the disk that the user chose within an existing group
   */
  public record Backing(
      NodeName node,
      String address,
      String volumeGroup,
      String logicalVolume,
      Optional<String> disk,
      Optional<String> physicalVolume) {
    public Backing(
        NodeName node,
        String address,
        String volumeGroup,
        String logicalVolume,
        Optional<String> disk) {
      this(node, address, volumeGroup, logicalVolume, disk, Optional.empty());
    }

    public Backing withAddress(String value) {
      return new Backing(node, value, volumeGroup, logicalVolume, disk, physicalVolume);
    }

    /** The temporary logical volume in which {@code grow} zeroes the new space. */
    public Backing newSpace() {
      return new Backing(node, address, volumeGroup, logicalVolume + "_grow", Optional.empty());
    }

    public String path() {
      return "/dev/" + volumeGroup + "/" + logicalVolume;
    }
  }

  /**
   * DRBD 8.4 uses the end of a disk for 36 KiB of metadata, and a 4 KiB bitmap block per 128 MiB.
   */
  public static long deviceBytes(long backingBytes) {
    return backingBytes - 36 * 1024 - Math.ceilDiv(backingBytes, 128L << 20) * 4096;
  }

  /** The block device or the file of disk 0. */
  public String device() {
    return files.map(place -> place.path(this)).orElse("/dev/drbd" + minor);
  }

  /** The size of disk 0 as its guest sees it. */
  public long guestBytes() {
    return hasFiles() || hasExactSize() ? bytes : deviceBytes(backingBytes);
  }

  public boolean hasFiles() {
    return files.isPresent();
  }

  /** The resource that must run on a node before it can use the disks. */
  public ResourceId provider() {
    return filesMount().orElse(name);
  }

  /** The resource that mounts the file system of its files. */
  public Optional<ResourceId> filesMount() {
    return files.map(VolumeFiles::mount);
  }

  /** True for a VM's UEFI variables. DRBD limits their device to {@link #bytes}. */
  public boolean hasExactSize() {
    return bytes == FirmwareVolume.NVRAM_BYTES;
  }

  /** True for the device of any disk, and for the links to it that udev creates. */
  public boolean isAt(String path) {
    return diskAt(path).isPresent();
  }

  /** The {@link #disk} that has this device or link. */
  public Optional<ManagedVolume> diskAt(String path) {
    String link = "/dev/drbd/by-res/" + name;
    return numbers().stream()
        .filter(number ->
            disk(number).device().equals(path)
                || (!hasFiles() && List.of(link, link + "/" + number).contains(path)))
        .findFirst()
        .map(this::disk);
  }

  /** The numbers of all disks, in ascending order. */
  public List<Integer> numbers() {
    return Stream.concat(Stream.of(0), extraDisks.stream().map(ExtraDisk::number)).toList();
  }

  public List<ManagedVolume> disks() {
    return numbers().stream().map(this::disk).toList();
  }

  /** One of the {@link #numbers}, in the form of a volume with a single disk. */
  public ManagedVolume disk(int number) {
    if (number == 0) {
      return withExtraDisks(List.of());
    }
    ExtraDisk disk =
        extraDisks.stream().filter(one -> one.number() == number).findFirst().orElseThrow();
    return new ManagedVolume(
            diskName(number),
            disk.id(),
            disk.bytes(),
            disk.backingBytes(),
            disk.minor(),
            port,
            disk.replicas(),
            Optional.empty(),
            complete,
            VerifyState.NONE,
            Optional.empty())
        .changed(copy -> copy.files = files);
  }

  /**
   * An extra disk is a separate volume with this name while it is created or deleted. Users cannot
   * choose a name with an underscore.
   */
  public ResourceId diskName(int number) {
    return new ResourceId(name + "_disk" + number);
  }

  /** Adds or replaces a disk. The inverse of {@link #disk}. */
  public ManagedVolume withDisk(int number, ManagedVolume disk) {
    if (number == 0) {
      return changed(copy -> {
        copy.bytes = disk.bytes;
        copy.backingBytes = disk.backingBytes;
        copy.replicas = disk.replicas;
      });
    }
    List<ExtraDisk> all = new ArrayList<>(keepingDisks(other -> other != number).extraDisks);
    all.add(
        new ExtraDisk(number, disk.id, disk.bytes, disk.backingBytes, disk.minor, disk.replicas));
    return withExtraDisks(all);
  }

  /** Disk 0 is always kept. */
  public ManagedVolume keepingDisks(IntPredicate numbers) {
    return withExtraDisks(extraDisks.stream().filter(disk -> numbers.test(disk.number())).toList());
  }

  private ManagedVolume withExtraDisks(List<ExtraDisk> value) {
    return changed(copy -> copy.extraDisks = value);
  }

  public List<NodeName> nodes() {
    return List.copyOf(addresses().keySet());
  }

  /** The address of each node for replication and live migration, in the order of the replicas. */
  public SequencedMap<NodeName, String> addresses() {
    SequencedMap<NodeName, String> all = new LinkedHashMap<>();
    files.ifPresent(place -> all.putAll(place.addresses()));
    replicas.forEach(replica -> all.put(replica.node(), replica.address()));
    return all;
  }

  public Optional<Backing> on(NodeName node) {
    return replicas.stream().filter(replica -> replica.node().equals(node)).findFirst();
  }

  public Backing peerOf(Backing replica) {
    return replicas.stream().filter(other -> !other.equals(replica)).findFirst().orElseThrow();
  }

  /** The value for the parameter {@code migration-hosts} that uses the replication link. */
  public String migrationHosts() {
    return addresses().entrySet().stream()
        .map(host -> host.getKey() + "=" + host.getValue())
        .collect(Collectors.joining(" "));
  }

  /** True if both nodes mount it, so that it always has two primaries. */
  public boolean hasClusterFileSystem() {
    return fileSystem.filter(fs -> fs.type() == VolumeFileSystem.Type.OCFS2).isPresent();
  }

  /** The name of the resource that mounts its file system. */
  public ResourceId mountResource() {
    return new ResourceId(name + "-fs");
  }

  /** Its cluster resources, in their start order. */
  public List<ResourceId> resources() {
    if (hasFiles()) {
      return List.of();
    }
    return fileSystem.isPresent() ? List.of(name, mountResource()) : List.of(name);
  }

  public ManagedVolume withSize(long usable, long backing) {
    return changed(copy -> {
      copy.bytes = usable;
      copy.backingBytes = backing;
    });
  }

  /** Adds the replica of disk 0, or replaces the one on its node. */
  public ManagedVolume with(Backing replica) {
    List<Backing> all =
        on(replica.node()).isEmpty()
            ? Stream.concat(replicas.stream(), Stream.of(replica)).toList()
            : replicas.stream()
                .map(old -> old.node().equals(replica.node()) ? replica : old)
                .toList();
    return withReplicas(all);
  }

  /** Changes the replica of each disk on one node. */
  public ManagedVolume withReplicasOn(NodeName node, UnaryOperator<Backing> change) {
    ManagedVolume next = this;
    for (int number : numbers()) {
      ManagedVolume disk = disk(number);
      next = next.withDisk(number, disk.with(change.apply(disk.on(node).orElseThrow())));
    }
    return next;
  }

  /** The volume with only this node's replica of each disk. */
  public ManagedVolume onlyOn(NodeName node) {
    ManagedVolume next =
        withSnapshots(snapshots.stream().map(one -> one.keeping(node::equals)).toList());
    for (int number : numbers()) {
      ManagedVolume disk = disk(number);
      next = next.withDisk(number, disk.withReplicas(List.of(disk.on(node).orElseThrow())));
    }
    return next;
  }

  private ManagedVolume withReplicas(List<Backing> all) {
    return changed(copy -> copy.replicas = all);
  }

  public ManagedVolume with(VerifyState state) {
    return changed(copy -> copy.verify = state);
  }

  public ManagedVolume with(VolumeFiles place) {
    return changed(copy -> copy.files = Optional.of(place));
  }

  public ManagedVolume withSeed(Optional<CloudInitSeed> value) {
    return changed(copy -> copy.seed = value);
  }

  public ManagedVolume withComplete(boolean value) {
    return changed(copy -> copy.complete = value);
  }

  public Optional<VolumeSnapshot> snapshot(String snapshot) {
    return snapshots.stream().filter(one -> one.name().equals(snapshot)).findFirst();
  }

  public ManagedVolume withSnapshots(List<VolumeSnapshot> value) {
    return changed(copy -> copy.snapshots = value);
  }

  public ManagedVolume withHalfWritten(Optional<String> value) {
    return changed(copy -> copy.halfWritten = value);
  }

  public ManagedVolume withRestoredFrom(Optional<String> value) {
    return changed(copy -> copy.restoredFrom = value);
  }

  public boolean isSingle() {
    return replicas.size() == 1;
  }

  public boolean isOldReplica() {
    return oldReplicaOf.isPresent();
  }

  /**
   * The record of a dropped replica. It reserves the minors and the port that the node's files use.
   */
  public ManagedVolume oldReplica(NodeName node, long job) {
    return onlyOn(node).renamed(new ResourceId(name + "_old" + job), Optional.of(name));
  }

  /** The volume under the name that the files on its nodes have. */
  public ManagedVolume asOnDisk() {
    return oldReplicaOf.map(former -> renamed(former, Optional.empty())).orElse(this);
  }

  private ManagedVolume renamed(ResourceId next, Optional<ResourceId> former) {
    return changed(copy -> {
      copy.name = next;
      copy.complete = false;
      copy.verify = VerifyState.NONE;
      copy.oldReplicaOf = former;
      copy.snapshots = List.of();
      copy.halfWritten = Optional.empty();
    });
  }

  private ManagedVolume changed(Consumer<VolumeCopy> change) {
    VolumeCopy copy = new VolumeCopy();
    change.accept(copy);
    return new ManagedVolume(
        copy.name,
        id,
        copy.bytes,
        copy.backingBytes,
        minor,
        port,
        copy.replicas,
        fileSystem,
        copy.complete,
        copy.verify,
        copy.seed,
        copy.extraDisks,
        copy.oldReplicaOf,
        copy.snapshots,
        copy.halfWritten,
        copy.restoredFrom,
        copy.files);
  }

  private final class VolumeCopy {
    ResourceId name = name();
    long bytes = bytes();
    long backingBytes = backingBytes();
    List<Backing> replicas = replicas();
    boolean complete = complete();
    VerifyState verify = verify();
    Optional<CloudInitSeed> seed = seed();
    List<ExtraDisk> extraDisks = extraDisks();
    Optional<ResourceId> oldReplicaOf = oldReplicaOf();
    List<VolumeSnapshot> snapshots = snapshots();
    Optional<String> halfWritten = halfWritten();
    Optional<String> restoredFrom = restoredFrom();
    Optional<VolumeFiles> files = files();
  }
}
