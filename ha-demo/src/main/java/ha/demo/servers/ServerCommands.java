package ha.demo.servers;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.agents.command.MonoClock;
import ha.demo.servers.ServerRequest.Kind;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs a daemon's programs on its simulated server. It starts no process. */
record ServerCommands(Path socket) implements Commands {
  @Override
  public CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException {
    CommandOutcome outcome = query(command, deadline);
    return !command.errorsToo()
            && outcome instanceof CommandOutcome.Exited exited
            && exited.code() != 0
        ? new CommandOutcome.Exited(exited.code(), "", exited.took())
        : outcome;
  }

  /** A simulated program has error output only if it fails. */
  @Override
  public CommandOutcome query(Command command, MonoTime deadline) throws InterruptedException {
    MonoTime began = MonoClock.SYSTEM.now();
    try {
      List<String> answer =
          ServerRequest.forCommand(Kind.RUN, deadline.since(began).toMillis(), command)
              .sendTo(socket);
      return new CommandOutcome.Exited(
          Integer.parseInt(answer.getFirst()),
          answer.getLast(),
          MonoClock.SYSTEM.now().since(began));
    } catch (IOException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return new CommandOutcome.NotStarted(command + ": " + e.getMessage());
    }
  }

  @Override
  public Following follow(Command command, Consumer<String> lines) {
    try {
      long start =
          Long.parseLong(
              ServerRequest.forCommand(Kind.FOLLOW, -1, command).sendTo(socket).getFirst());
      return Thread.startVirtualThread(() -> deliver(command, start, lines))::interrupt;
    } catch (IOException e) {
      return Following.NONE;
    }
  }

  private void deliver(Command command, long start, Consumer<String> lines) {
    try {
      for (long cursor = start; !Thread.currentThread().isInterrupted(); ) {
        List<String> answer = ServerRequest.forCommand(Kind.FOLLOW, cursor, command).sendTo(socket);
        cursor = Long.parseLong(answer.getFirst());
        answer.stream().skip(1).forEach(lines);
      }
    } catch (IOException e) {
      // The caller has stopped following, or the demo has ended.
    }
  }
}
