package ha.daemon.selffence;

import java.util.Optional;

/** The host's services for a {@link WatchdogVerifier}. Only {@link #close} may block. */
public interface WatchdogHost {
  /** The kernel's boot ID. */
  String boot();

  /** The trial that an earlier daemon has saved. */
  Optional<WatchdogTrial> earlierTrial();

  /** The driver of a watchdog that an earlier daemon of this boot has left armed. */
  Optional<String> leftArmed();

  /** Stores or deletes the trial durably. */
  void save(Optional<WatchdogTrial> trial);

  /** Tells the next daemon of this boot whether a watchdog is armed. */
  void noteArmed(Optional<String> driver);

  /** Resets the host without a shutdown. The saved trial gets a moment to reach the disk. */
  void reset();

  /** Waits briefly for the pending writes. */
  void close();
}
