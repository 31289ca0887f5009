package ha.fencing.redfish;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.redfish.https.RedfishFailure;
import ha.model.Durations;
import ha.model.Turns;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One power-off. An accepted command is repeated only once, after {@link Turns#LATENESS}, because
 * some BMCs restart their countdown with each command.
 */
final class RedfishPowerOff {
  private static final int CONFIRMATIONS = 2;
  private static final Duration CONFIRM_PAUSE = Duration.ofMillis(20);

  /** Without an accepted command, nothing would stop a node whose readings are false. */
  private static final Duration SETTLE_WITHOUT_COMMAND = Duration.ofSeconds(2);

  /** BMCs answer with these codes if the power is already off. */
  private static final Set<Integer> WRONG_STATE = Set.of(400, 409, 500);

  private final RedfishSystem system;
  private final BooleanSupplier wanted;
  private Deadline nextCommand = Deadline.after(Duration.ZERO);
  private Duration retryPause = Duration.ofSeconds(1);
  private Optional<RedfishFailure> commandFailure = Optional.empty();
  private Optional<RedfishFailure> readFailure = Optional.empty();
  private int accepted;
  private boolean answered;
  private boolean mayHaveActed;
  private boolean seenOn;
  private long sentNanos;

  RedfishPowerOff(RedfishSystem system, BooleanSupplier wanted) {
    this.system = system;
    this.wanted = wanted;
  }

  /** The cause of a failure tells the caller whether the BMC may still cut the power. */
  FenceResult run() {
    try {
      return powerOff();
    } catch (RedfishFailure e) {
      if (mayHaveActed) {
        return FenceResult.failed(
            (e.reason() == Cause.FAILED || e.reason().lasting()) ? Cause.FAILED : Cause.TIMEOUT,
            e.detail() + "; the power-off command was sent, but its result is unknown");
      }
      return e.reason().mayHaveActed()
          ? FenceResult.failed(Cause.UNREACHABLE, "no power command was sent: " + e.detail())
          : e.result();
    }
  }

  private FenceResult powerOff() throws RedfishFailure {
    SystemReading reading = system.firstReading(false);
    seenOn = reading.power() == PowerState.ON;
    PollBackoff backoff = new PollBackoff();
    do {
      if (isCommandDue()) {
        send(reading);
      }
      Optional<SystemReading> current = read();
      reading = current.orElse(reading);
      // Accept OFF only if the power was on before, or if the BMC acknowledged the command.
      // Otherwise the command may not have arrived.
      if (isOff(current) && (seenOn || answered)) {
        Duration latency = Duration.ofNanos(System.nanoTime() - sentNanos);
        if (staysOff()) {
          return confirmed(latency);
        }
      }
    } while (backoff.awaitNext(system.deadline()));
    Optional<RedfishFailure> failure = accepted == 0 ? commandFailure : readFailure;
    if (failure.isPresent() || reading.power() == PowerState.OFF) {
      throw failure.orElseGet(() ->
          new RedfishFailure(
              Cause.TIMEOUT, "the power is reported as off, but this could not be confirmed"));
    }
    return new FenceResult(
        Cause.STILL_ON,
        PowerState.ON,
        "the power-off command was accepted, but the power state is still "
            + reading.state()
            + "; check that this BMC belongs to the node");
  }

  private boolean isCommandDue() throws RedfishFailure {
    if (accepted > 1 || !nextCommand.passed()) {
      return false;
    }
    // The permission may take a while, and the earlier command may take effect in that time.
    return !mayHaveActed || (wanted.getAsBoolean() && !(isOff(read()) && seenOn));
  }

  private void send(SystemReading reading) throws RedfishFailure {
    try {
      RedfishResponse response = system.reset(reading, "ForceOff", this::maySend);
      if (!response.isSuccess()) {
        RedfishFailure failure = response.failure();
        answered |= failure.reason() == Cause.FAILED && WRONG_STATE.contains(response.status());
        throw failure;
      }
      accepted++;
      answered = true;
      mayHaveActed = true;
      nextCommand = Deadline.after(Turns.LATENESS);
    } catch (RedfishFailure e) {
      mayHaveActed |= e.reason().mayHaveActed();
      if (e.isFinal() && !mayHaveActed) {
        throw e;
      }
      commandFailure = Optional.of(system.isCutShort(e) ? commandFailure.orElse(e) : e);
      nextCommand = Deadline.after(retryPause);
      retryPause = retryPause.multipliedBy(2);
    }
  }

  private boolean maySend() {
    boolean sending = wanted.getAsBoolean();
    if (!mayHaveActed) {
      sentNanos = System.nanoTime();
    }
    return sending;
  }

  /** Empty if the BMC cannot report the state, which is common while the power changes. */
  private Optional<SystemReading> read() throws RedfishFailure {
    try {
      SystemReading reading = system.read();
      seenOn |= reading.power() == PowerState.ON;
      readFailure = Optional.empty();
      return Optional.of(reading);
    } catch (RedfishFailure e) {
      if (e.isFinal()) {
        throw e;
      }
      readFailure = system.isCutShort(e) ? readFailure : Optional.of(e);
      return Optional.empty();
    }
  }

  private static boolean isOff(Optional<SystemReading> reading) {
    return reading.isPresent() && reading.get().power() == PowerState.OFF;
  }

  private boolean staysOff() throws RedfishFailure {
    Duration settle =
        Durations.max(
            system.settings().settle(), accepted > 0 ? Duration.ZERO : SETTLE_WITHOUT_COMMAND);
    Duration pause =
        Durations.min(Durations.max(CONFIRM_PAUSE, settle.dividedBy(4)), PollBackoff.MAX_PAUSE);
    Deadline settled = Deadline.after(settle);
    for (int i = 0; i < CONFIRMATIONS || !settled.passed(); i++) {
      PollBackoff.sleep(system.deadline().atMost(pause).remaining());
      if (!isOff(read())) {
        return false;
      }
    }
    return true;
  }

  private FenceResult confirmed(Duration latency) {
    return (seenOn && mayHaveActed)
        ? new FenceResult(Cause.OFF_CONFIRMED, PowerState.OFF, "power-off confirmed over Redfish")
            .timed(latency)
        : FenceResult.read(
            PowerState.OFF,
            "the power was already off before the power-off command, and is still off");
  }
}
