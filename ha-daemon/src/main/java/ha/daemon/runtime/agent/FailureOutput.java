package ha.daemon.runtime.agent;

import ha.agents.AgentResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The last output lines of a failed operation, for the history. They do not contain the values of
 * secret parameters.
 */
final class FailureOutput {
  private static final int LINES = 10;
  private static final int LONGEST_LINE = 300;

  private FailureOutput() {}

  /** Empty if the operation did not fail, or if the output only repeats the reason. */
  static Optional<String> of(AgentResult result, String output) {
    return switch (result) {
      case AgentResult.Failed _, AgentResult.TimedOut _, AgentResult.Unknown _ ->
          words(result.reason(), output);
      case AgentResult.Ok _, AgentResult.Promoted _, AgentResult.NotRunning _ -> Optional.empty();
    };
  }

  private static Optional<String> words(String reason, String output) {
    List<String> lines = new ArrayList<>();
    for (String line : output.lines().map(String::strip).toList()) {
      if (!line.isEmpty() && !reason.contains(line.replaceFirst("^ocf-exit-reason:", ""))) {
        lines.add(line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "…" : line);
      }
    }
    List<String> last = lines.subList(Math.max(0, lines.size() - LINES), lines.size());
    return last.isEmpty() ? Optional.empty() : Optional.of("output: " + String.join(" | ", last));
  }
}
