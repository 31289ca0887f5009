package ha.storage.host;

import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.storage.job.VolumeResources;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Creates and grows the file system on a volume. */
record FileSystemTools(StorageTools tools, ManagedVolume volume, VolumeFileSystem fileSystem) {
  private static final Duration TIMEOUT = Duration.ofHours(6);

  /** The journals of the type {@code vmstore} would take much of a smaller volume. */
  private static final long MIN_VMSTORE_BYTES = 4L << 30;

  /** {@code tunefs.ocfs2} takes its cluster locks through this mount. */
  private static final String DLMFS = "/dlm";

  /** Without discards: a discarded block may read differently on the two disks. */
  void create() throws IOException, InterruptedException {
    // A repeated step finds its own file system, and mkfs.ocfs2 would ask before overwriting it.
    tools.run("wipefs", "--all", volume.device());
    String command =
        switch (fileSystem.type()) {
          case EXT4 -> "mkfs.ext4 -q -F -E nodiscard";
          case XFS -> "mkfs.xfs -q -f -K";
          case OCFS2 ->
              "mkfs.ocfs2 -q -F --nodiscard -N 2 --cluster-stack=o2cb --cluster-name="
                  + VolumeResources.OCFS2_CLUSTER
                  + (volume.bytes() < MIN_VMSTORE_BYTES
                      ? " -b 4K -C 4K -J size=4M"
                      : " -T vmstore");
        };
    tools.run(TIMEOUT, List.of((command + " " + volume.device()).split(" ", -1)));
  }

  boolean isMounted() throws InterruptedException {
    return tools.succeeds("findmnt", "--source", volume.device());
  }

  /** Grows the mounted file system to the size of the device. */
  void grow() throws IOException, InterruptedException {
    if (volume.hasClusterFileSystem() && !tools.succeeds("findmnt", "--mountpoint", DLMFS)) {
      tools.run("modprobe", "ocfs2_dlmfs");
      tools.run("mkdir", "-p", DLMFS);
      tools.run("mount", "-t", "ocfs2_dlmfs", "ocfs2_dlmfs", DLMFS);
    }
    tools.run(
        TIMEOUT,
        switch (fileSystem.type()) {
          case EXT4 -> List.of("resize2fs", volume.device());
          case XFS -> List.of("xfs_growfs", "-d", volume.device());
          case OCFS2 -> List.of("tunefs.ocfs2", "--yes", "--volume-size", volume.device());
        });
  }
}
