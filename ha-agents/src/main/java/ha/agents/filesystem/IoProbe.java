package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.host.ToolEnvironment;
import ha.model.Durations;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a file system responds. Uses separate processes, which can be abandoned if the disk
 * hangs.
 *
 * @param earlier earlier probes that are still blocked
 */
record IoProbe(AgentCall call, FilesystemParameters parameters, UnkillableProcesses earlier) {
  private static final String BLOCK = "bs=4096";

  /**
   * Runs the configured read or write probe. A probe timeout gives a degraded result, because the
   * file system may be blocked only temporarily.
   *
   * @throws IOException if the state of earlier probes cannot be read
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
    // Skip the device of a bind mount: it may be the system disk, and is not this resource's job.
    if (mount.source().startsWith("/dev/") && !FilesystemParameters.isBind(call)) {
      // Read the first block of the device, bypassing all caches.
      commands.add(
          tool("dd", "if=" + mount.source(), "of=/dev/null", BLOCK, "count=1", "iflag=direct"));
    }
    // A file system that has shut itself down after an error still answers from its caches.
    commands.add(tool("stat", "--file-system", "--", directory));
    commands.add(tool("ls", "-a", "--", directory));
    if (parameters.probe().equals("write")) {
      commands.add(
          tool(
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
      // Another probe would also block, and could not be killed either.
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

  private static Command tool(String... words) {
    return Command.of(List.of(words), ToolEnvironment.VARIABLES);
  }
}
