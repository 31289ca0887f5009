package ha.cli.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import ha.cli.Context;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** How a file is packed. Pacemaker keeps the inputs of its decisions as bzip2. */
enum Compression {
  GZIP("gzip", "\u001F\u008B"),
  BZIP2("bzip2", "BZh"),
  XZ("xz", "\u00FD7zXZ"),
  ZSTD("zstd", "(\u00B5/\u00FD");

  /** What {@code env} exits with if there is no such program. */
  private static final int MISSING = 127;

  private final String program;
  private final String start;

  Compression(String program, String start) {
    this.program = program;
    this.start = start;
  }

  /** How this is packed; empty: not at all. */
  static Optional<Compression> of(byte[] content) {
    String start = new String(content, 0, Math.min(content.length, 8), ISO_8859_1);
    return Arrays.stream(values()).filter(p -> start.startsWith(p.start)).findFirst();
  }

  /**
   * Unpacks: gzip here, all others by their own program.
   *
   * @param most so many bytes are enough
   * @throws IOException that says why, if it is damaged or there is no such program
   */
  byte[] unpack(byte[] packed, int most, Context context) throws IOException {
    if (this == GZIP) {
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        return in.readNBytes(most);
      }
    }
    ProcessBuilder builder =
        new ProcessBuilder(List.of("env", program, "-dc"))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().putAll(context.environment());
    Process process = builder.start();
    try (InputStream out = process.getInputStream()) {
      Thread.ofVirtual().start(() -> feed(process, packed));
      byte[] unpacked = out.readNBytes(most);
      if (unpacked.length < most) {
        check(process.waitFor());
      }
      return unpacked;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroy();
    }
  }

  private static void feed(Process process, byte[] packed) {
    try (OutputStream in = process.getOutputStream()) {
      in.write(packed);
    } catch (IOException e) {
      // It ended before it had read all; its exit code says whether that is a fault.
    }
  }

  private void check(int exitCode) throws IOException {
    if (exitCode == MISSING) {
      throw new IOException(
          "the file is compressed with " + program + ", which is not installed on this host");
    }
    if (exitCode != 0) {
      throw new IOException("the file is compressed with " + program + " and is damaged");
    }
  }
}
