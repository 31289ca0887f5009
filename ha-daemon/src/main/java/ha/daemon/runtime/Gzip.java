package ha.daemon.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Long answers in few bytes. The status of 5000 resources has 1.3 MB, which took the links up to
 * 2.7 s while much else was said; packed it is a small part of that.
 */
final class Gzip {
  /** What a node says that reads packed answers. */
  static final String GZIP = "gzip";

  /** Bytes; less is on its way at once. */
  private static final int WORTH_IT = 8 << 10;

  /** Of every gzip file (RFC 1952), and of no JSON. */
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
      throw new UncheckedIOException("memory takes all", e);
    }
    return packed.toByteArray();
  }

  /**
   * What was packed, or the same if it was not.
   *
   * @throws IllegalArgumentException if it is damaged
   */
  static byte[] unpack(byte[] payload) {
    if (payload.length == 0 || payload[0] != FIRST) {
      return payload;
    }
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(payload))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new IllegalArgumentException("not packed as it should be: " + e.getMessage(), e);
    }
  }
}
