package ha.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** A program that {@link Spawn} has started. Thread-safe. */
final class Spawned extends Process {
  private static final SystemCall WAIT = SystemCall.of("waitpid", JAVA_INT, ADDRESS, JAVA_INT);
  private static final Executor REAPERS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("reaper").factory());

  private static final int EINTR = 4;
  private static final int SIGNAL_BASE = 128;

  /** The exit code if the kernel reports none. No caller treats it as success. */
  private static final int UNKNOWN = 255;

  private final int pid;

  /** The handle checks the start time, so it never signals a process that has reused the PID. */
  private final Optional<ProcessHandle> handle;

  private final OutputStream input;
  private final InputStream output;
  private final InputStream errors;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile int code = UNKNOWN;

  private Spawned(int pid, OutputStream input, InputStream output, InputStream errors) {
    this.pid = pid;
    this.handle = ProcessHandle.of(pid);
    this.input = input;
    this.output = output;
    this.errors = errors;
  }

  static Process watch(int pid, OutputStream input, InputStream output, InputStream errors) {
    Spawned process = new Spawned(pid, input, output, errors);
    try {
      REAPERS.execute(process::reap);
    } catch (OutOfMemoryError e) {
      process.destroyForcibly(); // Without a reaper thread, it would run untracked.
      throw e;
    }
    return process;
  }

  private void reap() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment status = arena.allocate(JAVA_INT);
      SystemCall.Result result = WAIT.call(pid, status, 0);
      while (result.error() == EINTR) {
        result = WAIT.call(pid, status, 0);
      }
      if (result.value() == pid) {
        code = code(status.get(JAVA_INT, 0));
      }
    } finally {
      ended.countDown();
    }
  }

  /** Converts a wait(2) status to an exit code, as shells and Java do. */
  private static int code(int status) {
    int signal = status & 0x7f;
    return signal == 0 ? (status >> 8) & 0xff : SIGNAL_BASE + signal;
  }

  @Override
  public long pid() {
    return pid;
  }

  @Override
  public ProcessHandle toHandle() {
    return handle.orElseThrow();
  }

  @Override
  public OutputStream getOutputStream() {
    return input;
  }

  @Override
  public InputStream getInputStream() {
    return output;
  }

  @Override
  public InputStream getErrorStream() {
    return errors;
  }

  @Override
  public boolean isAlive() {
    return ended.getCount() > 0;
  }

  @Override
  public int waitFor() throws InterruptedException {
    ended.await();
    return code;
  }

  @Override
  public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
    return ended.await(timeout, unit);
  }

  @Override
  public int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("process " + pid + " has not ended");
    }
    return code;
  }

  @Override
  public void destroy() {
    handle.ifPresent(ProcessHandle::destroy);
    closeStreams();
  }

  @Override
  public Process destroyForcibly() {
    handle.ifPresent(ProcessHandle::destroyForcibly);
    closeStreams();
    return this;
  }

  private void closeStreams() {
    try {
      input.close();
      output.close();
      errors.close();
    } catch (IOException e) {
      throw new UncheckedIOException("a pipe has nothing to flush", e);
    }
  }
}
