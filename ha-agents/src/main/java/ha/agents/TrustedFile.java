package ha.agents;

import ha.model.system.FileOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a file is safe to run with the daemon's privileges: it must belong to root or to the
 * daemon's user, and must not be world-writable.
 */
public final class TrustedFile {
  private TrustedFile() {}

  /** The problem with the file or its directory, with a fix; empty if the file may be run. */
  public static Optional<String> problem(Path file) {
    Optional<String> wrong = changeable(file).or(() -> changeable(file.getParent()));
    if (wrong.isPresent()) {
      return wrong;
    }
    if (!Files.isRegularFile(file)) {
      return Optional.of(file + " is not a regular file");
    }
    return Files.isExecutable(file)
        ? Optional.empty()
        : Optional.of(file + " cannot be executed; run chmod +x on it");
  }

  /** Reports a file or directory that another user can modify, with a fix. */
  public static Optional<String> changeable(@Nullable Path path) {
    if (path == null) {
      return Optional.empty();
    }
    try {
      PosixFileAttributes file = Files.readAttributes(path, PosixFileAttributes.class);
      if (!FileOwner.isRootOrUs(path)) {
        return Optional.of(
            path + " belongs to " + file.owner().getName() + "; it must belong to root");
      }
      return file.permissions().contains(PosixFilePermission.OTHERS_WRITE)
          ? Optional.of(path + " is world-writable; run chmod o-w on it")
          : Optional.empty();
    } catch (IOException e) {
      return Optional.of(path + " cannot be examined: " + e.getMessage());
    }
  }
}
