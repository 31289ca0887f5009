package ha.agents.vm;

import ha.agents.ToolRun;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the read-only commands of a host check. */
public record HostQueries(CheckedHost host, Duration timeout) {
  /** A command has failed. Any other {@link IOException} means that its result is unknown. */
  public static final class QueryFailed extends IOException {
    private static final long serialVersionUID = 1L;

    QueryFailed(String message) {
      super(message);
    }
  }

  /** The complete standard output. */
  public String read(List<String> words) throws IOException, InterruptedException {
    Command command = Command.of(words, Tools.environment());
    try {
      return output(command.forParsing());
    } catch (QueryFailed e) {
      // This time with the error output, which has the cause.
      return output(command);
    }
  }

  private String output(Command command) throws IOException, InterruptedException {
    return switch (host.run(command, timeout)) {
      case CommandOutcome.Exited exited when exited.code() == 0 -> exited.output();
      case CommandOutcome.Exited exited ->
          throw new QueryFailed(
              new ToolRun.Answer.Exited(exited.code(), exited.output()).words(command.toString()));
      case CommandOutcome.NotStarted failed ->
          throw failed.passes()
              ? new IOException(failed.reason())
              : new QueryFailed(failed.reason());
      case CommandOutcome.Signalled _, CommandOutcome.Expired _ ->
          throw new IOException(command + " did not answer");
    };
  }

  public String memoryInfo() throws IOException, InterruptedException {
    return host.read("/proc/meminfo").orElse("");
  }

  /** The number in the line {@code KEY: NUMBER}; 0 if there is none. */
  public static long number(String text, String key) {
    Matcher line = Pattern.compile("(?m)^" + key + " *: *(\\d{1,15})").matcher(text);
    return line.find() ? Long.parseLong(line.group(1)) : 0;
  }
}
