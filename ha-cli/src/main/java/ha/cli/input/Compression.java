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

/** A compression format. Pacemaker stores its scheduler inputs as bzip2. */
enum Compression {
  GZIP("gzip", "\u001F\u008B"),
  BZIP2("bzip2", "BZh"),
  XZ("xz", "\u00FD7zXZ"),
  ZSTD("zstd", "(\u00B5/\u00FD");

  /** The exit code of {@code env} if the program is not found. */
  private static final int MISSING = 127;

  private final String program;
  private final String start;

  Compression(String program, String start) {
    this.program = program;
    this.start = start;
  }

  /** Detects the format; empty if the content is not compressed. */
  static Optional<Compression> of(byte[] content) {
    String start = new String(content, 0, Math.min(content.length, 8), ISO_8859_1);
    return Arrays.stream(values()).filter(p -> start.startsWith(p.start)).findFirst();
  }

  /**
   * Decompresses gzip in this process, and other formats with their own programs.
   *
   * @param most the maximum number of bytes to return
   * @throws IOException if the data is damaged or the program is missing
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
      // The program exited early. Its exit code shows whether that is an error.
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
