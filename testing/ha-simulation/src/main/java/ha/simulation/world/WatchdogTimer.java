package ha.simulation.world;

import ha.daemon.selffence.WatchdogTrial;
import ha.fencing.watchdog.ArmedWatchdog;
import java.time.Duration;
import java.util.Optional;

/** A machine's hardware watchdog. It keeps counting while the machine is frozen. */
final class WatchdogTimer implements ArmedWatchdog {
  private static final long DISARMED = Long.MAX_VALUE;

  private static final Duration MAX_TICK = Duration.ofMillis(500);

  private final World world;
  private final Machine machine;
  private final Duration timeout;
  private long expiryNanos = DISARMED;
  private boolean scheduled;
  private long openedInBoot = -1;
  private boolean open;
  private boolean broken;

  /** The daemon's file, which survives a reset. */
  Optional<WatchdogTrial> trial = Optional.empty();

  WatchdogTimer(World world, Machine machine, Duration timeout) {
    this.world = world;
    this.machine = machine;
    this.timeout = timeout;
  }

  Duration timeout() {
    return timeout;
  }

  /** Registers a new daemon, and returns whether another one has run since the last boot. */
  boolean reopen() {
    boolean again = openedInBoot == machine.powerNumber();
    openedInBoot = machine.powerNumber();
    return again;
  }

  /** It accepts every call, but its timer does not run, as iTCO_wdt on some boards. */
  void setBroken(boolean value) {
    broken = value;
  }

  boolean isArmed() {
    return expiryNanos != DISARMED;
  }

  /** The kernel feeds an armed watchdog when the process that has opened it ends. */
  void closed() {
    if (open) {
      feed();
      open = false;
    }
  }

  /** As for a real device, because of {@link #closed}. */
  @Override
  public Duration resetTime(Duration wanted) {
    return wanted.multipliedBy(2);
  }

  @Override
  public String driver() {
    return "simulated";
  }

  @Override
  public void feed() {
    open = true;
    expiryNanos = world.timeline().nowNanos() + timeout.toNanos();
    schedule();
  }

  /** A daemon feeds it eight times in each timeout, at one of its ticks. */
  boolean isStarving() {
    long left = expiryNanos - world.timeline().nowNanos();
    return expiryNanos != DISARMED && left < timeout.toNanos() * 3 / 4 - MAX_TICK.toNanos();
  }

  @Override
  public boolean disarm() {
    open = false;
    expiryNanos = DISARMED;
    return true;
  }

  private void schedule() {
    if (!scheduled && expiryNanos != DISARMED) {
      scheduled = true;
      world.timeline().at(expiryNanos, this::check);
    }
  }

  private void check() {
    scheduled = false;
    if (world.timeline().nowNanos() < expiryNanos) {
      schedule();
      return;
    }
    if (!broken) {
      world.counters().count("watchdog resets");
      machine.reset();
    }
  }
}
