package ha.storage.restic;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A device or file to store.
 *
 * @param name see {@link ha.model.backup.BackupFile}
 * @param bytes how much to read; the device may be larger
 */
public record BackupSource(String name, Optional<Integer> disk, Path path, long bytes) {
  /** A device is read with direct I/O, so that a backup does not fill the page cache. */
  FileChannel open() throws IOException {
    return Files.isRegularFile(path)
        ? FileChannel.open(path, StandardOpenOption.READ)
        : FileChannel.open(path, StandardOpenOption.READ, direct());
  }

  /** The compiler warns about each direct use of this class, and that cannot be suppressed. */
  private static OpenOption direct() throws IOException {
    try {
      return (OpenOption)
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IOException("this Java runtime lacks the module jdk.unsupported", e);
    }
  }
}
