package ha.fencing.disk;

import ha.fencing.device.Deadline;
import ha.fencing.disk.BlockFile.OpenMode;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this node's {@link DiskPresence} every few seconds. Only a write shows that the disk could
 * store a fence message, because a NAS answers reads from its memory. Thread-safe.
 */
final class PresenceWriter {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration INTERVAL = Duration.ofSeconds(4);

  /** A slower write counts as failed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final DiskRuntime runtime;
  private final Path path;
  private final NodeName self;
  private final Incarnation first;
  private final BooleanSupplier readable;

  /** Completes with true if the promise must be withdrawn. */
  private final CompletableFuture<Boolean> stopping = new CompletableFuture<>();

  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile Optional<DiskPresence> wanted = Optional.empty();

  /** Until when the last write proves that the disk works; empty before the first result. */
  private volatile Optional<Deadline> proof = Optional.empty();

  private boolean told;

  /**
   * @param readable whether the slot is being read, which also means that a share is mounted
   */
  PresenceWriter(
      DiskRuntime runtime, Path path, NodeName self, Incarnation first, BooleanSupplier readable) {
    this.runtime = runtime;
    this.path = path;
    this.self = self;
    this.first = first;
    this.readable = readable;
  }

  /** An unchanged promise keeps its bytes, so a node that reads during a write sees no damage. */
  synchronized void promise(Incarnation incarnation, Duration watchdog) {
    if (wanted
        .filter(p -> p.life().equals(incarnation) && p.watchdog().equals(watchdog))
        .isEmpty()) {
      wanted = Optional.of(new DiskPresence(self, first, incarnation, watchdog, runtime.now()));
    }
  }

  /** Whether a write has succeeded or failed yet. */
  boolean hasResult() {
    return proof.isPresent();
  }

  /** Whether the last write succeeded, and the next one is not overdue. */
  boolean isWorking() {
    return proof.filter(until -> !until.passed()).isPresent();
  }

  void run() throws InterruptedException {
    do {
      if (wanted.isPresent() && readable.getAsBoolean()) {
        refresh();
      }
    } while (!runtime.await(stopping, POLL));
    if (stopping.join() && hasResult()) {
      withdraw();
    }
    ended.complete(true);
  }

  /** Writes until stopped or until an I/O error, after which the caller reopens the disk. */
  private void refresh() throws InterruptedException {
    try (FenceDisk disk = FenceDisk.open(runtime, path, OpenMode.READ_WRITE)) {
      Optional<DiskPresence> written = Optional.empty();
      Deadline due = runtime.deadlineAfter(Duration.ZERO);
      do {
        if (due.passed() || !wanted.equals(written)) {
          written = wanted;
          disk.promise(written.orElseThrow());
          due = runtime.deadlineAfter(INTERVAL);
          proof = Optional.of(runtime.deadlineAfter(INTERVAL.plus(POLL).plus(TIMEOUT)));
          told = false;
        }
      } while (!runtime.await(stopping, POLL));
    } catch (IOException e) {
      proof = Optional.of(runtime.deadlineAfter(Duration.ZERO));
      if (!told) {
        LOG.warn("a write to the fence disk failed: {}", e.getMessage());
        told = true;
      }
    }
  }

  private void withdraw() {
    try (FenceDisk disk = FenceDisk.open(runtime, path, OpenMode.READ_WRITE)) {
      disk.promise(
          new DiskPresence(
              self, Incarnation.UNKNOWN, Incarnation.UNKNOWN, Duration.ZERO, runtime.now()));
    } catch (IOException e) {
      LOG.warn("this node could not unregister from the fence disk: {}", e.getMessage());
    }
  }

  void stop(boolean withdraw) {
    stopping.complete(withdraw);
  }

  void awaitEnd(Duration timeout) throws InterruptedException {
    runtime.await(ended, timeout);
  }
}
