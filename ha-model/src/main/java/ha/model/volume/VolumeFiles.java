package ha.model.volume;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The place of a volume whose disks are raw files on a file system that the cluster mounts.
 *
 * @param mount the resource that mounts the file system
 * @param type as for {@code mount}
 * @param addresses the nodes that can run the VM, with their addresses for live migration
 * @param adopted the paths of the files that the cluster has not created, by the ID of their disk
 */
public record VolumeFiles(
    ResourceId mount,
    String directory,
    String type,
    SortedMap<NodeName, String> addresses,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> adopted) {

  public VolumeFiles {
    addresses = FixedMap.copyOf(addresses);
    adopted = FixedMap.copyOf(adopted);
  }

  /** Without reflinks, a snapshot is a copy, during which the VM must be stopped. */
  public boolean hasReflinks() {
    return type.equals(VolumeFileSystem.Type.OCFS2.text());
  }

  public boolean isOnAllNodes() {
    return VolumeFileSystem.isClusterType(type);
  }

  public VolumeFiles withAddress(NodeName node, String address) {
    SortedMap<NodeName, String> next = new TreeMap<>(addresses);
    next.put(node, address);
    return new VolumeFiles(mount, directory, type, next, adopted);
  }

  public VolumeFiles adopting(String disk, String path) {
    SortedMap<String, String> next = new TreeMap<>(adopted);
    next.put(disk, path);
    return new VolumeFiles(mount, directory, type, addresses, next);
  }

  String path(ManagedVolume disk) {
    return adopted.getOrDefault(disk.id(), directory + "/" + fileName(disk));
  }

  /** The start of the names of a disk's snapshots in {@link #directory}. Their IDs follow. */
  public static String snapshotPrefix(ManagedVolume disk) {
    return fileName(disk) + SnapshotSpec.INFIX;
  }

  /** The ID keeps a new disk from finding a file that an earlier one has left. */
  private static String fileName(ManagedVolume disk) {
    return disk.name() + "." + disk.id() + ".raw";
  }
}
