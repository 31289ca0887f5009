package ha.agents;

import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * That something without a process or device of its own was started on this node, such as the
 * watching of others: a file in the run directory. Gone with a reboot.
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

  /** Whether it was started, and not stopped since. */
  public boolean isSet(AgentCall call) {
    return Files.exists(file(call));
  }

  /** What was noted when it was started; empty if it was not, or nothing was. */
  public Optional<String> note(AgentCall call) {
    return OptionalFiles.text(file(call));
  }

  /** Success, or why it cannot be noted. */
  public AgentResult set(AgentCall call) {
    return set(call, "active");
  }

  /** The same with something to remember until it is stopped. */
  public AgentResult set(AgentCall call, String note) {
    try {
      PrivateFiles.replace(file(call), note + "\n");
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed("cannot record that the resource is active: " + e.getMessage());
    }
  }

  /** Success, or why it cannot be noted. */
  public AgentResult clear(AgentCall call) {
    try {
      Files.deleteIfExists(file(call));
      return AgentResult.OK;
    } catch (IOException e) {
      return AgentResult.failed("cannot record that the resource is stopped: " + e.getMessage());
    }
  }
}
