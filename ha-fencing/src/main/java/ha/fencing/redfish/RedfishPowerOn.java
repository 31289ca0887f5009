package ha.fencing.redfish;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.redfish.https.RedfishFailure;
import java.time.Duration;
import java.util.Optional;

/** One power-on. Many BMCs refuse or ignore it soon after a power-off, so it is repeated. */
final class RedfishPowerOn {
  private static final Duration AFTER_ACCEPTANCE = Duration.ofSeconds(5);
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);

  private RedfishPowerOn() {}

  static FenceResult run(RedfishSystem system) throws RedfishFailure {
    PollBackoff backoff = new PollBackoff();
    Deadline nextCommand = Deadline.after(Duration.ZERO);
    Optional<FenceResult> result = Optional.empty();
    int commands = 0;
    do {
      try {
        SystemReading reading = system.read();
        if (reading.state().equals("On")) {
          return FenceResult.read(
              PowerState.ON, commands == 0 ? "already on" : "power-on confirmed");
        }
        if (reading.power() == PowerState.OFF && nextCommand.passed()) {
          commands++;
          nextCommand = Deadline.after(AFTER_REFUSAL);
          system.reset(reading, "On", () -> true).require();
          nextCommand = Deadline.after(AFTER_ACCEPTANCE);
        }
        result =
            Optional.of(
                new FenceResult(
                    reading.power() == PowerState.OFF ? Cause.STILL_OFF : Cause.TIMEOUT,
                    reading.power(),
                    "the power state is still "
                        + reading.state()
                        + "; power-on commands sent: "
                        + commands));
      } catch (RedfishFailure e) {
        if (e.isFinal()) {
          throw e;
        }
        result = Optional.of(system.isCutShort(e) ? result.orElse(e.result()) : e.result());
      }
    } while (backoff.awaitNext(system.deadline()));
    return result.orElseThrow();
  }
}
