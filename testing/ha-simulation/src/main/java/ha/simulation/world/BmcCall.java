package ha.simulation.world;

import ha.fencing.FenceAttempt;
import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.device.Cause;
import ha.model.Turns;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One call of a simulated BMC, modeled after {@code IpmiOperation}. To fence, it reads the power,
 * sends the power-off if that is still wanted, and then reads until it gets off three times in a
 * row.
 */
final class BmcCall extends PowerCall {
  private static final Duration BETWEEN_READS = Duration.ofMillis(250);
  private static final Duration ORDER_AGAIN = Turns.LATENESS;
  private static final Duration BETWEEN_CONFIRMATIONS = Duration.ofMillis(20);
  private static final int CONFIRMATIONS = 3;
  private static final Duration ON_AGAIN = Duration.ofSeconds(5);

  private long orderedNanos;
  private int orders;
  private int offReadings;
  private boolean seenOn;
  private boolean accepted;

  BmcCall(SimulatedDaemon daemon, FenceEffect.Call call, Consumer<FenceEvent> fencer) {
    super(daemon, call, fencer);
  }

  @Override
  void begin() {
    daemon.later(
        call.within(), () -> end(orders > 0 ? Cause.TIMEOUT : Cause.UNREACHABLE, "no answer"));
    boolean remembers = world.has(Weakness.FENCE_REMEMBERS_OFF) && target.wasReadOff();
    if (remembers && call.step() != FenceAttempt.Step.ON) {
      end(Cause.ALREADY_OFF, "remembered");
    } else if (world.has(Weakness.FENCE_IS_NOT_WAITED_FOR)
        && call.step() == FenceAttempt.Step.OFF) {
      end(Cause.OFF_CONFIRMED, "ordered");
    } else {
      read();
    }
  }

  private void read() {
    if (!isOver()) {
      ask(MachinePower.Command.STATUS, this::taken);
    }
  }

  private void taken(Optional<MachinePower.Reply> reply) {
    if (isOver()) {
      return;
    }
    boolean on = reply.equals(Optional.of(MachinePower.Reply.IS_ON));
    boolean off = reply.filter(MachinePower.Reply::saysOff).isPresent();
    if (reply.equals(Optional.of(MachinePower.Reply.IS_OFF))) {
      target.readOff();
      world.observer().readOff(target);
    }
    switch (call.step()) {
      case WATCH, VERIFY -> read(on, off);
      case OFF -> switchOff(on, off);
      case ON -> switchOn(on, off);
    }
  }

  private void read(boolean on, boolean off) {
    if (off) {
      end(Cause.ALREADY_OFF, "off already");
    } else {
      end(on ? Cause.ON_CONFIRMED : Cause.UNREACHABLE, on ? "on" : "no answer");
    }
  }

  private void switchOff(boolean on, boolean off) {
    seenOn |= on;
    // Accept OFF only if the power was on before, or if the BMC acknowledged the command.
    // Otherwise the command may not have arrived.
    boolean counts = off && orders > 0 && (seenOn || accepted);
    offReadings = counts ? offReadings + 1 : 0;
    if (offReadings == CONFIRMATIONS || (off && world.has(Weakness.FENCE_TRUSTS_ONE_READING))) {
      end(seenOn ? Cause.OFF_CONFIRMED : Cause.ALREADY_OFF, "off, read back");
    } else if (counts) {
      daemon.later(BETWEEN_CONFIRMATIONS, this::read);
    } else if (!on && !off && world.has(Weakness.FENCE_TRUSTS_SILENCE)) {
      end(Cause.ALREADY_OFF, "does not answer");
    } else if (!on && !off && orders == 0) {
      end(Cause.UNREACHABLE, "no answer");
    } else if (orders == 0 || off || (orders == 1 && isPast(ORDER_AGAIN))) {
      askPermission();
    } else {
      daemon.later(BETWEEN_READS, this::read);
    }
  }

  @Override
  void mayOrder(boolean wanted) {
    if (wanted) {
      order(MachinePower.Command.OFF);
    } else if (orders == 0) {
      end(Cause.CANCELLED, "withdrawn");
    } else {
      daemon.later(BETWEEN_READS, this::read);
    }
  }

  private void switchOn(boolean on, boolean off) {
    if (on) {
      end(Cause.ON_CONFIRMED, "on");
    } else if (off && (orders == 0 || isPast(ON_AGAIN))) {
      order(MachinePower.Command.ON);
    } else {
      daemon.later(BETWEEN_READS, this::read);
    }
  }

  private void order(MachinePower.Command command) {
    orders++;
    orderedNanos = world.timeline().nowNanos();
    ask(
        command,
        reply -> {
          accepted = reply.isPresent();
          boolean trusts =
              command == MachinePower.Command.OFF && world.has(Weakness.FENCE_TRUSTS_COMMAND);
          if (reply.isPresent() && trusts) {
            end(Cause.OFF_CONFIRMED, "accepted");
          } else {
            read();
          }
        });
  }

  private boolean isPast(Duration sinceOrder) {
    return world.timeline().nowNanos() - orderedNanos >= sinceOrder.toNanos();
  }

  private void ask(MachinePower.Command command, Consumer<Optional<MachinePower.Reply>> then) {
    target.bmc().ask(daemon.machine(), command, reply -> daemon.post(() -> then.accept(reply)));
  }
}
