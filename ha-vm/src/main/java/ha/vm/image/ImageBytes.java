package ha.vm.image;

import ha.vm.OvaArchive.ArchiveReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** Reads an untrusted image with bounded memory. Any access beyond its end means truncation. */
final class ImageBytes {
  static final int SECTOR = 512;
  private static final int ENTRIES_PER_READ = 8192;

  /** The result for a small image must not depend on the load of the host. */
  private static final int MIN_READS = 32;

  /** Checks the table entry with this index, which starts at {@code at} in the buffer. */
  @FunctionalInterface
  interface EntryCheck {
    void check(long index, ByteBuffer buffer, int at) throws IOException;
  }

  private final ArchiveReader reader;
  private final long length;
  private final ByteOrder order;
  private final BooleanSupplier timedOut;
  private long reads;
  private long tableBytes;

  ImageBytes(ArchiveReader reader, long length, ByteOrder order, BooleanSupplier timedOut) {
    this.reader = reader;
    this.length = length;
    this.order = order;
    this.timedOut = timedOut;
  }

  long length() {
    return length;
  }

  /** Requires nothing if {@code bytes} is not positive, as for a block beyond the disk's end. */
  void require(long offset, long bytes) throws IncompleteImageException {
    if (offset < 0) {
      throw IncompleteImageException.damaged();
    } else if (bytes > 0 && bytes > length - offset) {
      throw IncompleteImageException.truncated(
          "it has %s bytes, but needs at least %s"
              .formatted(length, Long.toUnsignedString(offset + bytes)));
    }
  }

  ByteBuffer read(long offset, int bytes) throws IOException {
    require(offset, bytes);
    ByteBuffer buffer = ByteBuffer.allocate(bytes).order(order);
    if (bytes > 0) {
      reader.read(buffer, offset);
      reads++;
    }
    return buffer.rewind();
  }

  String text(long offset, int bytes) throws IOException {
    return new String(read(offset, bytes).array(), StandardCharsets.ISO_8859_1);
  }

  boolean has(long offset, String signature) throws IOException {
    return offset >= 0
        && offset <= length - signature.length()
        && text(offset, signature.length()).equals(signature);
  }

  /** Starts with the last entry, whose data is the most likely to be missing. */
  void table(long offset, long entries, int width, EntryCheck check) throws IOException {
    require(offset, within(entries, 0, 1L << 32) * width);
    // No table is read more than twice, unless tables overlap.
    tableBytes = within(tableBytes + entries * width, 0, 2 * length);
    long index = entries;
    while (index > 0 && (reads < MIN_READS || !timedOut.getAsBoolean())) {
      int count = (int) Math.min(index, ENTRIES_PER_READ);
      ByteBuffer buffer = read(offset + (index - count) * width, count * width);
      for (int at = (count - 1) * width; at >= 0; at -= width) {
        check.check(--index, buffer, at);
      }
    }
  }

  static long uint32(ByteBuffer buffer, int at) {
    return Integer.toUnsignedLong(buffer.getInt(at));
  }

  static long within(long value, long minimum, long maximum) throws IncompleteImageException {
    if (value < minimum || value > maximum) {
      throw IncompleteImageException.damaged();
    }
    return value;
  }
}
