package ha.daemon.blackbox;

import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's local event log. It has its own writer thread, so a hung disk blocks no caller. Entries
 * that cannot be written are dropped.
 */
public final class BlackBox implements Recorder, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BlackBox.class);
  private static final Path BOOT = Path.of("proc/sys/kernel/random/boot_id");
  private static final Duration BEAT_EVERY = Duration.ofSeconds(5);
  private static final Duration LAST_WORDS = Duration.ofSeconds(2);
  private static final Duration BEFORE_POWER_OFF = Duration.ofMillis(250);
  private static final Path INIT = Path.of("/proc/1/stat");

  /** The index of the start time among the fields after the program's name, see proc(5). */
  private static final int START_TIME = 19;

  private static final int WAITING = 200;

  private final SlotFile file;
  private final String boot;
  private final String init = initStart();
  private final InstantSource wall;
  private final Duration closeTimeout;
  private final Optional<FormerEnd> formerEnd;
  private final ExecutorService writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(WAITING),
          Thread.ofPlatform().daemon().name("black-box").factory());
  private volatile boolean failing;
  private long number;
  private Incarnation incarnation;
  private Instant lastBeat = Instant.EPOCH;

  private BlackBox(
      SlotFile file,
      String boot,
      List<Note> before,
      Incarnation incarnation,
      InstantSource wall,
      Duration closeTimeout) {
    this.file = file;
    this.closeTimeout = closeTimeout;
    this.boot = boot;
    this.wall = wall;
    this.incarnation = incarnation;
    this.number = before.isEmpty() ? 0 : before.getLast().number();
    this.formerEnd = FormerEnd.of(before, boot, init, wall.instant());
  }

  /**
   * Opens or creates the file. Nothing is written before the main loop runs, so that failed starts
   * are not recorded.
   *
   * @param directory the state directory
   * @param root the directory that contains {@code proc}
   */
  public static BlackBox open(Path directory, Incarnation incarnation, Path root)
      throws IOException {
    Path file = root.resolve(BOOT);
    String boot = Files.isReadable(file) ? Files.readString(file).strip() : "";
    return open(directory, incarnation, InstantSource.system(), boot, LAST_WORDS);
  }

  /**
   * Opens the box as if the kernel's boot ID were {@code boot}; {@link #close} waits at most {@code
   * closeTimeout}.
   */
  public static BlackBox open(
      Path directory,
      Incarnation incarnation,
      InstantSource wall,
      String boot,
      Duration closeTimeout)
      throws IOException {
    SlotFile file = SlotFile.open(directory.resolve("black-box"));
    return new BlackBox(file, boot, file.read(), incarnation, wall, closeTimeout);
  }

  private static String initStart() {
    try {
      String stat = Files.readString(INIT);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
      return fields.length > START_TIME ? fields[START_TIME] : "";
    } catch (IOException e) {
      return "";
    }
  }

  /** How the previous daemon ended. Empty if the file has no entries. */
  public Optional<FormerEnd> lastExit() {
    return formerEnd;
  }

  /** All readable entries. Thread-safe. */
  public List<String> lines() throws IOException {
    return file.read().stream()
        .map(n -> n.at() + " life " + n.life() + " " + n.kind() + " " + n.text())
        .toList();
  }

  /** Records that the main loop is running in this incarnation. */
  public synchronized void recordAlive(Incarnation present) {
    incarnation = present;
    if (lastBeat.equals(Instant.EPOCH)) {
      add(Note.Kind.BEGAN, "");
    }
    Instant now = wall.instant();
    if (Duration.between(lastBeat, now).abs().compareTo(BEAT_EVERY) >= 0) {
      lastBeat = now;
      add(Note.Kind.BEAT, "");
    }
  }

  @Override
  public synchronized void note(Note.Kind kind, String text) {
    add(kind, text);
  }

  /**
   * Records that a power-off is about to be sent. If the device may be this node's own, waits
   * briefly for the disk. A slow or broken disk does not prevent the fence.
   *
   * @param unproven the key of the fencing level, if the device may be this node's own
   */
  public void powerOffBegins(NodeName target, String device, Optional<String> unproven) {
    Future<?> written =
        add(
            Note.Kind.POWER_OFF_BEGINS,
            device,
            unproven.map(key -> new Note.Order(target, key, init)));
    try {
      if (unproven.isPresent()) {
        written.get(BEFORE_POWER_OFF.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug(
          "sending the power-off command before the black box (local event log) has recorded it:"
              + " {}",
          device);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Records that this node outlived {@link #powerOffBegins} for the same device. */
  public void powerOffEnded(String device) {
    add(Note.Kind.POWER_OFF_ENDED, device);
  }

  private void add(Note.Kind kind, String text) {
    var _ = add(kind, text, Optional.empty());
  }

  private synchronized Future<?> add(Note.Kind kind, String text, Optional<Note.Order> order) {
    String line = text.lines().findFirst().orElse("");
    Note note = new Note(++number, wall.instant(), incarnation, boot, kind, line, order);
    try {
      return CompletableFuture.runAsync(() -> write(note), writer);
    } catch (RejectedExecutionException e) {
      LOG.debug(
          "writes to the black box (local event log) are too slow; this entry was dropped: {}",
          line);
      return CompletableFuture.failedFuture(e);
    }
  }

  private void write(Note note) {
    try {
      file.write(note);
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn("cannot write the black box (local event log): {}", e.getMessage());
      }
      failing = true;
    }
  }

  /** Writes the queued entries, waiting at most for the close timeout. */
  @Override
  public void close() {
    writer.shutdown();
    try {
      if (!writer.awaitTermination(closeTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.debug("the black box is still being written");
      }
      file.close();
    } catch (IOException e) {
      LOG.warn("cannot close the black box: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
