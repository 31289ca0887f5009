package ha.fencing.watchdog;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A countdown that resets this machine when it is not fed in time. For one thread.
 *
 * <p>A path that is a device is a watchdog of the Linux kernel
 * (Documentation/watchdog/watchdog-api); one that is a pipe leads to a program that resets the
 * machine when nothing came through the pipe for the agreed time.
 */
public interface Countdown {
  /**
   * Begins the countdown anew.
   *
   * @throws IOException if it could not; it goes on towards the reset
   */
  void feed() throws IOException;

  /**
   * Ends the countdown without a reset.
   *
   * @return false if the hardware or the kernel does not allow it: it goes on and has to be fed
   * @throws IOException if it may not have ended
   */
  boolean disarm() throws IOException;

  /**
   * Begins one.
   *
   * @param timeout whole seconds, at least one
   * @throws IOException if there is none, somebody else has it, or it cannot be set to that time;
   *     the message says what to do
   */
  static Countdown begin(Path path, Duration timeout) throws IOException {
    if (!Files.exists(path)) {
      throw new IOException(
          path
              + " does not exist; load the driver of this server's watchdog, or load softdog if the"
              + " server has none");
    }
    return isPipe(path) ? PipeCountdown.begin(path) : KernelCountdown.begin(path, timeout);
  }

  /** By the file's type, as in inode(7). */
  private static boolean isPipe(Path path) throws IOException {
    return ((Integer) Files.getAttribute(path, "unix:mode") & 0170000) == 0010000;
  }

  /**
   * Proves that one can be begun: begins one and ends it. One that the kernel would not let end is
   * left alone.
   *
   * @throws IOException as {@link #begin}, or if it cannot be ended
   */
  static void probe(Path path, Duration timeout) throws IOException {
    if (!Files.exists(path) || isPipe(path) || !KernelCountdown.isKeptAlive(path)) {
      begin(path, timeout).disarm();
    }
  }
}
