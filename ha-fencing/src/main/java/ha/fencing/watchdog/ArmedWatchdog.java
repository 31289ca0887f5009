package ha.fencing.watchdog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A watchdog timer that resets this host unless it is fed in time. Not thread-safe.
 *
 * <p>The path is either a Linux watchdog device (Documentation/watchdog/watchdog-api) or a named
 * pipe. The program that reads the pipe resets the host if no data arrives within the timeout.
 */
public interface ArmedWatchdog {
  /**
   * Restarts the countdown.
   *
   * @throws IOException on failure, in which case the countdown continues
   */
  void feed() throws IOException;

  /**
   * Stops the countdown without a reset.
   *
   * @return false if the hardware or kernel does not allow that, so feeding must continue
   * @throws IOException if the countdown may still be running
   */
  boolean disarm() throws IOException;

  /** The maximum time from the last {@link #feed} to the reset, even if this process exits. */
  default Duration resetTime(Duration timeout) {
    return timeout;
  }

  /** The name that the kernel's driver reports. */
  default String driver() {
    return "pipe";
  }

  /**
   * Opens and arms a watchdog.
   *
   * @param timeout whole seconds, at least one
   * @throws IOException if the watchdog is missing, is in use, or does not support the timeout
   */
  static ArmedWatchdog begin(Path path, Duration timeout) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException(
          path
              + " does not exist; load the driver of this server's watchdog, or load softdog if the"
              + " server has none");
    }
    return isPipe(path) ? FifoWatchdog.begin(path) : KernelWatchdog.begin(path, timeout);
  }

  /** Tests for the file type S_IFIFO; see inode(7). */
  static boolean isPipe(Path path) throws IOException {
    return ((Integer) Files.getAttribute(path, "unix:mode") & 0170000) == 0010000;
  }

  /**
   * Tests a watchdog by arming and disarming it. Skips a watchdog that has "nowayout" set.
   *
   * @throws IOException as for {@link #begin}, or if the watchdog cannot be disarmed
   */
  static void probe(Path path, Duration timeout) throws IOException {
    if (!Files.exists(path) || isPipe(path) || !KernelWatchdog.isKeptAlive(path)) {
      begin(path, timeout).disarm();
    }
  }
}
