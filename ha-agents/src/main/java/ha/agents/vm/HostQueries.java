package ha.agents.vm;

import ha.agents.ToolRun;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.host.ToolEnvironment;
import ha.host.ToolQuery;
import ha.host.ToolText;
import java.io.IOException;
import java.time.Duration;

/** Runs the read-only commands of a host check. */
public record HostQueries(CheckedHost host, Duration timeout) {
  /** A command has failed. Any other {@link IOException} means that its result is unknown. */
  public static final class QueryFailed extends IOException {
    private static final long serialVersionUID = 1L;

    QueryFailed(String message) {
      super(message);
    }
  }

  public <T> T read(ToolQuery<T> query) throws IOException, InterruptedException {
    Command command = Command.of(query.words(), ToolEnvironment.VARIABLES);
    return switch (host.query(command, timeout)) {
      case CommandOutcome.Exited exited when exited.code() == 0 -> query.read(exited.output());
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
    return ToolText.number(text, key).orElse(0L);
  }
}
