package ha.backup.restic;

import ha.agents.command.MonoClock;
import ha.agents.command.PipedProgram;
import ha.backup.restic.ResticException.ResticFailure;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.backup.RepositoryAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** One run of restic. Other threads use its pipes, so that the caller can be interrupted. */
final class ResticProcess implements AutoCloseable {
  private static final int MAX_ERROR_CHARACTERS = 16_384;
  private static final int MAX_TEXT_BYTES = 32 << 20;
  private static final int SIGNAL_EXIT_BASE = 128;
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration DRAIN = Duration.ofSeconds(2);
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  /** It must leave the stream open, or restic would die of a broken pipe. */
  @FunctionalInterface
  interface OutputParser<T> {
    T parse(InputStream output) throws IOException;
  }

  private final RepositoryAddress repository;
  private final PipedProgram program;
  private final StringBuilder errors = new StringBuilder();
  private final Thread errorReader;
  private volatile boolean unwritable;

  ResticProcess(RepositoryAddress repository, PipedProgram program, Consumer<String> errorLines) {
    this.repository = repository;
    this.program = program;
    errorReader =
        Thread.ofPlatform().daemon().name("restic-errors").start(() -> readErrors(errorLines));
  }

  PipedProgram program() {
    return program;
  }

  static <T> Future<T> inBackground(Callable<T> task) {
    FutureTask<T> future = new FutureTask<>(task);
    Thread.ofPlatform().daemon().name("restic-pipe").start(future);
    return future;
  }

  /** Starts to collect the standard output. */
  Future<String> output() {
    return inBackground(() -> text(program.output()));
  }

  /** For a summary or one small file. */
  static String text(InputStream output) throws IOException {
    byte[] bytes = output.readNBytes(MAX_TEXT_BYTES + 1);
    if (bytes.length > MAX_TEXT_BYTES) {
      throw new IOException("restic printed more than " + (MAX_TEXT_BYTES >> 20) + " MiB");
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Parses the standard output as it arrives, and waits until restic has succeeded. */
  <T> T finish(Duration timeout, OutputParser<T> parser) throws IOException, InterruptedException {
    program.input().close();
    Future<T> output = inBackground(() -> parser.parse(program.output()));
    T result;
    try {
      result = await(output, timeout, this::progress);
    } catch (IOException e) {
      // If restic has failed, that is why its output is invalid.
      if (output.isDone()) {
        var _ = hasSucceeded(EXIT_TIMEOUT);
      }
      throw e;
    }
    requireSuccess(timeout);
    return result;
  }

  /** Grows while restic reads data. The unit is so large that refreshing a lock does not count. */
  long progress() {
    return program.bytesRead() >> 16;
  }

  /** Waits for a task, as long as {@code position} changes within each {@code timeout}. */
  <T> T await(Future<T> task, Duration timeout, LongSupplier position)
      throws IOException, InterruptedException {
    long last = position.getAsLong();
    MonoTime changed = MonoClock.SYSTEM.now();
    while (true) {
      try {
        return task.get(POLL.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
      } catch (TimeoutException e) {
        long now = position.getAsLong();
        if (now != last) {
          last = now;
          changed = MonoClock.SYSTEM.now();
        } else if (changed.plus(timeout).before(MonoClock.SYSTEM.now())) {
          throw timedOut(timeout);
        }
      }
    }
  }

  void requireSuccess(Duration timeout) throws IOException, InterruptedException {
    if (!hasSucceeded(timeout)) {
      throw timedOut(timeout);
    }
  }

  /**
   * False if restic is still running after the timeout.
   *
   * @throws ResticException if it has failed
   */
  boolean hasSucceeded(Duration timeout) throws ResticException, InterruptedException {
    OptionalInt code = program.await(timeout);
    if (code.isPresent()) {
      errorReader.join(DRAIN);
      if (code.getAsInt() > SIGNAL_EXIT_BASE && !unwritable) {
        throw ResticException.killed(repository, code.getAsInt());
      }
      if (code.getAsInt() != 0 || unwritable) {
        throw ResticException.of(
            repository, errors(), ResticFailure.OTHER, "exit code " + code.getAsInt());
      }
    }
    return code.isPresent();
  }

  ResticException timedOut(Duration timeout) {
    return ResticException.of(
        repository,
        errors(),
        ResticFailure.UNREACHABLE,
        "no progress for " + Durations.text(timeout));
  }

  /** The end of the error output. */
  String errors() {
    synchronized (errors) {
      return errors.toString();
    }
  }

  private static boolean isPermanentWriteError(String line) {
    return line.contains("Save(<")
        && Stream.of(ResticFailure.FULL, ResticFailure.ACCESS_DENIED)
            .anyMatch(failure -> failure.matching(List.of(line)).findAny().isPresent());
  }

  private void readErrors(Consumer<String> listener) {
    try (BufferedReader in =
        new BufferedReader(new InputStreamReader(program.errors(), StandardCharsets.UTF_8))) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        listener.accept(line);
        synchronized (errors) {
          errors.append(line).append('\n');
          if (errors.length() > MAX_ERROR_CHARACTERS) {
            // Half a line could be mistaken for another error.
            errors.delete(0, errors.indexOf("\n", errors.length() - MAX_ERROR_CHARACTERS) + 1);
          }
        }
        // restic would retry each write for up to 15 minutes.
        if (!unwritable && isPermanentWriteError(line)) {
          unwritable = true;
          program.interrupt();
        }
      }
    } catch (IOException e) {
      return; // The pipe was closed, because the run is over.
    }
  }

  @Override
  public void close() {
    program.close();
  }
}
