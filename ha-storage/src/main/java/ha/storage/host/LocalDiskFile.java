package ha.storage.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A block device or disk file of the node on which this process runs. */
record LocalDiskFile(String device, FileChannel channel) implements DiskFile {
  static DiskFile open(String device, boolean writable) throws IOException {
    Path path = Path.of(device);
    return new LocalDiskFile(
        device,
        writable
            ? FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)
            : FileChannel.open(path));
  }

  static DiskFile openDirect(String device) throws IOException {
    Path path = Path.of(device);
    // Java aligns direct reads to the blocks of the file system.
    return Files.isRegularFile(path)
            && (Files.size(path) % ALIGNMENT != 0
                || Files.getFileStore(path).getBlockSize() > ALIGNMENT
                || Files.getFileStore(path).type().equals("tmpfs"))
        ? open(device, false)
        : new LocalDiskFile(device, FileChannel.open(path, StandardOpenOption.READ, direct()));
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

  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    long start = position - target.position();
    while (target.hasRemaining()) {
      if (channel.read(target, start + target.position()) < 0) {
        throw new IOException(device + " ends after " + (start + target.position()) + " bytes");
      }
    }
  }

  @Override
  public void write(ByteBuffer source, long position) throws IOException {
    long start = position - source.position();
    while (source.hasRemaining()) {
      channel.write(source, start + source.position());
    }
  }

  @Override
  public void flush() throws IOException {
    channel.force(false);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
