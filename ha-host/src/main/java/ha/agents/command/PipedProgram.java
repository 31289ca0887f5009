package ha.agents.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A running program with pipes for its three standard streams. Use the streams on platform threads:
 * a call blocks until the program responds or ends, and ignores an interruption.
 */
public final class PipedProgram implements AutoCloseable {
  private static final int SIGINT = 2;
  private static final Pattern READ_BYTES = Pattern.compile("(?m)^rchar: (\\d{1,18})$");
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final Process process;
  private final ProcessSession session;
  private final Runnable ended;

  PipedProgram(Process process, ProcessSession session, Runnable ended) {
    this.process = process;
    this.session = session;
    this.ended = ended;
  }

  public OutputStream input() {
    return process.getOutputStream();
  }

  public InputStream output() {
    return process.getInputStream();
  }

  public InputStream errors() {
    return process.getErrorStream();
  }

  /** The exit code; empty if the program is still running after the timeout. */
  public OptionalInt await(Duration timeout) throws InterruptedException {
    return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)
        ? OptionalInt.of(process.exitValue())
        : OptionalInt.empty();
  }

  /** The bytes that the program has read from files, pipes and sockets; 0 if that is unknown. */
  public long bytesRead() {
    try {
      String counters = Files.readString(Path.of("/proc", Long.toString(process.pid()), "io"));
      return READ_BYTES
          .matcher(counters)
          .results()
          .mapToLong(found -> Long.parseLong(found.group(1)))
          .sum();
    } catch (IOException e) {
      return 0;
    }
  }

  /** Sends SIGINT, unless the program has ended. */
  public void interrupt() {
    if (process.isAlive()) {
      Signals.toProcess(process.pid(), SIGINT);
    }
  }

  /** Interrupts a program that is still running, so that it can clean up, and then kills it. */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    try {
      if (process.isAlive()) {
        interrupt();
        interrupted |= !waitsForExit();
        session.kill(EXIT_TIMEOUT);
      }
    } catch (IOException e) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
    } finally {
      process.destroyForcibly();
      ended.run();
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** False if the wait was interrupted. */
  private boolean waitsForExit() {
    try {
      var _ = await(EXIT_TIMEOUT);
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }
}
