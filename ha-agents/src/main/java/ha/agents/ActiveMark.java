package ha.agents;

import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file in the run directory that marks a resource as started on this node. It is for resources
 * that have no process or device of their own, such as health checks. A reboot removes it.
 */
public final class ActiveMark {
  private final Path directory;

  /**
   * @param kind the agent's name
   */
  public ActiveMark(AgentSettings settings, String kind) {
    directory = settings.runDirectory().resolve(kind);
  }

  private Path file(AgentCall call) {
    return directory.resolve("r-" + call.resource().value());
  }

  /** True if the resource was started and has not been stopped since. */
  public boolean isSet(AgentCall call) {
    return Files.exists(file(call));
  }

  /** The note that was stored at the start; empty if the resource is not marked as started. */
  public Optional<String> note(AgentCall call) {
    return OptionalFiles.text(file(call));
  }

  /** Marks the resource as started. */
  public AgentResult set(AgentCall call) {
    return set(call, "active");
  }

  /** Marks the resource as started, and keeps {@code note} until it is stopped. */
  public AgentResult set(AgentCall call, String note) {
    try {
      PrivateFiles.replace(file(call), note + "\n");
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed("cannot record that the resource is active: " + e.getMessage());
    }
  }

  /** Marks the resource as stopped. */
  public AgentResult clear(AgentCall call) {
    try {
      Files.deleteIfExists(file(call));
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed("cannot record that the resource is stopped: " + e.getMessage());
    }
  }
}
