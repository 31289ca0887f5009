package ha.fencing.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Real files, clocks and threads. */
class SystemDiskRuntime implements DiskRuntime {
  private final FenceSignatures signatures;

  SystemDiskRuntime(FenceSignatures signatures) {
    this.signatures = signatures;
  }

  @Override
  public FenceSignatures signatures() {
    return signatures;
  }

  @Override
  public BlockFile open(Path path, BlockFile.OpenMode mode) throws IOException {
    return DiskBlocks.open(path, mode);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public void start(ThreadFactory threads, DiskTask task) {
    threads
        .newThread(() -> {
          try {
            task.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        })
        .start();
  }

  @Override
  public boolean await(CompletableFuture<?> event, Duration timeout) throws InterruptedException {
    try {
      event.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return event.isDone();
    }
  }
}
