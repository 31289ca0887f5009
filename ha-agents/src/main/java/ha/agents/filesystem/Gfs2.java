package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Seen;
import ha.agents.clusterfs.DlmAgent;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks for GFS2. Its superblock has a lock protocol and a lock table, {@code CLUSTER:NAME}. The
 * lock manager must run before the mount. After an error, the file system withdraws, and all
 * further I/O fails.
 */
final class Gfs2 {
  /** 128 blocks of 512 bytes, whatever the block size. */
  private static final int SUPERBLOCK = 65_536;

  private static final int LENGTH = 256;
  private static final int MAGIC = 0x01161970;

  /** Offsets within the superblock, measured on the output of mkfs.gfs2 3.5. */
  private static final int PROTOCOL = 96;

  private static final int TABLE = 160;
  private static final int FIELD = 64;
  private static final String DISTRIBUTED = "lock_dlm";

  private Gfs2() {}

  /** The lock settings from the superblock. */
  record Volume(String protocol, String table) {
    /** The cluster name in the lock table, if any. */
    Optional<String> cluster() {
      int colon = table.indexOf(':');
      return colon > 0 ? Optional.of(table.substring(0, colon)) : Optional.empty();
    }

    /** Applies the overrides in the mount options. */
    Volume with(List<String> options) {
      Volume volume = this;
      for (String option : options) {
        if (option.startsWith("lockproto=")) {
          volume = new Volume(option.substring("lockproto=".length()), volume.table());
        } else if (option.startsWith("locktable=")) {
          volume = new Volume(volume.protocol(), option.substring("locktable=".length()));
        }
      }
      return volume;
    }
  }

  static Optional<Volume> volume(DiskHead head) {
    head.all().order(ByteOrder.BIG_ENDIAN);
    return head.has(0, LENGTH - 32) && head.all().getInt(0) == MAGIC
        ? Optional.of(new Volume(head.text(PROTOCOL, FIELD), head.text(TABLE, FIELD)))
        : Optional.empty();
  }

  /** Checks the prerequisites for mounting {@code device}. */
  static AgentResult mountable(AgentCall call, String device, List<String> options, Path system)
      throws InterruptedException {
    Seen<DiskHead> head = DiskHead.read(call, device, SUPERBLOCK, LENGTH);
    Optional<Volume> volume = head.known().flatMap(Gfs2::volume).map(v -> v.with(options));
    if (volume.isEmpty()) {
      return head.then(other -> AgentResult.failed("there is no GFS2 file system on " + device));
    }
    return volume.get().protocol().equals(DISTRIBUTED)
        ? new DlmAgent(system).givesLocks(call, volume.get().cluster())
        : AgentResult.OK;
  }

  /** True if the kernel has withdrawn the file system after an error. */
  static boolean hasWithdrawn(Mount mount, Path system) {
    Path all = system.resolve("sys/fs/gfs2");
    if (!Files.isDirectory(all)) {
      return false;
    }
    try (var entries = Files.newDirectoryStream(all)) {
      for (Path entry : entries) {
        if (says(entry.resolve("id"), mount.device())) {
          return says(entry.resolve("withdraw"), "1");
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException e) {
      // The I/O probe will detect a withdrawn file system.
      return false;
    }
  }

  private static boolean says(Path file, String text) throws IOException {
    return Files.isReadable(file) && Files.readString(file).strip().equals(text);
  }
}
