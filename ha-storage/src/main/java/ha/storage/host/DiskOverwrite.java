package ha.storage.host;

import ha.host.drbd.DrbdStatistics;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Overwrites the disks of an unused volume through DRBD, so that both replicas get the data. Only
 * the differing chunks are written: a full copy would overflow every snapshot of the volume.
 */
public record DiskOverwrite(StorageHost host, ManagedVolume volume) {
  /** The chunk size of the LVM snapshots. */
  public static final int CHUNK_BYTES = 64 << 10;

  private static final int BUFFER_BYTES = 1 << 20;
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  /**
   * Writes the first {@code bytes} of {@code source} to the start of a disk, and makes them
   * durable. This node must be the Primary, or have mounted the files. A shorter source is an
   * error.
   *
   * @param progress gets the number of bytes that have been compared
   * @return the number of bytes that differed
   */
  public long write(int disk, InputStream source, long bytes, LongConsumer progress)
      throws IOException, InterruptedException {
    String device = volume.disk(disk).device();
    requireWritable(disk, bytes);
    byte[] wanted = new byte[BUFFER_BYTES];
    byte[] found = new byte[BUFFER_BYTES];
    long written = 0;
    for (long position = 0; position < bytes; ) {
      long end = Math.min(bytes, position + DiskStream.WINDOW_BYTES);
      try (DiskFile file = host.open(device, true)) {
        while (position < end) {
          if (Thread.interrupted()) {
            throw new InterruptedException();
          }
          int length = (int) Math.min(BUFFER_BYTES, end - position);
          if (source.readNBytes(wanted, 0, length) < length) {
            throw new IOException("the data for " + device + " has fewer than " + bytes + " bytes");
          }
          file.read(ByteBuffer.wrap(found, 0, length), position);
          written += writeDifferences(file, position, wanted, found, length);
          position += length;
          progress.accept(position);
        }
        file.flush();
      }
    }
    return written;
  }

  private static long writeDifferences(
      DiskFile file, long position, byte[] wanted, byte[] found, int length) throws IOException {
    long written = 0;
    for (int from = 0; from < length; from += CHUNK_BYTES) {
      int to = Math.min(length, from + CHUNK_BYTES);
      if (!Arrays.equals(wanted, from, to, found, from, to)) {
        file.write(ByteBuffer.wrap(wanted, from, to - from), position + from);
        written += to - from;
      }
    }
    return written;
  }

  private void requireWritable(int number, long bytes) throws IOException, InterruptedException {
    ManagedVolume disk = volume.disk(number);
    StorageTools tools = new StorageTools(host);
    if (writableBytes(tools, number) < bytes) {
      throw new IOException(disk.device() + " is smaller than the " + bytes + " bytes to write");
    }
    StorageTools.await(
        Duration.ofSeconds(15),
        disk.device() + " is still open or mounted, so it was not overwritten",
        () -> DiskAccess.isClosed(tools, disk));
  }

  /** Waits until this node can write to the disk. */
  private long writableBytes(StorageTools tools, int number)
      throws IOException, InterruptedException {
    if (volume.hasFiles()) {
      ManagedVolume disk = volume.disk(number);
      MountedFiles files = MountedFiles.of(tools, volume);
      files.await();
      // A file is empty until its allocation is complete.
      if (host.list(disk.device()).isEmpty() || tools.size(disk.device()) == 0) {
        files.create(disk.device(), disk.bytes());
      }
      return tools.size(disk.device());
    }
    DrbdDevice drbd = new DrbdDevice(tools, volume).only(number);
    StorageTools.await(
        MAX_WAIT,
        "this node is not the Primary of " + volume.name(),
        () -> drbd.is(DrbdStatistics::isPrimary));
    return 1024 * drbd.statistics().map(DrbdStatistics::sizeKib).orElse(0L);
  }
}
