package ha.model.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whose a file is, by the kernel's numbers: a user may have no name, or several.
 *
 * <p>Thread-safe; asks the file system each time.
 */
public final class FileOwner {
  private static final Path PROCESS = Path.of("/proc/self/status");

  private FileOwner() {}

  /**
   * Whether {@code file}, or what a link there leads to, belongs to root or to the user as whom
   * this process opens files.
   */
  public static boolean isRootOrUs(Path file) throws IOException {
    Object owner = Files.getAttribute(file, "unix:uid");
    return owner.equals(0) || owner.equals(processUser());
  }

  /**
   * The effective user of this process, from proc_pid_status(5). The owner of its files in /proc
   * does not tell: that is root for {@code /proc/self} itself, and for all of a process that may
   * not be dumped.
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
