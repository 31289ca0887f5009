package ha.cli.command.agent;

import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.AgentsCatalog;
import ha.agents.ResourceAgent;
import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.model.Phrases;
import ha.model.definition.AgentRef;
import ha.model.message.Fix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that locate this host's agents. */
final class LocalAgents {
  @Option(
      names = "--plugins",
      paramLabel = "DIR",
      description = "Directory with agent plugins (default: /usr/local/lib/had/agents).")
  private Path plugins = AgentsCatalog.PLUGINS;

  @Option(
      names = "--run-directory",
      paramLabel = "DIR",
      description = "The daemon's run directory (default: /run/had).")
  private Path runDirectory = Path.of("/run/had");

  @Option(
      names = "--state-directory",
      paramLabel = "DIR",
      description = "The daemon's state directory (default: /var/lib/had).")
  private Path stateDirectory = Path.of("/var/lib/had");

  /** All agents, sharing the daemon's run directory. */
  Agents all() {
    return of(runDirectory.resolve("agents"), stateDirectory.resolve("log"));
  }

  /** All agents, isolated from the daemon in a scratch directory. */
  Agents apart(Path scratch) {
    return of(scratch.resolve("run"), scratch.resolve("log"));
  }

  private Agents of(Path run, Path log) {
    AgentSettings settings = AgentSettings.of(run, log).unnoted();
    return Files.isDirectory(plugins)
        ? Agents.discover(settings, plugins)
        : Agents.discover(settings);
  }

  /**
   * One agent.
   *
   * @throws CommandFailure if there is none of that name
   */
  static ResourceAgent find(Agents agents, AgentRef ref) {
    Optional<ResourceAgent> found = agents.find(ref);
    return found.orElseThrow(() -> {
      List<String> names = agents.names().stream().map(AgentRef::toString).toList();
      return new CommandFailure(
          ApiError.of(
                  Kind.NOT_FOUND,
                  CommandError.AGENT_UNAVAILABLE,
                  "this host has no agent '" + ref + "'",
                  Fix.hactl("agents", "list"))
              .at("", Phrases.perhaps(ref.toString(), names, "")));
    });
  }

  /**
   * Reads an agent's name.
   *
   * @throws CommandFailure if it is invalid
   */
  static AgentRef name(String text) {
    try {
      return AgentRef.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(
          Kind.USAGE,
          CommandError.AGENT_UNAVAILABLE,
          String.valueOf(e.getMessage()),
          Fix.hactl("agents", "list"));
    }
  }
}
