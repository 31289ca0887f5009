package ha.storage.simulated;

import ha.agents.command.CommandOutcome;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program of a {@link SimulatedHost}. */
@FunctionalInterface
public interface SimulatedTool {
  /**
   * Returns the standard output. Throws {@link ToolCall#unknown} for a command that is not
   * simulated.
   */
  String run(ToolCall call) throws ToolFailure;

  /** An exit code other than zero. The message is the program's standard error. */
  final class ToolFailure extends Exception {
    private static final long serialVersionUID = 1;
    private final int code;

    public ToolFailure(int code, String... lines) {
      super(Stream.of(lines).map(line -> line + "\n").collect(Collectors.joining()));
      this.code = code;
    }

    CommandOutcome outcome(boolean errorsToo) {
      return new CommandOutcome.Exited(
          code, errorsToo ? String.valueOf(getMessage()) : "", Duration.ZERO);
    }
  }
}
