package ha.storage.simulated;

import ha.agents.command.CommandOutcome;
import java.time.Duration;

/** A program of a {@link SimulatedHost}. */
@FunctionalInterface
public interface SimulatedTool {
  /** Returns the output. Throws {@link ToolCall#unknown} for a command that is not simulated. */
  String run(ToolCall call) throws ToolFailure;

  /** An exit code other than zero. The message is the program's output. */
  final class ToolFailure extends Exception {
    private static final long serialVersionUID = 1;
    private final int code;

    public ToolFailure(int code, String output) {
      super(output);
      this.code = code;
    }

    CommandOutcome outcome() {
      return new CommandOutcome.Exited(code, getMessage() + "\n", Duration.ZERO);
    }
  }
}
