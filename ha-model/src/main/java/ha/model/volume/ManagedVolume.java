package ha.model.volume;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.CloudInitSeed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A DRBD volume that the cluster has created. It is part of the cluster state, not of the
 * configuration, so that no configuration change can remove its data (safety rule S14).
 *
 * @param name also the name of its cluster resource and of its DRBD resource
 * @param id tags its logical volumes; a later volume with the same name gets another one
 * @param bytes the minimum usable size
 * @param backingBytes the size of each logical volume, including the DRBD metadata
 * @param replicas the two replicas
 * @param complete false while it is being created or removed, and if that failed
 * @param seed belongs to the guest on this volume, and exists wherever the volume has a replica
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
    Optional<CloudInitSeed> seed) {

  public ManagedVolume {
    replicas = List.copyOf(replicas);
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

  public String device() {
    return "/dev/drbd" + minor;
  }

  /** True for the device, and for the links to it that udev creates. */
  public boolean isAt(String path) {
    String link = "/dev/drbd/by-res/" + name;
    return List.of(device(), link, link + "/0").contains(path);
  }

  public List<NodeName> nodes() {
    return replicas.stream().map(Backing::node).toList();
  }

  public Optional<Backing> on(NodeName node) {
    return replicas.stream().filter(replica -> replica.node().equals(node)).findFirst();
  }

  public Backing peerOf(Backing replica) {
    return replicas.stream().filter(other -> !other.equals(replica)).findFirst().orElseThrow();
  }

  /** The value for the parameter {@code migration-hosts} that uses the replication link. */
  public String migrationHosts() {
    return replicas.stream()
        .map(replica -> replica.node() + "=" + replica.address())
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
    return fileSystem.isPresent() ? List.of(name, mountResource()) : List.of(name);
  }

  public ManagedVolume withSize(long usable, long backing) {
    return new ManagedVolume(
        name, id, usable, backing, minor, port, replicas, fileSystem, complete, verify, seed);
  }

  /** The same volume with another backing device on that replica's node. */
  public ManagedVolume with(Backing replica) {
    List<Backing> all =
        replicas.stream().map(old -> old.node().equals(replica.node()) ? replica : old).toList();
    return new ManagedVolume(
        name, id, bytes, backingBytes, minor, port, all, fileSystem, complete, verify, seed);
  }

  public ManagedVolume with(VerifyState state) {
    return new ManagedVolume(
        name, id, bytes, backingBytes, minor, port, replicas, fileSystem, complete, state, seed);
  }

  public ManagedVolume withSeed(Optional<CloudInitSeed> value) {
    return new ManagedVolume(
        name, id, bytes, backingBytes, minor, port, replicas, fileSystem, complete, verify, value);
  }

  public ManagedVolume withComplete(boolean value) {
    return new ManagedVolume(
        name, id, bytes, backingBytes, minor, port, replicas, fileSystem, value, verify, seed);
  }
}
