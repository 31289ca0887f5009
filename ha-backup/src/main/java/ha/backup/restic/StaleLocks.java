package ha.backup.restic;

import ha.backup.restic.ResticException.ResticFailure;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;

/**
 * Removes the locks of restic processes that have died. restic recognizes those of its own host
 * immediately, and those of other hosts after 30 minutes.
 */
public record StaleLocks(Restic restic) {
  /** A minute more than the age from which restic no longer looks for a lock's process. */
  private static final Duration EXPIRY = Duration.ofMinutes(31);

  /** A lock file, as {@code restic cat lock} prints it. */
  record ResticLock(String time, String hostname, long pid) {
    /**
     * restic tests a lock's process with SIGHUP (lock_unix.go). After a reboot, that ID can belong
     * to a QEMU or to this daemon, which the signal would terminate (S16).
     */
    boolean namesOtherProgram(Path proc, Instant now) throws IOException {
      try {
        return hostname.equals(hostName(proc))
            && OffsetDateTime.parse(time).toInstant().plus(EXPIRY).isAfter(now)
            && OptionalFiles.anyText(proc.resolve(pid + "/comm"))
                .filter(name -> !name.startsWith("restic"))
                .isPresent();
      } catch (DateTimeException e) {
        throw new IOException("a lock of the repository has the invalid time " + time, e);
      }
    }
  }

  /** Returns false if the locks cannot be removed safely yet. */
  public boolean remove() throws IOException, InterruptedException {
    return remove(Path.of("/proc"), Instant.now());
  }

  boolean remove(Path proc, Instant now) throws IOException, InterruptedException {
    List<String> ids =
        restic
            .run(List.of("--no-lock", "list", "locks"), _ -> {})
            .lines()
            .filter(line -> line.matches("[0-9a-f]{64}"))
            .toList();
    for (String id : ids) {
      Optional<ResticLock> lock = read(id);
      if (lock.isPresent() && lock.get().namesOtherProgram(proc, now)) {
        return false;
      }
    }
    if (!ids.isEmpty()) {
      var _ = restic.run(List.of("unlock"), _ -> {});
    }
    return true;
  }

  /** Empty if the lock is gone or unreadable. {@code restic unlock} skips it then, too. */
  private Optional<ResticLock> read(String id) throws IOException, InterruptedException {
    try {
      return Optional.of(
          Restic.json(
              restic.run(List.of("--no-lock", "cat", "lock", id), _ -> {}), ResticLock.class));
    } catch (ResticException e) {
      if (e.failure() == ResticFailure.UNREACHABLE) {
        throw e;
      }
      return Optional.empty();
    }
  }

  static String hostName(Path proc) throws IOException {
    return Files.readAllLines(proc.resolve("sys/kernel/hostname")).getFirst();
  }
}
