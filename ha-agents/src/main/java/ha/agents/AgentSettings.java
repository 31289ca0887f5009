package ha.agents;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.agents.command.ProcFs;
import java.nio.file.Path;

/**
 * The directories and services that agents use on this node.
 *
 * @param runDirectory state of running resources; survives a daemon restart but not a reboot
 *     ({@code /run/had})
 * @param logDirectory output of processes that the cluster starts
 * @param ocfRoot the root of the OCF scripts, such as {@code /usr/lib/ocf}
 * @param ocfStateDirectory passed to OCF scripts as {@code HA_RSCTMP}
 * @param commands runs programs outside an operation, for example to read metadata
 * @param cluster the state of the other nodes
 */
public record AgentSettings(
    Path runDirectory,
    Path logDirectory,
    Path ocfRoot,
    Path ocfStateDirectory,
    Commands commands,
    MonoClock clock,
    ClusterView cluster) {
  /** The default settings. The {@code OCF_ROOT} variable overrides the location of OCF scripts. */
  public static AgentSettings of(Path runDirectory, Path logDirectory) {
    String root = System.getenv("OCF_ROOT");
    return new AgentSettings(
        runDirectory,
        logDirectory,
        Path.of(root == null || root.isEmpty() ? "/usr/lib/ocf" : root),
        Path.of("/run/resource-agents"),
        CommandRunner.system(journal(runDirectory)),
        MonoClock.SYSTEM,
        ClusterView.NONE);
  }

  /** A copy with the given view of the cluster. */
  public AgentSettings with(ClusterView view) {
    return new AgentSettings(
        runDirectory, logDirectory, ocfRoot, ocfStateDirectory, commands, clock, view);
  }

  /** A copy that runs its programs with {@code other}. */
  public AgentSettings withCommands(Commands other) {
    return new AgentSettings(
        runDirectory, logDirectory, ocfRoot, ocfStateDirectory, other, clock, cluster);
  }

  /** A copy for use outside the daemon. It does not record programs in the command journal. */
  public AgentSettings unnoted() {
    return withCommands(CommandRunner.system(CommandJournal.none()));
  }

  /** Settings without directories, for callers that only read agent metadata. */
  public static AgentSettings nowhere() {
    Path none = Path.of("/nonexistent");
    return of(none, none).unnoted();
  }

  /** The journal of the daemon's running programs, used to kill those left by a previous daemon. */
  public CommandJournal journal() {
    return journal(runDirectory);
  }

  private static CommandJournal journal(Path runDirectory) {
    return new CommandJournal(runDirectory.resolve("commands"), ProcFs.system());
  }
}
