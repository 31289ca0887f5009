package ha.storage.host;

import ha.agents.ToolRun;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.host.ToolQuery;
import ha.host.ToolText;
import ha.model.MonoTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs the storage tools. Any failure is an {@link IOException} with the tool's last output. */
public record StorageTools(StorageHost host) {
  /** Generous, because a step that times out makes its job fail. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Duration POLL = Duration.ofMillis(500);

  /** Something that is checked repeatedly. */
  @FunctionalInterface
  public interface Check {
    boolean passes() throws IOException, InterruptedException;
  }

  /** Work without a result. */
  @FunctionalInterface
  public interface StorageTask {
    public void run() throws IOException, InterruptedException;
  }

  public void run(String... arguments) throws IOException, InterruptedException {
    run(TIMEOUT, List.of(arguments));
  }

  public void run(List<String> arguments) throws IOException, InterruptedException {
    run(TIMEOUT, arguments);
  }

  public void run(Duration timeout, List<String> arguments)
      throws IOException, InterruptedException {
    output(Command.of(arguments, Tools.environment()), timeout);
  }

  /** An interruption takes effect only after the task has ended. */
  public static void runToCompletion(StorageTask task) throws IOException, InterruptedException {
    Optional<Exception> failure =
        CompletableFuture.<Optional<Exception>>supplyAsync(
                () -> {
                  try {
                    task.run();
                    return Optional.empty();
                  } catch (IOException | InterruptedException e) {
                    return Optional.of(e);
                  }
                },
                Thread.ofPlatform().daemon().name("storage-tool")::start)
            .join();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (failure.isPresent()) {
      throw new IOException(failure.get().getMessage(), failure.get());
    }
  }

  /** The size of a block device or a file. */
  public long size(String path) throws IOException, InterruptedException {
    return Long.parseLong(
        (path.startsWith("/dev/")
                ? query("blockdev", "--getsize64", path)
                : query("stat", "-c", "%s", path))
            .strip());
  }

  public void zero(String device, long offset, long bytes)
      throws IOException, InterruptedException {
    run("blkdiscard", "--force", "--zeroout", "--offset=" + offset, "--length=" + bytes, device);
  }

  public boolean succeeds(String... arguments) throws InterruptedException {
    return succeeds(List.of(arguments));
  }

  public boolean succeeds(List<String> arguments) throws InterruptedException {
    return host.run(Command.of(arguments, Tools.environment()), TIMEOUT)
            instanceof CommandOutcome.Exited exited
        && exited.code() == 0;
  }

  public String query(String... arguments) throws IOException, InterruptedException {
    return query(List.of(arguments));
  }

  /** The standard output of a tool that changes nothing. */
  public String query(List<String> arguments) throws IOException, InterruptedException {
    return query(ToolQuery.text(arguments));
  }

  public <T> T query(ToolQuery<T> query) throws IOException, InterruptedException {
    return query(TIMEOUT, query);
  }

  public <T> T query(Duration timeout, ToolQuery<T> query)
      throws IOException, InterruptedException {
    Command command = Command.of(query.words(), Tools.environment());
    return query.read(outputOf(command, timeout, host.query(command, timeout)));
  }

  public String output(Command command, Duration timeout) throws IOException, InterruptedException {
    return outputOf(command, timeout, host.run(command, timeout));
  }

  /** A failure is reported under the name of {@code command}. */
  public static String outputOf(Command command, Duration timeout, CommandOutcome outcome)
      throws IOException {
    List<String> arguments = command.arguments();
    String tool = String.join(" ", arguments.subList(0, Math.min(2, arguments.size())));
    return switch (outcome) {
      case CommandOutcome.Exited exited when exited.code() == 0 -> exited.output();
      case CommandOutcome.Exited exited ->
          throw new IOException(
              new ToolRun.Answer.Exited(exited.code(), exited.output()).words(tool));
      case CommandOutcome.Signalled killed ->
          throw new IOException(tool + " was killed by signal " + killed.signal());
      case CommandOutcome.Expired expired ->
          throw new IOException(tool + " was " + expired.sentence(timeout));
      case CommandOutcome.NotStarted failed -> throw new IOException(failed.reason());
    };
  }

  /** Waits without a time limit. Canceling the job interrupts it. */
  public static void await(Check check) throws IOException, InterruptedException {
    while (!check.passes()) {
      WaitClock.current().sleep(POLL);
    }
  }

  public static void await(Duration limit, String failure, Check check)
      throws IOException, InterruptedException {
    WaitClock clock = WaitClock.current();
    MonoTime end = clock.now().plus(limit);
    while (!check.passes()) {
      if (!clock.now().before(end)) {
        throw new IOException(failure);
      }
      clock.sleep(POLL);
    }
  }

  /** Reads a tool's JSON. Some tools print notes before it. */
  public static <T> T json(String output, Class<T> type) throws IOException {
    try {
      return ToolText.json(output, type);
    } catch (IllegalArgumentException e) {
      throw new IOException("a storage tool printed unexpected output: " + e.getMessage(), e);
    }
  }
}
