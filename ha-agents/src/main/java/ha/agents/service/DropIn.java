package ha.agents.service;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A runtime drop-in for a unit that the cluster runs. It disables automatic restarts, and makes
 * systemd leave the unit to the daemon at shutdown. The daemon removes the drop-in before it stops
 * the unit. A reboot also removes it.
 */
record DropIn(Path directory) {
  // Drop-ins apply in order of file name across all directories (systemd.unit(5)). This name sorts
  // after the file that "systemctl edit" writes.
  private static final String FILE = "zzz-had.conf";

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
    Path file = file();
    if (Files.exists(file) && Files.readString(file).equals(TEXT)) {
      return false;
    }
    Files.createDirectories(directory);
    Files.writeString(file, TEXT);
    return true;
  }

  Path file() {
    return directory.resolve(FILE);
  }

  /** Returns true if the file was deleted. */
  boolean remove() throws IOException {
    return delete(file());
  }

  /** Also deletes the directory, unless the unit has other drop-ins. */
  static boolean delete(Path file) throws IOException {
    if (!Files.deleteIfExists(file)) {
      return false;
    }
    try {
      Files.deleteIfExists(Objects.requireNonNull(file.getParent()));
      return true;
    } catch (DirectoryNotEmptyException e) {
      return true;
    }
  }
}
