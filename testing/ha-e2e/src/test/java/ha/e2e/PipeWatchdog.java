package ha.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * A simulated watchdog: a pipe with a timer at its other end. As with hardware, only the magic
 * close character stops the timer. The exit of the feeding process does not.
 */
final class PipeWatchdog implements AutoCloseable {
  private final Path pipe;
  private final Duration countdown;
  private final Runnable reset;
  private boolean counting;
  private long fedNanos;
  private volatile boolean closed;

  private PipeWatchdog(Path pipe, Duration countdown, Runnable reset) {
    this.pipe = pipe;
    this.countdown = countdown;
    this.reset = reset;
  }

  /**
   * Makes the pipe.
   *
   * @param reset called when the countdown has come to its end
   */
  static PipeWatchdog make(Path pipe, Duration countdown, Runnable reset) {
    Tool.mustRun("", "mkfifo", pipe.toString());
    PipeWatchdog made = new PipeWatchdog(pipe, countdown, reset);
    // Not virtual threads: opening a pipe without a writer would block the carrier.
    Thread.ofPlatform().daemon().name("watchdog-pipe").start(made::read);
    Thread.ofPlatform().daemon().name("watchdog-countdown").start(made::count);
    return made;
  }

  private void read() {
    while (!closed) {
      try (InputStream in = Files.newInputStream(pipe)) {
        for (int sign = in.read(); sign >= 0; sign = in.read()) {
          heard((char) sign);
        }
      } catch (IOException e) {
        return;
      }
    }
  }

  private synchronized void heard(char sign) {
    counting = sign != 'V';
    fedNanos = System.nanoTime();
  }

  private void count() {
    while (!closed) {
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      if (isOver()) {
        reset.run();
      }
    }
  }

  private synchronized boolean isOver() {
    boolean over = counting && System.nanoTime() - fedNanos >= countdown.toNanos();
    counting &= !over;
    return over;
  }

  /** A power-off stops the timer. */
  synchronized void powerOff() {
    counting = false;
  }

  @Override
  public void close() {
    closed = true;
    powerOff();
  }
}
