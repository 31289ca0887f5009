package ha.membership.ledger;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The on-disk frame: magic number, length, CRC-32C of length and content, then the content. */
final class LedgerFrame {
  private static final int MAGIC = 0x48414c31;

  /** Bytes before the content. */
  static final int HEAD = 12;

  private LedgerFrame() {}

  static byte[] of(byte[] content) {
    return ByteBuffer.allocate(HEAD + content.length)
        .putInt(MAGIC)
        .putInt(content.length)
        .putInt(checksum(content, 0, content.length))
        .put(content)
        .array();
  }

  /** The content of the next frame; empty at the end of the stream or if the frame is damaged. */
  static Optional<byte[]> next(InputStream in) throws IOException {
    ByteBuffer head = ByteBuffer.wrap(in.readNBytes(HEAD));
    if (head.limit() < HEAD || head.getInt(0) != MAGIC || head.getInt(4) < 0) {
      return Optional.empty();
    }
    // Allocates only for the bytes that exist, whatever a damaged length claims.
    byte[] content = in.readNBytes(head.getInt(4));
    boolean intact =
        content.length == head.getInt(4) && head.getInt(8) == checksum(content, 0, content.length);
    return intact ? Optional.of(content) : Optional.empty();
  }

  /** True if an intact frame follows the damaged one with which {@code tail} starts. */
  static boolean anyAfterDamage(byte[] tail) {
    for (int at = 1; at <= tail.length - HEAD; at++) {
      if (wholeAt(tail, at)) {
        return true;
      }
    }
    return false;
  }

  private static boolean wholeAt(byte[] file, int at) {
    if (file.length - at < HEAD) {
      return false;
    }
    ByteBuffer buffer = ByteBuffer.wrap(file);
    int length = buffer.getInt(at + 4);
    return buffer.getInt(at) == MAGIC
        && length >= 0
        && length <= file.length - at - HEAD
        && buffer.getInt(at + 8) == checksum(file, at + HEAD, length);
  }

  private static int checksum(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(4).putInt(0, length));
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }
}
