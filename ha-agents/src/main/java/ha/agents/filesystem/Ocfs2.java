package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Unknown;
import ha.agents.Seen;
import ha.agents.clusterfs.DlmAgent;
import ha.agents.clusterfs.O2cbKernel;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks for OCFS2. The superblock names the cluster for which the file system was created, and the
 * kernel mounts it only in that cluster.
 */
final class Ocfs2 {
  private static final String SIGNATURE = "OCFSV2";

  /** The superblock is block 2; blocks have 512 to 4096 bytes. */
  private static final int FIRST = 2 * 512;

  private static final int LAST = 2 * 4096;
  private static final int LENGTH = 512;

  /** Offsets within the superblock, measured on the output of mkfs.ocfs2 1.8. */
  private static final int INCOMPATIBLE = 0xe0;

  private static final int BLOCK_BITS = 0xf8;
  private static final int STACK = 0x160;
  private static final int CLUSTER = 0x168;
  private static final int NAME_LENGTH = 16;

  /** Incompatible feature flags. */
  private static final int LOCAL = 0x8;

  private static final int OTHER_STACK = 0x80;
  private static final int NAMED_CLUSTER = 0x4000;

  private Ocfs2() {}

  /**
   * The cluster settings from the superblock.
   *
   * @param local whether the file system is for a single host, and needs no cluster
   * @param cluster the cluster name, if recorded
   */
  record Volume(boolean local, String stack, Optional<String> cluster) {}

  /** Reads {@code head}, which begins at byte 1024 of the disk. */
  static Optional<Volume> volume(DiskHead head) {
    head.all().order(ByteOrder.LITTLE_ENDIAN);
    for (int size = FIRST; size <= LAST; size *= 2) {
      int at = size - FIRST;
      if (head.has(at, LENGTH)
          && head.text(at, 8).equals(SIGNATURE)
          && 2 << head.all().getInt(at + BLOCK_BITS) == size) {
        return Optional.of(volume(head, at));
      }
    }
    return Optional.empty();
  }

  private static Volume volume(DiskHead head, int at) {
    int features = head.all().getInt(at + INCOMPATIBLE);
    boolean named = (features & (OTHER_STACK | NAMED_CLUSTER)) != 0;
    String stack = named ? head.text(at + STACK, 4) : "";
    String cluster = named ? head.text(at + CLUSTER, NAME_LENGTH) : "";
    return new Volume(
        (features & LOCAL) != 0,
        stack.isEmpty() ? "o2cb" : stack,
        Optional.of(cluster).filter(c -> !c.isEmpty()));
  }

  /** Checks the prerequisites for mounting {@code device}. */
  static AgentResult mountable(AgentCall call, String device, Path system)
      throws InterruptedException {
    Seen<DiskHead> head = DiskHead.read(call, device, FIRST, LAST + LENGTH - FIRST);
    Optional<Volume> read = head.known().flatMap(Ocfs2::volume);
    if (read.isEmpty()) {
      return head.then(other -> AgentResult.failed("there is no OCFS2 file system on " + device));
    }
    Volume volume = read.get();
    if (volume.local()) {
      return AgentResult.OK;
    }
    try {
      Optional<String> missing =
          new O2cbKernel(system).missing(volume.stack(), volume.cluster(), call.node());
      if (missing.isPresent()) {
        return AgentResult.failed(missing.get());
      }
    } catch (IOException e) {
      return new Unknown("cannot read the OCFS2 cluster stack: " + e);
    }
    return volume.stack().equals("o2cb")
        ? AgentResult.OK
        : new DlmAgent(system).givesLocks(call, volume.cluster());
  }
}
