package ha.host.view;

import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.host.ToolQuery;
import ha.model.MonoTime;
import java.util.List;
import java.util.function.Predicate;

/** The domains of one hypervisor, including those that no monitor expects. Thread-safe. */
public final class GuestList {
  private final ToolView<?> tool;
  private final ToolQuery<List<String>> query;
  private final Predicate<String> isStart;

  GuestList(ToolView<?> tool, ToolQuery<List<String>> query, Predicate<String> isStart) {
    this.tool = tool;
    this.query = query;
    this.isStart = isStart;
  }

  /**
   * Runs {@code notification} when a domain may have started. Shares the monitors' event stream.
   */
  public Following onStart(Commands commands, Runnable notification) {
    return tool.listen(
        commands,
        line -> {
          if (isStart.test(line)) {
            notification.run();
          }
        });
  }

  /**
   * Empty if the hypervisor does not answer, so the result cannot prove that a domain is absent.
   */
  public List<String> names(Commands commands, MonoTime deadline) throws InterruptedException {
    return commands.run(ToolView.command(query.words()), deadline)
                instanceof CommandOutcome.Exited exited
            && exited.code() == 0
        ? query.tryRead(exited.output()).orElse(List.of())
        : List.of();
  }
}
