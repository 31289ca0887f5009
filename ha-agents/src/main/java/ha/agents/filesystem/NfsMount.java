package ha.agents.filesystem;

import ha.agents.Tools;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.definition.NfsShare;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Mounts the share of a fence disk. An entry in {@code /etc/fstab} would delay the boot while the
 * NAS is off, and would not be retried.
 *
 * @param root the root of the file system
 */
public record NfsMount(Path root, Commands commands) {
  /**
   * Nothing is cached. A hard mount would deliver a fence message long after its fence was
   * canceled. Java aligns direct I/O to the transfer size, which must therefore be one block of the
   * fence disk.
   */
  private static final String OPTIONS =
      "soft,timeo=20,retrans=1,retry=0,noac,lookupcache=none,nosharecache,nosuid,nodev,noexec,"
          + "rsize=4096,wsize=4096";

  /** Version 3 without locks has no grace period after a reboot of the NAS. */
  private static final String VERSION_3 = "vers=3,nolock";

  private static final String VERSION_4 = "vers=4";

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  public static NfsMount system() {
    return new NfsMount(
        Path.of("/"),
        (command, deadline) -> CommandRunner.system(CommandJournal.none()).run(command, deadline));
  }

  /**
   * Mounts the share unless it is mounted, and returns its directory.
   *
   * @param allowsVersion4 whether to fall back to NFS version 4, as the setups of 1.1.0 may need
   */
  public Path ensure(NfsShare share, boolean allowsVersion4)
      throws IOException, InterruptedException {
    Path directory = root.resolve(share.mountPoint().substring(1));
    String mounts = Files.readString(root.resolve("proc/self/mounts"), StandardCharsets.ISO_8859_1);
    String entry = " " + share.mountPoint() + " nfs";
    if (mounts.contains(entry)) {
      if ((allowsVersion4 || !mounts.contains(entry + "4 ")) && Files.isDirectory(directory)) {
        return directory;
      }
      // A share that was created again on the NAS has new file handles, and needs a new mount.
      commands.run(
          Tools.command(
              "umount", "--lazy", "--no-canonicalize", "--internal-only", share.mountPoint()),
          MonoClock.SYSTEM.now().plus(TIMEOUT));
    }
    if (!Files.exists(root.resolve("sbin/mount.nfs"))) {
      throw new IOException("mount.nfs is missing; install the package nfs-common or nfs-utils");
    }
    Files.createDirectories(directory);
    Set<String> errors = new LinkedHashSet<>();
    for (String version : allowsVersion4 ? List.of(VERSION_3, VERSION_4) : List.of(VERSION_3)) {
      CommandOutcome outcome =
          commands.run(
              Tools.command(
                  "mount",
                  "-t",
                  "nfs",
                  "-o",
                  version + "," + OPTIONS,
                  share.toString(),
                  share.mountPoint()),
              MonoClock.SYSTEM.now().plus(TIMEOUT));
      if (outcome instanceof CommandOutcome.Exited exited && exited.code() == 0) {
        return directory;
      }
      errors.add(outcome.output().isBlank() ? "no answer" : outcome.output().strip());
    }
    throw new IOException(
        "cannot mount "
            + share
            + (allowsVersion4 ? ": " : " with NFS version 3: ")
            + String.join("; ", errors));
  }
}
