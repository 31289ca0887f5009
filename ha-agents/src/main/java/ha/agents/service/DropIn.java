package ha.agents.service;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A runtime drop-in for a unit that the cluster runs. It disables automatic restarts, and makes
 * systemd leave the unit to the daemon at shutdown. The daemon removes the drop-in before it stops
 * the unit. A reboot also removes it.
 */
record DropIn(Path directory) {
  // Drop-ins apply in order of file name across all directories (systemd.unit(5)). This name sorts
  // after the file that "systemctl edit" writes.
  private static final String FILE = "zzz-had.conf";

  /** The name that daemons of format 1 used. Their files remain until the next boot. */
  private static final String FORMER = "50-had.conf";

  private static final String TEXT =
      """
      # Written by the cluster daemon (had) while it runs this unit; removed when the daemon stops the unit.
      [Unit]
      Before=had.service
      [Service]
      Restart=no
      """;

  static DropIn of(Path root, String unit) {
    return new DropIn(root.resolve(unit + ".d"));
  }

  /** Returns true if the file was created or changed. */
  boolean write() throws IOException {
    Path file = directory.resolve(FILE);
    if (Files.exists(file) && Files.readString(file).equals(TEXT)) {
      return false;
    }
    Files.createDirectories(directory);
    Files.writeString(file, TEXT);
    return true;
  }

  /** Returns true if a file was deleted. */
  boolean remove() throws IOException {
    boolean ours = Files.deleteIfExists(directory.resolve(FILE));
    boolean was = Files.deleteIfExists(directory.resolve(FORMER)) || ours;
    if (was) {
      try {
        Files.deleteIfExists(directory);
      } catch (DirectoryNotEmptyException e) {
        // The unit has other drop-ins.
        return true;
      }
    }
    return was;
  }
}
