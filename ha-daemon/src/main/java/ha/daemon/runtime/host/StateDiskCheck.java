package ha.daemon.runtime.host;

import ha.core.controller.state.HostProblem;
import ha.model.MonoTime;
import ha.model.Shell;
import ha.model.system.OwnerOnly;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Tests the file system of the state directory. An idle cluster does not write to its replicated
 * log, so it would notice a bad disk only during the next failover.
 */
public final class StateDiskCheck {
  private static final Duration HANGING = Duration.ofSeconds(10);
  private static final long MIN_FREE_BYTES = 256L << 20;
  private static final String FENCED =
      "the node is fenced if it cannot store the next change of the cluster state";

  private final Path directory;
  private final Probe probe;
  private final String quoted;
  private volatile Optional<MonoTime> runningSince = Optional.empty();
  private volatile Optional<HostProblem> result = Optional.empty();

  /** The size of a file system, and its free space. */
  record Space(long freeBytes, long totalBytes) {}

  /** Writes to a directory. It may block for any time. */
  @FunctionalInterface
  interface Probe {
    Space write(Path directory) throws IOException;
  }

  public StateDiskCheck(Path directory) {
    this(directory, StateDiskCheck::writeTestFile);
  }

  public StateDiskCheck(Path directory, Probe probe) {
    this.directory = directory;
    this.probe = probe;
    this.quoted = Shell.word(directory);
  }

  Path directory() {
    return directory;
  }

  /** Creates a new file, because overwriting an old one also works on a full disk. */
  private static Space writeTestFile(Path directory) throws IOException {
    try (FileChannel file =
        OwnerOnly.open(
            directory.resolve(".write-test"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      file.write(ByteBuffer.allocate(4096));
      file.force(false);
    }
    File space = directory.toFile();
    return new Space(space.getUsableSpace(), space.getTotalSpace());
  }

  /** Blocks for as long as the disk does. */
  void run(MonoTime now) {
    runningSince = Optional.of(now);
    try {
      Space space = probe.write(directory);
      boolean low = space.freeBytes() < Math.min(MIN_FREE_BYTES, space.totalBytes() / 10);
      result = low ? Optional.of(nearlyFull()) : Optional.empty();
    } catch (IOException e) {
      result = Optional.of(unwritable(e));
    } finally {
      runningSince = Optional.empty();
    }
  }

  /** From any thread; does not block. */
  Optional<HostProblem> problem(MonoTime now) {
    return runningSince.filter(since -> !now.before(since.plus(HANGING))).isPresent()
        ? Optional.of(hanging())
        : result;
  }

  HostProblem unwritable(IOException cause) {
    return new HostProblem(
        "the state directory " + directory + " cannot be written: " + reason(cause),
        FENCED,
        ("free up space or inodes (df -h %s; df -i %1$s); if the file system is read-only, find the"
                + " cause with dmesg and repair it")
            .formatted(quoted));
  }

  /** Java gives some errors only the file name as their message. */
  public static String reason(IOException cause) {
    return switch (cause) {
      case NoSuchFileException _ -> "No such file or directory";
      case AccessDeniedException _ -> "Permission denied";
      case FileSystemException e when e.getReason() != null -> e.getReason();
      case IOException e -> String.valueOf(e.getMessage());
    };
  }

  private HostProblem nearlyFull() {
    return new HostProblem(
        "the file system of the state directory " + directory + " is nearly full",
        FENCED,
        "free up space on it: df -h " + quoted);
  }

  private HostProblem hanging() {
    return new HostProblem(
        "the state directory "
            + directory
            + " does not respond: a write has taken more than "
            + HANGING.toSeconds()
            + "s",
        FENCED,
        "check the disk with dmesg; if the file system is frozen, run fsfreeze --unfreeze on its"
            + " mount point");
  }
}
