package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.Durations;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes sure that a file system answers, by programs that can be left behind: who asks a dead disk
 * hangs with it.
 *
 * @param earlier probes that still wait for an answer
 */
record IoProbe(AgentCall call, FilesystemParameters parameters, UnkillableProcesses earlier) {
  private static final String BLOCK = "bs=4096";

  /**
   * Reads or writes, as the parameters say. Degraded is what did not answer in time: it may only be
   * waiting for something.
   *
   * @throws IOException if it cannot be seen whether earlier probes still wait
   */
  AgentResult run(Mount mount) throws InterruptedException, IOException {
    for (Command command : commands(mount)) {
      AgentResult result = run(command);
      if (!result.equals(AgentResult.OK)) {
        return result;
      }
    }
    return AgentResult.OK;
  }

  /** The file that a write probe leaves in the file system, one for each node. */
  static Path trace(Path directory, AgentCall call) {
    return directory.resolve(".had-probe-" + call.node());
  }

  private List<Command> commands(Mount mount) {
    List<Command> commands = new ArrayList<>();
    if (parameters.probe().equals("none")) {
      return commands;
    }
    String directory = parameters.directory().toString();
    // Under a bind mount lies what may be the system's own disk, and is watched elsewhere if at
    // all.
    if (mount.source().startsWith("/dev/") && !FilesystemParameters.isBind(call)) {
      // Past all caches: the first block of the device.
      commands.add(
          Tools.command(
              "dd", "if=" + mount.source(), "of=/dev/null", BLOCK, "count=1", "iflag=direct"));
    }
    // A file system that has shut itself down after an error still answers from its caches.
    commands.add(Tools.command("stat", "--file-system", "--", directory));
    commands.add(Tools.command("ls", "-a", "--", directory));
    if (parameters.probe().equals("write")) {
      commands.add(
          Tools.command(
              "dd",
              "if=/dev/zero",
              "of=" + trace(parameters.directory(), call),
              BLOCK,
              "count=1",
              "conv=fsync,notrunc"));
    }
    return commands;
  }

  private AgentResult run(Command command) throws InterruptedException, IOException {
    Optional<String> waiting = earlier.of(call.resource());
    if (waiting.isPresent()) {
      // One more would wait beside them, and could not be ended either.
      return new Ok(
          true,
          parameters.directory() + " is still not responding; blocked processes: " + waiting.get());
    }
    Duration own = parameters.probeTimeout();
    boolean shorter = own.compareTo(call.remaining()) < 0;
    MonoTime until = shorter ? call.clock().now().plus(own) : call.deadline();
    CommandOutcome outcome = call.commands().run(command, until);
    earlier.keep(call.resource(), outcome);
    return switch (outcome) {
      case CommandOutcome.Exited exited ->
          exited.code() == 0
              ? AgentResult.OK
              : AgentResult.failed(
                  parameters.directory() + " is not responding" + Tools.said(exited.output()));
      case CommandOutcome.Expired expired when shorter ->
          new Ok(
              true,
              parameters.directory()
                  + " did not respond within "
                  + Durations.rounded(own)
                  + "; "
                  + expired.sentence(own));
      case CommandOutcome other -> Tools.unfinished(call, command, other);
    };
  }
}
