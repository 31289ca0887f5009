package ha.daemon.runtime.logging;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.LoggerFactory;

/**
 * Decouples the threads that log from the reader of the log. A write never waits for the reader: if
 * the buffer is full, its lines are dropped and counted. Thread-safe.
 *
 * <p>Logback's AsyncAppender limits the number of events but not their size, and does not count the
 * events that it drops.
 */
public final class LogBuffer extends OutputStream {
  private static final int CAPACITY_BYTES = 1 << 20;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

  private final PrintStream target;
  private final int capacityBytes;
  private final LongConsumer reportDropped;
  private final Object lock = new Object();
  private ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private long droppedLines;
  private boolean writing;

  private LogBuffer(PrintStream target, int capacityBytes, LongConsumer reportDropped) {
    this.target = target;
    this.capacityBytes = capacityBytes;
    this.reportDropped = reportDropped;
  }

  /** Puts a buffer in front of {@code System.out}, to which logback writes one event at a time. */
  public static LogBuffer replaceStandardOutput() {
    LogBuffer buffer = start(System.out, CAPACITY_BYTES, LogBuffer::warn);
    System.setOut(new PrintStream(buffer, false, System.out.charset()));
    return buffer;
  }

  private static void warn(long lines) {
    LoggerFactory.getLogger("had")
        .warn(
            "{} log lines were dropped because the log was not read fast enough; check"
                + " systemd-journald. The output of 'hactl report' includes the most recent lines",
            lines);
  }

  /** Starts the writer thread, which also calls {@code reportDropped}. */
  static LogBuffer start(PrintStream target, int capacityBytes, LongConsumer reportDropped) {
    LogBuffer buffer = new LogBuffer(target, capacityBytes, reportDropped);
    Thread.ofPlatform().daemon().name("log-output").start(buffer::copyToTarget);
    return buffer;
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    synchronized (lock) {
      // Shorter lines are dropped too once one was, so that there is one gap, not many.
      if (droppedLines == 0 && length <= capacityBytes - pending.size()) {
        pending.write(bytes, offset, length);
      } else {
        for (int i = offset; i < offset + length; i++) {
          droppedLines += bytes[i] == '\n' ? 1 : 0;
        }
      }
      lock.notifyAll();
    }
  }

  /** Waits until all lines are written, but no longer than two seconds. */
  public void drain() {
    long deadlineNanos = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
    synchronized (lock) {
      try {
        while ((writing || hasWork()) && deadlineNanos - System.nanoTime() > 0) {
          TimeUnit.NANOSECONDS.timedWait(lock, deadlineNanos - System.nanoTime());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean hasWork() {
    return pending.size() > 0 || droppedLines > 0;
  }

  private void copyToTarget() {
    try {
      while (true) {
        copyBatch();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void copyBatch() throws InterruptedException {
    ByteArrayOutputStream batch;
    long dropped;
    synchronized (lock) {
      writing = false;
      lock.notifyAll();
      while (!hasWork()) {
        lock.wait();
      }
      writing = true;
      batch = pending;
      dropped = droppedLines;
      pending = new ByteArrayOutputStream();
      droppedLines = 0;
    }
    if (dropped > 0) {
      reportDropped.accept(dropped);
    }
    target.writeBytes(batch.toByteArray());
    target.flush();
  }
}
