package ha.daemon.selffence;

import ha.core.WatchdogPromise;
import ha.core.blackbox.Note;
import ha.daemon.blackbox.Recorder;
import ha.fencing.watchdog.ArmedWatchdog;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the host's watchdog from daemon startup to clean shutdown. Used by the loop's thread.
 *
 * <p>If no fencing level uses the watchdog, it is fed as long as the loop runs. It then resets the
 * node only if the daemon hangs or crashes.
 *
 * <p>A daemon that restarts without a reboot does not touch the watchdog until it has a lease. The
 * previous daemon's countdown must reset the host if the cluster does not admit the new
 * incarnation.
 */
public final class NodeWatchdog {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
  private static final int FEEDS_IN_A_COUNTDOWN = 8;
  private static final Duration COMPLAIN_EVERY = Duration.ofSeconds(10);
  private static final Duration TRY_EVERY = Duration.ofSeconds(2);

  /** Starts the countdown of a watchdog. */
  @FunctionalInterface
  public interface Device {
    ArmedWatchdog begin() throws IOException;
  }

  private final Path path;
  private final Device device;
  private final Duration timeout;
  private final boolean suspicious;
  private final Recorder blackBox;
  private Optional<Running> running = Optional.empty();
  private boolean mayHold = true;
  private boolean left;
  private WatchdogPromise promise = WatchdogPromise.NOTHING;
  private Optional<MonoTime> complained = Optional.empty();
  private Optional<MonoTime> tried = Optional.empty();

  /** An armed watchdog. */
  private static final class Running {
    final ArmedWatchdog watchdog;
    final WatchdogFeeder feeder;
    MonoTime fed;

    Running(ArmedWatchdog watchdog, Duration timeout, MonoTime now) {
      this.watchdog = watchdog;
      this.feeder = new WatchdogFeeder(timeout, now);
      this.fed = now;
    }
  }

  /**
   * Uses a device that is known to work. The simulator passes its own.
   *
   * @param path the name of the device in messages
   * @param suspicious another daemon has run since this node booted
   */
  public NodeWatchdog(
      Path path, Device device, Duration timeout, boolean suspicious, Recorder blackBox) {
    this.path = path;
    this.device = device;
    this.timeout = timeout;
    this.suspicious = suspicious;
    this.blackBox = blackBox;
  }

  /**
   * Prepares the watchdog.
   *
   * @param runDirectory a directory that a reboot empties
   * @param blackBox records the watchdog's state changes
   * @throws IOException if the watchdog is missing or broken; the message is shown to the user
   */
  public static NodeWatchdog open(Path path, Duration timeout, Path runDirectory, Recorder blackBox)
      throws IOException {
    // An earlier daemon in this boot may have left resources running and the watchdog armed.
    Path marker = runDirectory.resolve("watchdog-boot");
    String boot = Files.readString(BOOT).strip();
    boolean suspicious = Files.exists(marker) && Files.readString(marker).strip().equals(boot);
    Files.writeString(marker, boot + "\n");
    if (!suspicious) {
      // Only probe here. The loop arms it, so that a failed startup does not reset the host.
      ArmedWatchdog.probe(path, timeout);
    }
    return new NodeWatchdog(
        path, () -> ArmedWatchdog.begin(path, timeout), timeout, suspicious, blackBox);
  }

  private void begin(MonoTime now) throws IOException {
    running = Optional.of(new Running(device.begin(), timeout, now));
    LOG.info(
        "watchdog {}: this node is reset {} s after the last keepalive", path, timeout.toSeconds());
    blackBox.note(Note.Kind.WATCHDOG_BEGUN, path + ", " + timeout.toSeconds() + " s");
  }

  /** Sets the guarantee that the other nodes rely on. */
  public void relyOn(WatchdogPromise now) {
    promise = now;
  }

  /** Whether the watchdog is armed. */
  public boolean isRunning() {
    return running.isPresent();
  }

  WatchdogPromise promise() {
    return promise;
  }

  /** Empty unless the watchdog is armed. */
  Optional<String> driver() {
    return running.map(r -> r.watchdog.driver());
  }

  /** The time of the last feed. Empty unless the watchdog is armed. */
  Optional<MonoTime> fedAt() {
    return running.map(r -> r.fed);
  }

  /** True until this daemon opens the device, which ends an earlier daemon's countdown. */
  boolean isUntouched() {
    return tried.isEmpty();
  }

  /** Whether an exclusive resource may run on this node. */
  boolean mayHold(WatchdogFacts facts) {
    return facts.holding().mayHold(suspicious);
  }

  public Path path() {
    return path;
  }

  public Duration timeout() {
    return timeout;
  }

  /** The maximum time from the last feed to the reset. Empty unless the watchdog is armed. */
  public Optional<Duration> resetTime() {
    return running.map(r -> r.watchdog.resetTime(timeout));
  }

  /** The maximum time from the loss of the lease to the reset. Empty if that is not guaranteed. */
  public Optional<Duration> resetWithin() {
    return resetTime().filter(_ -> promise == WatchdogPromise.AUTHORITY);
  }

  /** Feeds the watchdog unless this node must be reset. */
  public void tick(MonoTime now, WatchdogFacts facts) {
    if (running.isEmpty()) {
      // One more tick can arrive after the node has left. It must not arm the watchdog, because no
      // later tick would feed it.
      if (!left && (facts.mayAct() || !suspicious)) {
        beginOrComplain(now);
      }
      return;
    }
    Running r = running.get();
    mayHold = mayHold(facts);
    WatchdogFeeder.Verdict verdict =
        r.feeder.at(now, facts.resetReason(promise, mayHold), facts.spared());
    verdict
        .sentence()
        .ifPresent(sentence -> {
          LOG.warn(sentence);
          blackBox.note(
              verdict.feed() ? Note.Kind.WATCHDOG_SPARED : Note.Kind.WATCHDOG_STARVED, sentence);
        });
    if (verdict.feed() && isDue(r, now)) {
      feed(r, now);
    }
  }

  private boolean isDue(Running r, MonoTime now) {
    return now.since(r.fed).compareTo(timeout.dividedBy(FEEDS_IN_A_COUNTDOWN)) >= 0;
  }

  private void feed(Running r, MonoTime now) {
    try {
      r.watchdog.feed();
      r.fed = now;
    } catch (IOException e) {
      complain(now, "the watchdog cannot be fed and will reset this node: " + e.getMessage());
      blackBox.note(Note.Kind.WATCHDOG_STARVED, "it cannot be fed: " + e.getMessage());
    }
  }

  /** Rate-limited, because each attempt arms a watchdog that the kernel would keep alive. */
  private void beginOrComplain(MonoTime now) {
    if (tried.filter(at -> now.since(at).compareTo(TRY_EVERY) < 0).isPresent()) {
      return;
    }
    tried = Optional.of(now);
    try {
      begin(now);
    } catch (IOException e) {
      complain(now, "the watchdog is not active on this node: " + e.getMessage());
    }
  }

  private void complain(MonoTime now, String sentence) {
    boolean again =
        complained.filter(at -> now.since(at).compareTo(COMPLAIN_EVERY) < 0).isPresent();
    if (!again) {
      complained = Optional.of(now);
      LOG.error(sentence);
    }
  }

  /**
   * Disarms the watchdog at shutdown, if that is safe.
   *
   * @param recorded whether the other nodes know which resources keep running here
   */
  public void leave(boolean recorded) {
    left = true;
    if (running.isEmpty()) {
      return;
    }
    if (!recorded && mayHold) {
      LOG.warn("the watchdog stays armed, because other nodes may rely on it");
      blackBox.note(
          Note.Kind.WATCHDOG_STARVED, "it stays armed, because other nodes may rely on it");
      return;
    }
    try {
      if (running.get().watchdog.disarm()) {
        blackBox.note(Note.Kind.WATCHDOG_ENDED, "");
      } else {
        LOG.warn("watchdog {} cannot be stopped (nowayout): this node will be reset", path);
        blackBox.note(Note.Kind.WATCHDOG_STARVED, "it cannot be stopped (nowayout)");
      }
    } catch (IOException e) {
      LOG.error("the watchdog may reset this node: {}", e.getMessage());
    }
    running = Optional.empty();
  }
}
