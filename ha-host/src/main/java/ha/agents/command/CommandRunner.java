package ha.agents.command;

import ha.model.MonoTime;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs programs on this host. Output for messages is shortened to 64 KiB; output {@linkplain
 * Command#forParsing for parsing} is complete. Thread-safe.
 */
public final class CommandRunner implements Commands {
  private static final Logger LOG = LoggerFactory.getLogger(CommandRunner.class);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The interval between reads while output arrives. A program with a full pipe waits this long.
   */
  private static final Duration WHILE_WRITING = Duration.ofMillis(1);

  /** Exit codes of {@code setsid} if the program cannot be executed or found. */
  private static final int CANNOT_EXECUTE = 126;

  private static final int NOT_FOUND = 127;

  private static final int SIGNAL_BASE = 128;

  /** Real-time signals are left out: 190 and 191 are exit codes of OCF scripts. */
  private static final int HIGHEST_SIGNAL = 31;

  private final MonoClock clock;
  private final Launcher launcher;
  private final ProcFs processes;
  private final CommandJournal journal;

  public CommandRunner(
      MonoClock clock, Launcher launcher, ProcFs processes, CommandJournal journal) {
    this.clock = clock;
    this.launcher = launcher;
    this.processes = processes;
    this.journal = journal;
  }

  /** Uses the system clock and {@code /proc}. */
  public static CommandRunner system(CommandJournal journal) {
    return new CommandRunner(MonoClock.SYSTEM, Launcher.system(), ProcFs.system(), journal);
  }

  @Override
  public CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException {
    return execute(
        command, deadline, Redirect.DISCARD, new OutputTap(InputStream.nullInputStream()));
  }

  @Override
  public CommandOutcome query(Command command, MonoTime deadline) throws InterruptedException {
    try (OutputPipe pipe = OutputPipe.open(launcher)) {
      return execute(
          command.forParsing(), deadline, pipe.writeEnd(), new OutputTap(pipe.readEnd()));
    } catch (IOException e) {
      return new CommandOutcome.NotStarted(command + ": " + e.getMessage());
    }
  }

  /** {@code errors} reads the error output that is redirected to {@code errorTarget}. */
  private CommandOutcome execute(
      Command command, MonoTime deadline, Redirect errorTarget, OutputTap errors)
      throws InterruptedException {
    MonoTime began = clock.now();
    try (OutputPipe pipe = OutputPipe.open(launcher)) {
      Process process =
          launcher.start(
              command,
              b ->
                  b.redirectOutput(pipe.writeEnd())
                      .redirectError(errorTarget)
                      .redirectErrorStream(command.errorsToo()));
      Optional<Path> note = noted(process);
      try {
        return await(command, process, pipe.readEnd(), errors, began, deadline);
      } finally {
        forget(note);
      }
    } catch (IOException e) {
      return new CommandOutcome.NotStarted(command + ": " + e.getMessage());
    }
  }

  @Override
  public Following follow(Command command, Consumer<String> lines) {
    return new CommandFollower(command, lines, launcher, processes, journal).begin();
  }

  @Override
  public PipedProgram open(Command command) throws IOException {
    Process process = launcher.start(command, b -> b.redirectInput(ProcessBuilder.Redirect.PIPE));
    Optional<Path> note = noted(process);
    return new PipedProgram(
        process, new ProcessSession(processes, process.pid()), () -> forget(note));
  }

  private CommandOutcome await(
      Command command,
      Process process,
      InputStream stream,
      OutputTap errors,
      MonoTime began,
      MonoTime deadline)
      throws InterruptedException {
    WholeOutput whole = new WholeOutput(stream);
    OutputTap output = new OutputTap(command.errorsToo() ? stream : whole);
    try {
      if (!endsBy(deadline, process, output, errors)) {
        return expire(process, output);
      }
    } catch (InterruptedException e) {
      expire(process, output);
      throw e;
    }
    String text =
        process.exitValue() == 0 || errors.text().isBlank() ? output.text() : errors.text();
    CommandOutcome outcome = ended(command, process.exitValue(), text, clock.now().since(began));
    return command.errorsToo() ? outcome : whole.completed(outcome);
  }

  private boolean endsBy(MonoTime deadline, Process process, OutputTap output, OutputTap errors)
      throws InterruptedException {
    long leftNanos = deadline.since(clock.now()).toNanos();
    long endNanos = System.nanoTime() + leftNanos;
    // Frequent polling would take CPU time from the programs of a host that is already overloaded.
    Pause whileSilent = new Pause();
    while (leftNanos > 0) {
      boolean wrote = output.take();
      wrote |= errors.take();
      if (wrote) {
        whileSilent = new Pause();
      }
      Duration pause = wrote ? WHILE_WRITING : whileSilent.next();
      if (process.waitFor(Math.min(leftNanos, pause.toNanos()), TimeUnit.NANOSECONDS)) {
        return true;
      }
      leftNanos = endNanos - System.nanoTime();
    }
    return !process.isAlive();
  }

  /**
   * The program runs even if it cannot be recorded, because a full disk must not prevent a stop.
   */
  private Optional<Path> noted(Process process) {
    try {
      return journal.began(process.pid());
    } catch (IOException e) {
      LOG.warn(
          "Cannot record process {}; if the daemon is killed, it will lose track of that process:"
              + " {}",
          process.pid(),
          e.toString());
      return Optional.empty();
    }
  }

  private static void forget(Optional<Path> note) {
    try {
      if (note.isPresent()) {
        CommandJournal.ended(note.get());
      }
    } catch (IOException e) {
      LOG.warn("Cannot remove the record of a finished process: {}", e.toString());
    }
  }

  private CommandOutcome ended(Command command, int code, String output, Duration took) {
    boolean notRun = code == NOT_FOUND || code == CANNOT_EXECUTE;
    if (notRun && launcher.ownSessions() && output.startsWith("setsid: failed to execute")) {
      return new CommandOutcome.NotStarted(command + ": " + output.strip());
    }
    return code > SIGNAL_BASE && code <= SIGNAL_BASE + HIGHEST_SIGNAL
        ? new CommandOutcome.Signalled(code - SIGNAL_BASE, output)
        : new CommandOutcome.Exited(code, output, took);
  }

  private CommandOutcome expire(Process process, OutputTap output) {
    ProcessSession session = new ProcessSession(processes, process.pid());
    List<ProcessView> running;
    List<ProcessView> left;
    try {
      running = session.members();
      left = session.kill(KILL_TIMEOUT);
    } catch (IOException e) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      return new CommandOutcome.Expired(
          output.text(), List.of(), List.of("possibly its child processes: " + e.getMessage()));
    }

    return new CommandOutcome.Expired(output.text(), words(running), words(left));
  }

  private static List<String> words(List<ProcessView> processes) {
    return processes.stream().map(ProcessView::toString).toList();
  }
}
