package ha.daemon.runtime.messaging;

import ha.model.limit.LimitExceededException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses large messages. The uncompressed status of 5000 resources has 1.3 MB, and took up to
 * 2.7 s on busy links.
 */
final class Gzip {
  /** The encoding name that a node sends if it accepts compressed replies. */
  static final String GZIP = "gzip";

  /** A message of 16 MiB could otherwise expand to many times the size of the heap. */
  static final int MAX_UNPACKED_BYTES = 32 << 20;

  /** The minimum size in bytes. Smaller messages are sent without delay anyway. */
  private static final int WORTH_IT = 8 << 10;

  /** The first byte of gzip data (RFC 1952). JSON never starts with it. */
  private static final byte FIRST = 0x1f;

  private Gzip() {}

  static byte[] pack(byte[] json) {
    if (json.length < WORTH_IT) {
      return json;
    }
    ByteArrayOutputStream packed = new ByteArrayOutputStream(json.length / 8);
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory cannot fail", e);
    }
    return packed.toByteArray();
  }

  /**
   * Decompresses the payload, or returns it unchanged if it is not compressed.
   *
   * @throws IllegalArgumentException if it is damaged or expands beyond the limit
   */
  static byte[] unpack(byte[] payload) {
    if (payload.length == 0 || payload[0] != FIRST) {
      return payload;
    }
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(payload))) {
      byte[] json = in.readNBytes(MAX_UNPACKED_BYTES);
      if (in.read() >= 0) {
        throw new LimitExceededException(
            "a message decompresses to more than " + MAX_UNPACKED_BYTES + " bytes");
      }
      return json;
    } catch (IOException e) {
      throw new IllegalArgumentException("invalid compressed data: " + e.getMessage(), e);
    }
  }
}
