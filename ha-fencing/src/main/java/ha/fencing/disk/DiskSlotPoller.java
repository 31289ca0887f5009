package ha.fencing.disk;

import ha.fencing.watchdog.RealTimePriority;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls this node's slot on one disk. It uses its own thread, so a hanging disk blocks nothing
 * else. Thread-safe.
 */
public final class DiskSlotPoller implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration DEFAULT_LOSS = Duration.ofSeconds(5);
  private static final Duration LAST_WORDS = Duration.ofSeconds(2);

  private final Path path;
  private final NodeName self;
  private final Incarnation first;
  private final Preparation preparation;
  private final Thread thread;
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile Duration lossTimeout = DEFAULT_LOSS;
  private volatile long goodNanos = System.nanoTime() - DEFAULT_LOSS.toNanos();
  private volatile Optional<DiskMessage> order = Optional.empty();
  private volatile Optional<Promise> wanted = Optional.empty();
  private volatile boolean takeBack = true;
  private volatile boolean registered;
  private boolean told;

  /** Makes the disk available before each attempt to open it. */
  public interface Preparation {
    void run() throws IOException, InterruptedException;
  }

  /** The values to publish as this node's {@link DiskPresence}. */
  private record Promise(Incarnation life, Duration watchdog) {}

  /**
   * Starts polling.
   *
   * @param first the first incarnation of this process; messages for earlier ones are ignored
   */
  public DiskSlotPoller(Path path, NodeName self, Incarnation first, Preparation preparation) {
    this.preparation = preparation;
    this.path = path;
    this.self = self;
    this.first = first;
    this.thread = RealTimePriority.threads("fence-disk").newThread(this::run);
    thread.start();
  }

  /** Whether the slot was read recently, so that a message would have been seen. */
  public boolean readable() {
    return System.nanoTime() - goodNanos < lossTimeout.toNanos();
  }

  /** Whether other nodes can fence this one through the disk now. */
  public boolean isRegistered() {
    return registered && readable();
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
    wanted = Optional.of(new Promise(incarnation, watchdog));
  }

  private void run() {
    try {
      do {
        watch();
      } while (!closing.await(POLL.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Polls until closed or until an I/O error, after which the caller reopens the disk. */
  private void watch() throws InterruptedException {
    try (FenceDisk disk = open()) {
      lossTimeout = disk.header().lossTimeout();
      Optional<Promise> written = Optional.empty();
      do {
        long from = System.nanoTime();
        DiskMessage message = disk.message(self);
        if (message.isFor(first) && order.isEmpty()) {
          order = Optional.of(message);
        }
        disk.requireSameFile();
        goodNanos = from;
        told = false;
        Optional<Promise> present = wanted;
        if (present.isPresent()
            && (!present.equals(written)
                || disk.presence(self)
                    .filter(stored -> stored.covers(present.get().life()))
                    .isEmpty())) {
          write(disk, present.get());
          written = present;
          registered = true;
        }
      } while (!closing.await(disk.header().poll().toMillis(), TimeUnit.MILLISECONDS));
      if (takeBack && written.isPresent()) {
        write(disk, new Promise(Incarnation.UNKNOWN, Duration.ZERO));
      }
    } catch (IOException e) {
      if (!told) {
        LOG.warn("the fence disk cannot be used: {}", e.getMessage());
        told = true;
      }
    }
  }

  private FenceDisk open() throws IOException, InterruptedException {
    preparation.run();
    return FenceDisk.open(path);
  }

  private void write(FenceDisk disk, Promise promise) throws IOException {
    Incarnation from = promise.life().equals(Incarnation.UNKNOWN) ? Incarnation.UNKNOWN : first;
    disk.promise(new DiskPresence(self, from, promise.life(), promise.watchdog(), Instant.now()));
  }

  /** Stops polling and withdraws the promise. Waits only briefly for the disk. */
  @Override
  public void close() {
    closing.countDown();
    try {
      thread.join(LAST_WORDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Stops polling but leaves the promise on disk, because other nodes may rely on it. */
  public void abandon() {
    takeBack = false;
    closing.countDown(); // An interrupt would block on a hanging disk.
  }
}
