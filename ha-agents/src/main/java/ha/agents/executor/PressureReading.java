package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.command.Pressure;
import ha.model.MonoTime;
import java.time.Duration;

/**
 * Says with each timeout how pressed the machine was: the most frequent cause, and gone later.
 *
 * @param read when {@code before} was
 */
record PressureReading(Pressure before, MonoTime read) {
  /** Reading it costs more than a built-in monitor, so those that begin together share it. */
  private static final Duration FRESH = Duration.ofMillis(250);

  /** For an operation that begins now. */
  PressureReading at(MonoTime now) {
    return now.since(read).compareTo(FRESH) < 0 ? this : new PressureReading(Pressure.now(), now);
  }

  /** A timeout with what the machine was short of since; any other result as it is. */
  AgentResult explain(AgentResult result, MonoTime now) {
    if (!(result instanceof TimedOut timedOut)) {
      return result;
    }
    String shares = Pressure.now().shares(before, now.since(read));
    return shares.isEmpty()
        ? result
        : new TimedOut(
            timedOut.reason()
                + "; share of time that processes on this node spent waiting: "
                + shares);
  }
}
