package ha.fencing.disk;

import ha.model.json.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Accesses a disk in blocks of {@value #BYTES} bytes. Each block contains a magic number, a CRC-32C
 * of the rest, a length and JSON. It uses direct I/O, because other hosts share the disk. Not
 * thread-safe.
 */
final class DiskBlocks implements BlockFile {
  static final int BYTES = 4096;
  private static final byte[] MAGIC = "HAFENCE1".getBytes(StandardCharsets.US_ASCII);
  private static final int CHECKSUM = MAGIC.length;
  private static final int LENGTH = CHECKSUM + Integer.BYTES;
  private static final int BODY = LENGTH + Integer.BYTES;

  private final Path path;
  private final Object identity;
  private final FileChannel channel;
  private final ByteBuffer block = ByteBuffer.allocateDirect(2 * BYTES).alignedSlice(BYTES);

  private DiskBlocks(Path path, Object identity, FileChannel channel) {
    this.path = path;
    this.identity = identity;
    this.channel = channel;
  }

  static DiskBlocks open(Path path, OpenMode mode) throws IOException {
    if (!Files.exists(path)) {
      throw new UnusableDiskException(
          path + " does not exist; check that the disk is attached, or that its NAS is reachable");
    }
    Set<OpenOption> options =
        switch (mode) {
          case READ -> Set.of(StandardOpenOption.READ, direct());
          case READ_WRITE ->
              Set.of(
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE,
                  StandardOpenOption.DSYNC,
                  direct());
        };
    return new DiskBlocks(path, identity(path), FileChannel.open(path, options));
  }

  private static Object identity(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  @Override
  public boolean isReplaced() throws IOException {
    return !identity.equals(identity(path));
  }

  /**
   * Uses reflection, because a direct reference causes a javac warning that cannot be suppressed.
   */
  private static OpenOption direct() throws IOException {
    try {
      Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
      return (OpenOption) options.getField("DIRECT").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IOException("this Java runtime does not support direct I/O", e);
    }
  }

  @Override
  public <T> Optional<T> read(int index, Class<T> type) throws IOException {
    block.clear().limit(BYTES);
    while (block.hasRemaining()) {
      if (channel.read(block, (long) index * BYTES + block.position()) <= 0) {
        return Optional.empty();
      }
    }
    byte[] magic = new byte[MAGIC.length];
    block.get(0, magic);
    int length = block.getInt(LENGTH);
    boolean whole =
        java.util.Arrays.equals(magic, MAGIC)
            && length > 0
            && length <= BYTES - BODY
            && block.getInt(CHECKSUM) == checksum();
    if (!whole) {
      return Optional.empty();
    }
    byte[] json = new byte[length];
    block.get(BODY, json);
    try {
      return Optional.of(Json.read(json, type));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  @Override
  public void write(int index, Object value) throws IOException {
    byte[] json = Json.bytes(value);
    if (json.length > BYTES - BODY) {
      throw new UnusableDiskException("the data is longer than a block: " + json.length);
    }
    block.clear().limit(BYTES);
    block.put(MAGIC).putInt(0).putInt(json.length).put(json);
    while (block.hasRemaining()) {
      block.put((byte) 0);
    }
    block.putInt(CHECKSUM, checksum());
    block.flip();
    int written = channel.write(block, (long) index * BYTES);
    if (written != BYTES) {
      throw new IOException("only " + written + " bytes of a block were written");
    }
  }

  private int checksum() {
    CRC32C crc = new CRC32C();
    crc.update(block.duplicate().limit(BYTES).position(LENGTH).slice());
    return (int) crc.getValue();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
