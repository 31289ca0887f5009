package ha.backup.restic;

import java.io.IOException;
import java.nio.ByteBuffer;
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
  /** Direct I/O needs buffers that are aligned to this size. */
  static final int BLOCK = 4096;

  /** A device is read with direct I/O, so that a backup does not fill the page cache. */
  FileChannel open() throws IOException {
    return Files.isRegularFile(path)
        ? FileChannel.open(path, StandardOpenOption.READ)
        : FileChannel.open(path, StandardOpenOption.READ, direct());
  }

  /** An LVM snapshot that has overflowed fails all reads, but not those already in progress. */
  void requireReadable() throws IOException {
    try (FileChannel channel = open()) {
      channel.read(ByteBuffer.allocateDirect(2 * BLOCK).alignedSlice(BLOCK).limit(BLOCK));
    } catch (IOException e) {
      throw unreadable(bytes, e);
    }
  }

  IOException unreadable(long position, IOException cause) {
    return new IOException(
        "cannot read %s after %d bytes (%s); the snapshot may have run out of space, so check the free space of the volume group with 'vgs'"
            .formatted(path, position, cause.getMessage()),
        cause);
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
