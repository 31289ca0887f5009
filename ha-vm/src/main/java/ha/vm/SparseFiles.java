package ha.vm;

import ha.model.Sizes;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntConsumer;

/** Writes large files without filling their file system. */
public final class SparseFiles {
  private static final int CHUNK = 1 << 20;

  /** A node whose root file system is full cannot stay a member. */
  private static final long RESERVE = 512L << 20;

  private SparseFiles() {}

  /** Leaves holes for the chunks that are zero. */
  public static void write(InputStream source, Path file, IntConsumer copied)
      throws IOException, InterruptedException {
    PrivateFiles.replace(file, "");
    byte[] chunk = new byte[CHUNK];
    byte[] zeros = new byte[CHUNK];
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rwd")) {
      long position = 0;
      for (int length; (length = source.readNBytes(chunk, 0, CHUNK)) > 0; position += length) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (!Arrays.equals(chunk, 0, length, zeros, 0, length)) {
          if (file.toFile().getUsableSpace() < RESERVE) {
            throw new IOException(
                "the file system has less than "
                    + Sizes.rounded(RESERVE)
                    + " left; use a larger one");
          }
          out.seek(position);
          out.write(chunk, 0, length);
        }
        copied.accept(length);
      }
      out.setLength(position);
      out.getFD().sync();
    }
  }
}
