package ha.api.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node's storage, programs and ports, for the preflight checks of a job.
 *
 * @param hostName as DRBD sees it ({@code uname -n})
 * @param addresses the node's IP address on each cluster link
 * @param missingPrograms the missing programs that a job could need; the DRBD kernel module counts
 *     as "drbd"
 * @param deviceNames the entries of {@code /dev} that start with {@code ha}, which a new volume
 *     group cannot use
 * @param drbdResources the names in use in the DRBD configuration or in the kernel
 * @param disk the disk that the request names
 * @param mountPointInUse whether the directory that the request names has any content
 * @param ocfs2Configuration the text of {@code /etc/ocfs2/cluster.conf}
 * @param openDevices how each open DRBD device is used, by its path, as the end of a sentence
 * @param drbd9 present if the loaded kernel module is DRBD 9
 * @param fileSystems those that could store the disks of VMs, by their directories
 * @param xenGuest the result for {@link InventoryQuery#xenGuest}
 */
public record HostInventory(
    NodeName node,
    String hostName,
    List<String> addresses,
    List<String> missingPrograms,
    List<VolumeGroup> volumeGroups,
    List<String> deviceNames,
    List<String> drbdResources,
    List<Integer> minors,
    List<Integer> ports,
    Optional<InspectedDisk> disk,
    boolean mountPointInUse,
    Optional<String> ocfs2Configuration,
    SortedMap<String, String> openDevices,
    Optional<VmHost> vm,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<LibraryFacts> library,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> drbd9,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, FileSystemUsage> fileSystems,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<XenGuestFacts> xenGuest) {

  public static final String DRBD_MODULE = "drbd";

  public HostInventory {
    addresses = List.copyOf(addresses);
    missingPrograms = List.copyOf(missingPrograms);
    volumeGroups = List.copyOf(volumeGroups);
    deviceNames = List.copyOf(deviceNames);
    drbdResources = List.copyOf(drbdResources);
    minors = List.copyOf(minors);
    ports = List.copyOf(ports);
    openDevices = FixedMap.copyOf(openDevices);
    fileSystems = FixedMap.copyOf(fileSystems);
  }

  public HostInventory with(XenGuestFacts guest) {
    return new HostInventory(
        node,
        hostName,
        addresses,
        missingPrograms,
        volumeGroups,
        deviceNames,
        drbdResources,
        minors,
        ports,
        disk,
        mountPointInUse,
        ocfs2Configuration,
        openDevices,
        vm,
        library,
        drbd9,
        fileSystems,
        Optional.of(guest));
  }

  /** The size of a mounted file system. */
  public record FileSystemUsage(long bytes, long freeBytes) {
    /** Below this share of free space, the cluster warns. */
    public static final int LOW_PERCENT = 10;

    public int freePercent() {
      return (int) (100 * freeBytes / Math.max(1, bytes));
    }
  }

  /** The answer to a query about the image library, which needs no other facts. */
  public static HostInventory of(NodeName node, List<String> addresses, LibraryFacts library) {
    return new HostInventory(
        node,
        "",
        addresses,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        false,
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.of(library),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }

  /**
   * A node's image library.
   *
   * @param freeBytes the space that new images may use
   * @param file the file that the request adds from this node, with the size of the file itself
   */
  public record LibraryFacts(long freeBytes, Optional<VmHost.InspectedImage> file) {}

  /** Additional items to inspect. The node is named in the URL. */
  public record InventoryQuery(
      Optional<String> disk,
      Optional<String> mountPoint,
      Optional<VmHost.VmQuery> vm,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<VolumeRequest.ImageRequest> image,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<XenGuestFacts.XenGuestQuery> xenGuest) {

    public InventoryQuery(
        Optional<String> disk,
        Optional<String> mountPoint,
        Optional<VmHost.VmQuery> vm,
        Optional<VolumeRequest.ImageRequest> image) {
      this(disk, mountPoint, vm, image, Optional.empty());
    }

    public InventoryQuery(
        Optional<String> disk, Optional<String> mountPoint, Optional<VmHost.VmQuery> vm) {
      this(disk, mountPoint, vm, Optional.empty());
    }
  }

  /**
   * An LVM volume group.
   *
   * @param createdByCluster whether a job created it
   * @param incomplete whether one of its disks is missing
   * @param logicalVolumes their sizes in bytes, by name
   */
  public record VolumeGroup(
      String name,
      long freeBytes,
      long extentBytes,
      boolean createdByCluster,
      boolean incomplete,
      SortedMap<String, Long> logicalVolumes,
      List<PhysicalVolume> disks) {
    public VolumeGroup {
      logicalVolumes = FixedMap.copyOf(logicalVolumes);
      disks = List.copyOf(disks);
    }

    public VolumeGroup(
        String name,
        long freeBytes,
        long extentBytes,
        boolean createdByCluster,
        boolean incomplete,
        SortedMap<String, Long> logicalVolumes) {
      this(name, freeBytes, extentBytes, createdByCluster, incomplete, logicalVolumes, List.of());
    }
  }

  /**
   * A disk of a volume group.
   *
   * @param sectorBytes the logical sector size, if it is known
   * @param usedBytes the space that each logical volume has on this disk
   */
  public record PhysicalVolume(
      String path,
      String uuid,
      long freeBytes,
      Optional<Integer> sectorBytes,
      SortedMap<String, Long> usedBytes) {
    public PhysicalVolume {
      usedBytes = FixedMap.copyOf(usedBytes);
    }
  }

  /**
   * A disk or partition.
   *
   * @param volumeGroup the volume group that it belongs to
   * @param obstacle why it is not a blank disk, as the end of a sentence
   * @param physicalVolume its LVM UUID, if it belongs to a volume group
   * @param sectorBytes the logical sector size, if it is known
   */
  public record InspectedDisk(
      long bytes,
      Optional<String> volumeGroup,
      Optional<String> obstacle,
      Optional<String> physicalVolume,
      Optional<Integer> sectorBytes) {
    public InspectedDisk(long bytes, Optional<String> volumeGroup, Optional<String> obstacle) {
      this(bytes, volumeGroup, obstacle, Optional.empty(), Optional.empty());
    }
  }

  public Optional<VolumeGroup> volumeGroup(String name) {
    return volumeGroups.stream().filter(group -> group.name().equals(name)).findFirst();
  }

  /** The key in {@link #openDevices} for a process that uses the file system on a device. */
  public static String filesOn(String device) {
    return device + "/";
  }
}
