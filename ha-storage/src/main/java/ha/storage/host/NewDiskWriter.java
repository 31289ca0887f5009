package ha.storage.host;

import ha.storage.host.StorageTools.StorageTask;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;

/**
 * Writes an image to a new disk, and zeros after it. Every block is written, so the replicas become
 * equal without being zeroed first.
 *
 * @param check runs after each flush, and fails if a replica has missed the writes
 */
public record NewDiskWriter(StorageHost host, String device, StorageTask check) {
  private static final int BUFFER_BYTES = 1 << 20;

  /** One window is flushed while the next one is written, which limits the dirty pages. */
  private static final long WINDOW_BYTES = 64 << 20;

  public void write(InputStream image, long bytes, LongConsumer progress)
      throws IOException, InterruptedException {
    long size = new StorageTools(host).size(device);
    if (size < bytes) {
      throw new IOException("%s has %d bytes, but the image has %d".formatted(device, size, bytes));
    }
    byte[] buffer = new byte[BUFFER_BYTES];
    try (DiskFile file = host.open(device, true)) {
      Future<?> flush = flushInBackground(file);
      for (long position = 0; position < size; position += BUFFER_BYTES) {
        if (position > 0 && position % WINDOW_BYTES == 0) {
          await(flush);
          flush = flushInBackground(file);
        }
        int length = (int) Math.min(BUFFER_BYTES, size - position);
        int data = Math.clamp(bytes - position, 0, length);
        if (image.readNBytes(buffer, 0, data) < data) {
          throw new IOException("the image for " + device + " has fewer than " + bytes + " bytes");
        }
        Arrays.fill(buffer, data, length, (byte) 0);
        file.write(ByteBuffer.wrap(buffer, 0, length), position);
        progress.accept(Math.min(bytes, position + length));
      }
      await(flush);
      file.flush();
    }
  }

  private Future<?> flushInBackground(DiskFile file) {
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          file.flush();
          check.run();
          return true;
        });
    Thread.ofPlatform().daemon().name("restore-flush").start(task);
    return task;
  }

  private static void await(Future<?> flush) throws IOException, InterruptedException {
    try {
      var _ = flush.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause() == null ? e.getMessage() : e.getCause().getMessage(), e);
    }
  }
}
