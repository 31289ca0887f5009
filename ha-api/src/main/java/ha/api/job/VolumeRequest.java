package ha.api.job;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request to create, change or measure a volume, or to create a VM on one. Sizes are in bytes.
 */
public sealed interface VolumeRequest {
  /**
   * Where new logical volumes go.
   *
   * @param nodes the two nodes; may be empty if the cluster has only two
   * @param volumeGroup absent: the only one on each node, or the one that the cluster has created
   * @param disks blank disks on which to create a volume group, by node; the key {@code *} means
   *     all nodes
   * @param link the index of the cluster link that replicates; absent: the last one
   */
  record StorageTarget(
      List<NodeName> nodes,
      Optional<String> volumeGroup,
      SortedMap<String, String> disks,
      Optional<Integer> link) {
    public static final String ALL_NODES = "*";
    public static final StorageTarget DEFAULT =
        new StorageTarget(List.of(), Optional.empty(), new TreeMap<>(), Optional.empty());

    public StorageTarget {
      nodes = List.copyOf(nodes);
      disks = FixedMap.copyOf(disks);
    }

    public Optional<String> disk(NodeName node) {
      return Optional.ofNullable(disks.getOrDefault(node.value(), disks.get(ALL_NODES)));
    }
  }

  default StorageTarget target() {
    return StorageTarget.DEFAULT;
  }

  default Optional<VmHost.VmQuery> vmQuery() {
    return Optional.empty();
  }

  record CreateVolume(
      ResourceId name,
      long bytes,
      StorageTarget target,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> port)
      implements VolumeRequest {}

  /**
   * Exactly one of {@code image}, {@code iso} and {@code volume} must be present.
   *
   * @param iso the path of an installation medium that both nodes have
   * @param volume an existing volume, which is used as it is
   * @param diskBytes absent: the size of the disk in the image
   * @param hypervisor absent: Xen in a dom0, otherwise KVM
   * @param bridge absent: the only one that both nodes have
   * @param cpuModel absent: the most capable one that both nodes support
   */
  record CreateVm(
      ResourceId name,
      long memoryBytes,
      int cpus,
      Optional<DiskImage> image,
      Optional<String> iso,
      Optional<ResourceId> volume,
      Optional<Long> diskBytes,
      StorageTarget target,
      Optional<HypervisorType> hypervisor,
      Optional<String> bridge,
      Optional<String> cpuModel,
      Optional<CloudInitSettings> cloudInit,
      boolean setUpSsh,
      boolean start)
      implements VolumeRequest {
    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return Optional.of(
          new VmHost.VmQuery(hypervisor, image, iso, cloudInit.isPresent(), cpuModel));
    }
  }

  /** Starts no job. It is refused if one of these nodes is too small for a VM with this memory. */
  record CheckVmMemory(List<NodeName> nodes, HypervisorType hypervisor, long memoryBytes)
      implements VolumeRequest {
    public CheckVmMemory {
      nodes = List.copyOf(nodes);
    }

    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return Optional.of(
          new VmHost.VmQuery(Optional.of(hypervisor), Optional.empty(), Optional.empty(), false));
    }
  }

  /** Sets up SSH for live migration between the two nodes of a volume. */
  record SetUpSsh(ResourceId name) implements VolumeRequest {}

  record GrowVolume(ResourceId name, long bytes) implements VolumeRequest {}

  record VerifyVolume(ResourceId name) implements VolumeRequest {}

  /**
   * Overwrites the differing blocks of the Secondary. {@code keep}, if present, must be the
   * Primary.
   */
  record RepairVolume(ResourceId name, Optional<NodeName> keep) implements VolumeRequest {}

  /** Starts no job. An absent schedule ends the scheduled verifications. */
  record ScheduleVerify(ResourceId name, Optional<VerifyState.VerifySchedule> schedule)
      implements VolumeRequest {}

  /** Destroys the replica on {@code node} after its replacement is in sync. */
  record ReplaceDisk(ResourceId name, NodeName node, StorageTarget target)
      implements VolumeRequest {}

  /** Destroys both replicas. */
  record RemoveVolume(ResourceId name) implements VolumeRequest {}

  /** {@code bytes} is the size of each scratch volume. */
  record BenchVolumes(
      long bytes, StorageTarget target, Duration testDuration, boolean clusterFileSystem)
      implements VolumeRequest {}
}
