package ha.fencing.disk;

import ha.fencing.device.Deadline;
import ha.fencing.disk.BlockFile.OpenMode;
import ha.fencing.watchdog.RealTimePriority;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Shell;
import ha.model.ledger.FenceDiskAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls this node's slot on one disk. The reads have their own thread, because they prevent a reset
 * and must continue while a write hangs. Thread-safe.
 */
public final class DiskSlotPoller implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration DEFAULT_LOSS = Duration.ofSeconds(5);
  private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(2);

  private final DiskRuntime runtime;
  private final Path path;
  private final NodeName self;
  private final Incarnation first;
  private final Preparation preparation;
  private final PresenceWriter writer;
  private final CompletableFuture<Boolean> closing = new CompletableFuture<>();
  private volatile Duration lossTimeout = DEFAULT_LOSS;
  private volatile long goodNanos;
  private volatile Optional<DiskMessage> order = Optional.empty();
  private boolean told;

  private FenceDiskAccess access = FenceDiskAccess.UNREADABLE;
  private Deadline readsQuiet;
  private Deadline writesQuiet;

  /** Makes the disk available before each attempt to open it. */
  public interface Preparation {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Starts polling.
   *
   * @param first the first incarnation of this process; messages for earlier ones are ignored
   */
  public DiskSlotPoller(
      DiskRuntime runtime, Path path, NodeName self, Incarnation first, Preparation preparation) {
    this.runtime = runtime;
    this.preparation = preparation;
    this.path = path;
    this.self = self;
    this.first = first;
    goodNanos = runtime.nanoTime() - DEFAULT_LOSS.toNanos();
    readsQuiet = runtime.deadlineAfter(Duration.ZERO);
    writesQuiet = readsQuiet;
    writer = new PresenceWriter(runtime, path, self, first, this::readable);
    runtime.start(RealTimePriority.threads("fence-disk"), this::run);
    runtime.start(RealTimePriority.preferredThreads("fence-disk-write"), writer::run);
  }

  /** Whether the slot was read recently, so that a message would have been seen. */
  public boolean readable() {
    return runtime.nanoTime() - goodNanos < lossTimeout.toNanos();
  }

  /**
   * Whether the nodes can rely on the disk. A fault is reported until the {@link
   * FenceDiskAccess#QUIET_PERIOD} has passed. Call this several times per second.
   */
  public synchronized FenceDiskAccess access() {
    if (!writer.hasResult()) {
      return FenceDiskAccess.UNREADABLE;
    }
    boolean writable = writer.isWorking();
    if (!readable()) {
      readsQuiet = runtime.deadlineAfter(FenceDiskAccess.QUIET_PERIOD);
    }
    if (!writable) {
      writesQuiet = runtime.deadlineAfter(FenceDiskAccess.QUIET_PERIOD);
    }
    if (!readsQuiet.passed()) {
      access = FenceDiskAccess.UNREADABLE;
    } else if (!writable) {
      access = FenceDiskAccess.UNWRITABLE;
    } else if (writesQuiet.passed()) {
      access = FenceDiskAccess.READABLE;
    }
    return access;
  }

  /** Describes the reset message, if one was seen. Clearing the slot does not revoke it. */
  public Optional<String> resetMessage() {
    return order.map(o -> o.from() + " wrote a fence message to " + path + ": " + o.reason());
  }

  /**
   * Promises that this node will act on reset messages. Other nodes rely on the promise as soon as
   * it is on disk. Call this again when the incarnation changes.
   */
  public void promise(Incarnation incarnation, Duration watchdog) {
    writer.promise(incarnation, watchdog);
  }

  private void run() throws InterruptedException {
    do {
      watch();
    } while (!runtime.await(closing, RETRY));
  }

  /** Polls until closed or until an I/O error, after which the caller reopens the disk. */
  private void watch() throws InterruptedException {
    try (FenceDisk disk = open()) {
      lossTimeout = disk.header().lossTimeout();
      do {
        long from = runtime.nanoTime();
        DiskMessage message = disk.message(self);
        if (message.isFor(first) && order.isEmpty()) {
          requireSigned(message);
          order = Optional.of(message);
        }
        disk.requireSameFile();
        goodNanos = from;
        told = false;
      } while (!runtime.await(closing, disk.header().poll()));
    } catch (IOException e) {
      if (!told) {
        LOG.warn("the fence disk cannot be used: {}", e.getMessage());
        told = true;
      }
    }
  }

  /** The sender may count this node as reset, so the slot must not count as readable. */
  private void requireSigned(DiskMessage message) throws UnusableDiskException {
    if (!runtime.signatures().accepts(message)) {
      throw new UnusableDiskException(
          "the slot of %s on %s has a fence message that no known server has signed; check who can write to the disk, and run hactl fence disk clear %s %s"
              .formatted(self, path, Shell.word(path), self));
    }
  }

  private FenceDisk open() throws IOException, InterruptedException {
    preparation.run();
    return FenceDisk.open(runtime, path, OpenMode.READ);
  }

  /**
   * Stops polling, without waiting for the disk.
   *
   * @param withdraw false leaves the promise on disk, because other nodes may rely on it
   */
  public void stop(boolean withdraw) {
    closing.complete(true); // An interrupt would block on a hanging disk.
    writer.stop(withdraw);
  }

  /** Stops polling and withdraws the promise. Waits only briefly for the disk. */
  @Override
  public void close() {
    stop(true);
    try {
      writer.awaitEnd(WITHDRAWAL_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
