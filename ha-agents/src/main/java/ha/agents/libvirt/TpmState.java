package ha.agents.libvirt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The volume of a TPM. It starts with the state in swtpm's linear format. swtpm overwrites that in
 * place, so the volume also has a last good copy.
 */
public record TpmState(Path device) {
  private static final long MAGIC = 0x737774706d6c696eL;
  private static final int FILE_TABLE = 12;
  private static final int FILE_ENTRY_BYTES = 12;
  private static final int HEADER_BYTES = 192;
  private static final int MAX_BYTES = 1 << 20;
  private static final int PAGE_BYTES = 4096;

  /** More than the permanent state of a TPM 2 can need. */
  private static final int SECTION_BYTES = 256 << 10;

  /** The copy is preceded by its CRC-32C. */
  private static final long COPY = 2 << 20;

  /** A repair moves the damaged state here. */
  private static final long DAMAGED = 3 << 20;

  /**
   * The number of bytes that the state uses. Empty if the header describes no TPM, in which case
   * swtpm would silently create a new one.
   */
  static OptionalInt length(byte[] start) {
    ByteBuffer header = ByteBuffer.wrap(start).order(ByteOrder.LITTLE_ENDIAN);
    // The first file is the permanent state.
    if (start.length < HEADER_BYTES
        || header.getLong(0) != MAGIC
        || header.getInt(FILE_TABLE) == 0
        || header.getInt(FILE_TABLE + Integer.BYTES) == 0) {
      return OptionalInt.empty();
    }
    long end = HEADER_BYTES;
    for (int entry = FILE_TABLE; entry < HEADER_BYTES; entry += FILE_ENTRY_BYTES) {
      long offset = Integer.toUnsignedLong(header.getInt(entry));
      end = Math.max(end, offset + Integer.toUnsignedLong(header.getInt(entry + Integer.BYTES)));
    }
    return end <= MAX_BYTES ? OptionalInt.of((int) end) : OptionalInt.empty();
  }

  Optional<byte[]> current() throws IOException {
    try (FileChannel file = FileChannel.open(device)) {
      return state(file, 0);
    }
  }

  /** Empty if the copy is missing or damaged. */
  Optional<byte[]> lastGoodCopy() throws IOException {
    try (FileChannel file = FileChannel.open(device)) {
      int expected = ByteBuffer.wrap(read(file, COPY, Integer.BYTES)).getInt();
      return state(file, COPY + Integer.BYTES).filter(copy -> checksum(copy) == expected);
    }
  }

  /**
   * Makes the state durable, and then updates the copy. Does no I/O if nothing has changed. Call
   * this only for a state that swtpm has loaded.
   */
  public void flush() throws IOException {
    byte[] state = current().orElse(null);
    if (state == null || lastGoodCopy().filter(copy -> Arrays.equals(copy, state)).isPresent()) {
      return;
    }
    try (FileChannel file = openForWriting()) {
      file.force(false);
      // swtpm may have been writing during the first read.
      if (state(file, 0).filter(again -> Arrays.equals(again, state)).isPresent()) {
        ByteBuffer copy = ByteBuffer.allocate(Integer.BYTES + state.length);
        write(file, COPY, copy.putInt(checksum(state)).put(state).array());
      }
    }
  }

  /**
   * Moves the permanent state to a page boundary, while no swtpm uses it. swtpm flushes each change
   * before it answers the guest, but misses the end of a state that starts within a page. The large
   * section keeps swtpm from moving it back. A crash leaves the old or the new place valid.
   */
  void align() throws IOException {
    try (FileChannel file = openForWriting()) {
      byte[] state = state(file, 0).orElseThrow(() -> new IOException(device + " has no TPM"));
      ByteBuffer header = ByteBuffer.wrap(state).order(ByteOrder.LITTLE_ENDIAN);
      int offset = header.getInt(FILE_TABLE);
      int length = header.getInt(FILE_TABLE + Integer.BYTES);
      int target = Math.ceilDiv(state.length, PAGE_BYTES) * PAGE_BYTES;
      if (offset % PAGE_BYTES == 0
          || hasOtherFiles(header)
          || length > SECTION_BYTES
          || target + 2 * SECTION_BYTES > MAX_BYTES) {
        return;
      }
      write(file, target, Arrays.copyOfRange(state, offset, offset + length));
      ByteBuffer entry = ByteBuffer.allocate(FILE_ENTRY_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      write(file, FILE_TABLE, entry.putInt(target).putInt(length).putInt(SECTION_BYTES).array());
    }
  }

  /** When swtpm deletes such a temporary file, it moves all later ones. */
  private static boolean hasOtherFiles(ByteBuffer header) {
    return IntStream.iterate(
            FILE_TABLE + FILE_ENTRY_BYTES, at -> at < HEADER_BYTES, at -> at + FILE_ENTRY_BYTES)
        .anyMatch(at -> header.getInt(at) != 0);
  }

  /** Replaces the state while no swtpm uses it. */
  void replace(byte[] state) throws IOException {
    try (FileChannel file = openForWriting()) {
      write(file, DAMAGED, read(file, 0, MAX_BYTES));
      write(file, 0, state);
    }
  }

  private FileChannel openForWriting() throws IOException {
    return FileChannel.open(device, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static Optional<byte[]> state(FileChannel file, long position) throws IOException {
    OptionalInt length = length(read(file, position, HEADER_BYTES));
    return length.isEmpty()
        ? Optional.empty()
        : Optional.of(read(file, position, length.getAsInt()));
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  static byte[] read(FileChannel file, long position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, position + bytes.position()) < 0) {
        throw new IOException("the device has fewer than " + (position + length) + " bytes");
      }
    }
    return bytes.array();
  }

  private static void write(FileChannel file, long position, byte[] content) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    while (bytes.hasRemaining()) {
      file.write(bytes, position + bytes.position());
    }
    file.force(false);
  }
}
