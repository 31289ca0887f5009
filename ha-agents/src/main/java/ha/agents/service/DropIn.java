package ha.agents.service;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a unit is told while the cluster runs it, until the next boot: systemd does not start it
 * again by itself, and at shutdown leaves it to the daemon, which removes this before it stops it.
 */
record DropIn(Path directory) {
  // The last name counts, wherever it lies (systemd.unit(5)): after what "systemctl edit" writes.
  private static final String FILE = "zzz-had.conf";

  /** As daemons of format 1 called it; theirs stay until the next boot. */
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

  /** Whether anything had to be changed. */
  boolean write() throws IOException {
    Path file = directory.resolve(FILE);
    if (Files.exists(file) && Files.readString(file).equals(TEXT)) {
      return false;
    }
    Files.createDirectories(directory);
    Files.writeString(file, TEXT);
    return true;
  }

  /** Whether anything had to be changed. */
  boolean remove() throws IOException {
    boolean ours = Files.deleteIfExists(directory.resolve(FILE));
    boolean was = Files.deleteIfExists(directory.resolve(FORMER)) || ours;
    if (was) {
      try {
        Files.deleteIfExists(directory);
      } catch (DirectoryNotEmptyException e) {
        // Others have settings for the unit too.
        return true;
      }
    }
    return was;
  }
}
