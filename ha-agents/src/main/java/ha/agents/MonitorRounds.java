package ha.agents;

import ha.host.view.ToolView;
import java.time.Duration;

/** Connects the built-in agents to the host view. */
public final class MonitorRounds {
  private MonitorRounds() {}

  /** Only a recurring monitor may use the view (safety rules S6 and S15). */
  public static boolean includes(AgentCall call) {
    return call.operation() == Operation.MONITOR && !call.interval().isZero();
  }

  public static ToolView.MonitorRun of(AgentCall call, Duration timeout) {
    return new ToolView.MonitorRun(
        call.resource(),
        call.interval(),
        call.commands(),
        call.clock().now().plus(timeout).min(call.deadline()));
  }

  /** Runs any operation, and keeps the resource's next monitor from using an older reading. */
  public static AgentResult perform(ToolView<?> view, AgentCall call, AgentResult.Part operation)
      throws InterruptedException {
    try {
      return operation.run();
    } finally {
      view.outdate(call.resource(), !includes(call) && call.operation() != Operation.VALIDATE);
    }
  }
}
