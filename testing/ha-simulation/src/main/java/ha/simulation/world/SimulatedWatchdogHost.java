package ha.simulation.world;

import ha.daemon.selffence.WatchdogHost;
import ha.daemon.selffence.WatchdogTrial;
import java.time.Duration;
import java.util.Optional;

/** The files and the kernel of a machine, as one daemon's watchdog code sees them. */
final class SimulatedWatchdogHost implements WatchdogHost {
  private final SimulatedDaemon daemon;
  private final WatchdogTimer timer;
  private final Optional<String> leftArmed;

  SimulatedWatchdogHost(SimulatedDaemon daemon, WatchdogTimer timer) {
    this.daemon = daemon;
    this.timer = timer;
    leftArmed = Optional.of(timer.driver()).filter(_ -> timer.isArmed());
  }

  @Override
  public String boot() {
    return Long.toString(daemon.machine().powerNumber());
  }

  @Override
  public Optional<WatchdogTrial> earlierTrial() {
    return timer.trial;
  }

  @Override
  public Optional<String> leftArmed() {
    return leftArmed;
  }

  @Override
  public void save(Optional<WatchdogTrial> trial) {
    timer.trial = trial;
  }

  @Override
  public void noteArmed(Optional<String> driver) {
    // The next daemon reads that from the timer.
  }

  @Override
  public void reset() {
    daemon.world().counters().count(Machine.RESET_BY_DAEMON);
    daemon.later(Duration.ZERO, daemon.machine()::reset);
  }

  @Override
  public void close() {}
}
