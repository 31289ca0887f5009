package ha.agents.ups;

import ha.agents.ups.UpsReading.PowerSource;
import ha.agents.ups.UpsState.LoadAction;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Computes the agent's next state, without I/O.
 *
 * <p>Nodes poll at different moments. A node therefore always passes through HOLD, so that all
 * nodes on the same UPS refuse a VM before the first node gives it up.
 *
 * @param restartCharge in percent
 */
record UpsPolicy(Duration stopAfter, long restartCharge) {
  private static final int CHARGE_STEP_PERCENT = 5;
  private static final int MIN_RUNTIME_STEP_SECONDS = 60;

  /** A node may boot during an outage, or with an empty battery after one. */
  UpsState first(UpsReading reading, MonoTime now) {
    boolean good = reading.source() == PowerSource.MAINS && isCharged(reading);
    return new UpsState(
        good ? LoadAction.RUN : LoadAction.HOLD,
        reading.source(),
        now,
        now,
        reading.charge(),
        runtime(reading));
  }

  /** The state after another poll. {@code peerOutage} is true if another node reports an outage. */
  UpsState next(UpsState old, UpsReading reading, boolean peerOutage, MonoTime now) {
    if (reading.source() == PowerSource.UNKNOWN) {
      return new UpsState(
          whileUnknown(old, peerOutage, now),
          old.source(),
          old.since(),
          old.lastRead(),
          Optional.empty(),
          Optional.empty());
    }
    MonoTime since = reading.source() == old.source() ? old.since() : now;
    int runtimeStep = Math.max(MIN_RUNTIME_STEP_SECONDS, old.runtimeSeconds().orElse(0) / 5);
    return new UpsState(
        whileKnown(old.action(), reading, peerOutage, now.since(since)),
        reading.source(),
        since,
        now,
        reading.charge().equals(Optional.of(100))
            ? reading.charge()
            : damped(old.charge(), reading.charge(), CHARGE_STEP_PERCENT),
        damped(old.runtimeSeconds(), runtime(reading), runtimeStep));
  }

  private LoadAction whileKnown(
      LoadAction old, UpsReading reading, boolean peerOutage, Duration lasted) {
    if (reading.source() == PowerSource.MAINS) {
      return isStable(lasted) && isCharged(reading) ? LoadAction.RUN : old;
    }
    if (old == LoadAction.RUN) {
      return isStable(lasted) || peerOutage ? LoadAction.HOLD : old;
    }
    return lasted.compareTo(stopAfter) >= 0 ? LoadAction.STOP : old;
  }

  /** A missing reading neither stops a resource nor ends an outage. */
  private LoadAction whileUnknown(UpsState old, boolean peerOutage, MonoTime now) {
    if (old.action() == LoadAction.STOP) {
      return LoadAction.STOP;
    }
    if (peerOutage) {
      return LoadAction.HOLD;
    }
    if (old.source() == PowerSource.BATTERY) {
      return isStable(now.since(old.since())) ? LoadAction.HOLD : old.action();
    }
    return isStable(now.since(old.lastRead())) ? LoadAction.RUN : old.action();
  }

  private boolean isStable(Duration lasted) {
    return lasted.compareTo(stopAfter.dividedBy(2)) >= 0;
  }

  private boolean isCharged(UpsReading reading) {
    return reading.charge().orElse(100) >= restartCharge;
  }

  /** On mains power, the estimate only follows the load. */
  private static Optional<Integer> runtime(UpsReading reading) {
    return reading.runtimeSeconds().filter(_ -> reading.source() == PowerSource.BATTERY);
  }

  /** Each changed attribute costs a log entry and a plan. Rounding would flap at a boundary. */
  private static Optional<Integer> damped(
      Optional<Integer> published, Optional<Integer> measured, int step) {
    return measured.map(
        value -> published.filter(old -> Math.abs(old - value) < step).orElse(value));
  }
}
