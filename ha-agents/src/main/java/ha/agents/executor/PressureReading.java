package ha.agents.executor;

import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.command.Pressure;
import ha.model.MonoTime;
import java.time.Duration;

/**
 * Adds the host's pressure stall figures to timeout messages. Overload is the most common cause of
 * a timeout, and leaves no trace afterward.
 *
 * @param read the time at which {@code before} was sampled
 */
record PressureReading(Pressure before, MonoTime read) {
  /** A sample costs more than a built-in monitor, so operations share it for this long. */
  private static final Duration FRESH = Duration.ofMillis(250);

  /** The sample for an operation that starts now. */
  PressureReading at(MonoTime now) {
    return now.since(read).compareTo(FRESH) < 0 ? this : new PressureReading(Pressure.now(), now);
  }

  /** Adds the pressure since this sample to a timeout. Other results are unchanged. */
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
