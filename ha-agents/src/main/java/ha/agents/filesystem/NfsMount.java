package ha.agents.filesystem;

import ha.agents.Tools;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.NfsShare;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Mounts the share of a fence disk or of the backups. An entry in {@code /etc/fstab} would delay
 * the boot while the NAS is off, and would not be retried.
 *
 * @param root the root of the file system
 */
public record NfsMount(Path root, Commands commands) {
  /**
   * Nothing is cached. A hard mount would deliver a fence message long after its fence was
   * canceled. Java aligns direct I/O to the transfer size, which must therefore be one block of the
   * fence disk.
   */
  private static final String FENCE_OPTIONS =
      "soft,timeo=20,retrans=1,retry=0,noac,lookupcache=none,nosharecache,nosuid,nodev,noexec,"
          + "rsize=4096,wsize=4096";

  /** A backup survives a reboot of the NAS. A file of the other server is visible immediately. */
  private static final String BACKUP_OPTIONS =
      "hard,retry=0,lookupcache=positive,nosharecache,nosuid,nodev,noexec";

  /** Version 3 without locks has no grace period after a reboot of the NAS. */
  private static final String VERSION_3 = "vers=3,nolock";

  private static final String VERSION_4 = "vers=4";
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Two jobs must not mount the share twice. */
  private static final Lock BACKUP_MOUNT = new ReentrantLock();

  public static NfsMount system() {
    return new NfsMount(
        Path.of("/"),
        (command, deadline) -> CommandRunner.system(CommandJournal.none()).run(command, deadline));
  }

  /**
   * Mounts the share of a fence disk unless it is mounted, and returns its directory.
   *
   * @param allowsVersion4 whether to fall back to NFS version 4, as the setups of 1.1.0 may need
   */
  public Path ensure(NfsShare share, boolean allowsVersion4)
      throws IOException, InterruptedException {
    String point = share.mountPoint();
    boolean usable = isMounted(point, "nfs") || (allowsVersion4 && isMounted(point, "nfs4"));
    if (!usable || !Files.isDirectory(directory(point))) {
      remount(share, point, FENCE_OPTIONS, allowsVersion4);
    }
    return directory(point);
  }

  /** Mounts the share of the backups unless it is mounted. */
  public void ensureForBackups(NfsShare share) throws IOException, InterruptedException {
    String point = share.backupMountPoint();
    BACKUP_MOUNT.lockInterruptibly();
    try {
      // A program tests the mount, because a call in this process would hang while the NAS is off.
      // If it times out, the mount stays, and restic waits for the NAS.
      boolean usable =
          (isMounted(point, "nfs") || isMounted(point, "nfs4"))
              && !(run("stat", "--file-system", point) instanceof CommandOutcome.Exited exited
                  && exited.code() != 0);
      if (!usable) {
        remount(share, point, BACKUP_OPTIONS, true);
      }
    } finally {
      BACKUP_MOUNT.unlock();
    }
  }

  private Path directory(String point) {
    return root.resolve(point.substring(1));
  }

  private boolean isMounted(String point, String type) throws IOException {
    return Files.readString(root.resolve("proc/self/mounts"), StandardCharsets.ISO_8859_1)
        .contains(" " + point + " " + type + " ");
  }

  private void remount(NfsShare share, String point, String options, boolean allowsVersion4)
      throws IOException, InterruptedException {
    if (isMounted(point, "nfs") || isMounted(point, "nfs4")) {
      // A share that was created again on the NAS has new file handles, and needs a new mount.
      var _ = run("umount", "--lazy", "--no-canonicalize", "--internal-only", point);
    }
    if (!Files.exists(root.resolve("sbin/mount.nfs"))) {
      throw new IOException("mount.nfs is missing; install the package nfs-common or nfs-utils");
    }
    Files.createDirectories(directory(point));
    Set<String> errors = new LinkedHashSet<>();
    for (String version : allowsVersion4 ? List.of(VERSION_3, VERSION_4) : List.of(VERSION_3)) {
      CommandOutcome outcome =
          run("mount", "-t", "nfs", "-o", version + "," + options, share.toString(), point);
      if (outcome instanceof CommandOutcome.Exited exited && exited.code() == 0) {
        return;
      }
      errors.add(outcome.output().isBlank() ? "no answer" : outcome.output().strip());
    }
    throw new IOException(
        "cannot mount "
            + share
            + (allowsVersion4 ? ": " : " with NFS version 3: ")
            + String.join("; ", errors));
  }

  private CommandOutcome run(String program, String... words) throws InterruptedException {
    return commands.run(Tools.command(program, words), MonoClock.SYSTEM.now().plus(TIMEOUT));
  }
}
