package ha.fencing.disk;

import ha.fencing.device.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;

/** The files, clocks, threads and keys that disk fencing uses. The simulator replaces them. */
public interface DiskRuntime {
  static DiskRuntime system(FenceSignatures signatures) {
    return new SystemDiskRuntime(signatures);
  }

  /** Code that may block. */
  interface DiskTask {
    void run() throws InterruptedException;
  }

  BlockFile open(Path path, BlockFile.OpenMode mode) throws IOException;

  FenceSignatures signatures();

  /** The monotonic clock. */
  long nanoTime();

  Instant now();

  /** Runs a task on a new thread. */
  void start(ThreadFactory threads, DiskTask task);

  /** Waits until the event has completed in any way, and returns false after the timeout. */
  boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException;

  default Deadline deadlineAfter(Duration duration) {
    long end = nanoTime() + duration.toNanos();
    return Deadline.of(() -> end - nanoTime());
  }
}
