package ha.model.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks file ownership by numeric ID, because a user may have no name or several.
 *
 * <p>Thread-safe; results are not cached.
 */
public final class FileOwner {
  private static final Path PROCESS = Path.of("/proc/self/status");

  private FileOwner() {}

  /** Whether root or this process's effective user owns the file. Follows symbolic links. */
  public static boolean isRootOrUs(Path file) throws IOException {
    Object owner = Files.getAttribute(file, "unix:uid");
    return owner.equals(0) || owner.equals(processUser());
  }

  /**
   * The effective user ID, from proc_pid_status(5). File ownership in /proc is unreliable: root
   * owns {@code /proc/self}, and all files of a non-dumpable process.
   */
  public static int processUser() throws IOException {
    for (String line : Files.readAllLines(PROCESS)) {
      if (line.startsWith("Uid:")) {
        return Integer.parseUnsignedInt(line.split("\\s+")[2]);
      }
    }
    throw new IOException(PROCESS + " has no Uid line");
  }
}
