package ha.daemon.selffence;

import ha.daemon.blackbox.Note;
import ha.daemon.blackbox.Recorder;
import ha.fencing.watchdog.Countdown;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watchdog of this machine, from the beginning of a daemon's life to its orderly end. For the
 * loop's thread.
 *
 * <p>Where nobody counts on it, because no level of the fencing topology names it, it is fed as
 * long as the loop runs, and resets a node whose daemon hangs or died.
 *
 * <p>A daemon that begins in the boot of an earlier one waits until it may act before it touches
 * the watchdog: the countdown that its predecessor left must reset the machine if the cluster does
 * not take this life in.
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
    Countdown begin() throws IOException;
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

  /** A countdown that was begun. */
  private static final class Running {
    final Countdown countdown;
    final Feeding feeding;
    MonoTime fed;

    Running(Countdown countdown, Duration timeout, MonoTime now) {
      this.countdown = countdown;
      this.feeding = new Feeding(timeout, now);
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
   * Takes the watchdog into use.
   *
   * @param runDirectory emptied by a reboot
   * @param blackBox hears what becomes of the countdown
   * @throws IOException if there is none or it does not work; the message is for people
   */
  public static NodeWatchdog open(Path path, Duration timeout, Path runDirectory, Recorder blackBox)
      throws IOException {
    // After another daemon in this boot something may still run here, and a countdown be under way.
    Path marker = runDirectory.resolve("watchdog-boot");
    String boot = Files.readString(BOOT).strip();
    boolean suspicious = Files.exists(marker) && Files.readString(marker).strip().equals(boot);
    Files.writeString(marker, boot + "\n");
    if (!suspicious) {
      // Begun in earnest by the loop: a daemon that cannot start must not reset its machine.
      Countdown.probe(path, timeout);
    }
    return new NodeWatchdog(
        path, () -> Countdown.begin(path, timeout), timeout, suspicious, blackBox);
  }

  private void begin(MonoTime now) throws IOException {
    running = Optional.of(new Running(device.begin(), timeout, now));
    LOG.info(
        "watchdog {}: this node is reset {} s after the last keepalive", path, timeout.toSeconds());
    blackBox.note(Note.Kind.WATCHDOG_BEGUN, path + ", " + timeout.toSeconds() + " s");
  }

  /** What the others rely on from now on. */
  public void relyOn(WatchdogPromise now) {
    promise = now;
  }

  /** Whether the countdown was begun. */
  public boolean isRunning() {
    return running.isPresent();
  }

  public Duration timeout() {
    return timeout;
  }

  /** Within what time a life that may not act is reset; empty while that cannot be relied on. */
  public Optional<Duration> resetWithin() {
    return running.filter(r -> promise == WatchdogPromise.AUTHORITY).map(r -> timeout);
  }

  /** The loop runs: feeds the watchdog if this node deserves it. */
  public void tick(MonoTime now, WatchdogFacts facts) {
    if (running.isEmpty()) {
      // One more tick can follow the departure, and nobody would feed the watchdog after it.
      if (!left && (facts.mayAct() || !suspicious)) {
        beginOrComplain(now);
      }
      return;
    }
    Running r = running.get();
    mayHold = facts.holding().mayHold(suspicious);
    Feeding.Verdict verdict =
        r.feeding.at(now, facts.resetReason(promise, mayHold), facts.spared());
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
      r.countdown.feed();
      r.fed = now;
    } catch (IOException e) {
      complain(now, "the watchdog cannot be fed and will reset this node: " + e.getMessage());
      blackBox.note(Note.Kind.WATCHDOG_STARVED, "it cannot be fed: " + e.getMessage());
    }
  }

  /** Not with each tick: one that the kernel keeps alive is begun by each attempt. */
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
   * The daemon ends in an orderly way.
   *
   * @param recorded the others know what goes on running here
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
      if (running.get().countdown.disarm()) {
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
