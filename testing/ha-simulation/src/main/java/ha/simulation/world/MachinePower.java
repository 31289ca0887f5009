package ha.simulation.world;

import ha.model.DeviceId;
import ha.model.Durations;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The BMC of a host. It has its own network. */
public final class MachinePower {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final World world;
  private final Machine machine;
  private final Dice dice;
  private final Map<Fault, Long> faults = new EnumMap<>(Fault.class);
  private final Set<Integer> cutFrom = new TreeSet<>();
  private final Set<Integer> justMisled = new TreeSet<>();
  private final Set<DeviceId> silent = new TreeSet<>();
  private final Duration latency;
  private int healed;
  private int forgotten;
  private int ons;
  private int pendingOffs;
  private long busyUntilNanos;

  /** How it can fail. */
  public enum Fault {
    /** Ignores commands and does not respond. */
    DEAD,
    /** Takes seconds for each answer. */
    SLOW,
    /** Accepts commands but does not execute them. */
    LYING,
    /** Executes commands, but its responses are lost. */
    MUTE,
    /** Accepts a power-off but executes it seconds later, unless a power-on arrives first. */
    LATE,
    /** Accepts all commands, but executes only every second one. */
    FORGETFUL,
    /** Reports a running machine as off, but never twice in a row to the same node. */
    FALSE_OFF
  }

  enum Command {
    OFF,
    ON,
    STATUS
  }

  enum Reply {
    ACCEPTED,
    IS_ON,
    IS_OFF,
    FALSELY_OFF;

    boolean saysOff() {
      return this == IS_OFF || this == FALSELY_OFF;
    }
  }

  MachinePower(World world, Machine machine, Dice dice) {
    this.world = world;
    this.machine = machine;
    this.dice = dice;
    // The command takes up to 100 ms to arrive, which is part of the latency.
    long longest = Math.max(0, world.blueprint().hardware().bmcLatency().toMillis() - 100);
    this.latency = dice.chance(0.7) ? Duration.ofMillis(longest) : dice.millis(0, longest);
  }

  /** Activates the fault until the given time. */
  public void fail(Fault fault, long untilNanos) {
    faults.put(fault, untilNanos);
    machine.note("its BMC is " + fault);
  }

  /** Cuts or restores the path from a host to this BMC. */
  public void cut(Machine from, boolean isCut) {
    if (isCut) {
      cutFrom.add(from.index());
    } else {
      cutFrom.remove(from.index());
    }
  }

  /** Ends all faults, and drops the commands that they have delayed. */
  public void heal() {
    silent.clear();
    faults.clear();
    cutFrom.clear();
    healed++;
  }

  /** Whether the BMC has accepted a power-off that it has not yet carried out. */
  public boolean hasPendingOff() {
    return pendingOffs > 0;
  }

  /** Whether the BMC answers this machine promptly. */
  public boolean answers(Machine from) {
    return !cutFrom.contains(from.index())
        && !has(Fault.DEAD)
        && !has(Fault.MUTE)
        && !has(Fault.SLOW);
  }

  boolean isCutFrom(Machine host) {
    return cutFrom.contains(host.index());
  }

  private boolean has(Fault fault) {
    return faults.getOrDefault(fault, 0L) > world.timeline().nowNanos();
  }

  /** Sends a command. {@code answer} gets the reply, or empty after a timeout. */
  void ask(Machine from, Command command, Consumer<Optional<Reply>> answer) {
    boolean reached = !has(Fault.DEAD) && !cutFrom.contains(from.index());
    Duration work = work();
    Duration back = dice.millis(1, 20);
    boolean answered = reached && !has(Fault.MUTE) && work.compareTo(TIMEOUT) < 0;
    int before = healed;
    long ordered = world.timeline().nowNanos();
    if (reached) {
      world
          .timeline()
          .after(
              work,
              () -> {
                if (before != healed) {
                  // The repair has dropped the commands that were queued in the BMC.
                  if (answered) {
                    answer.accept(Optional.empty());
                  }
                  return;
                }
                accept(command, from, ordered);
                Reply reply = reply(command, from);
                if (answered) {
                  world.timeline().after(back, () -> answer.accept(Optional.of(reply)));
                }
              });
    }
    if (!answered) {
      world.timeline().after(TIMEOUT, () -> answer.accept(Optional.empty()));
    }
  }

  /** A power-on cancels a power-off that the BMC has accepted but not yet carried out. */
  private void accept(Command command, Machine from, long orderedNanos) {
    Duration delay = has(Fault.LATE) ? Durations.max(latency, dice.millis(500, 8000)) : latency;
    if (command != Command.OFF || delay.isZero() || !machine.isPowered()) {
      carryOut(command, from, orderedNanos);
      return;
    }
    int onsBefore = ons;
    pendingOffs++;
    world
        .timeline()
        .after(
            delay,
            () -> {
              pendingOffs--;
              if (onsBefore == ons) {
                carryOut(command, from, orderedNanos);
              }
            });
  }

  /** The processing time of a command. A slow BMC queues its commands. */
  private Duration work() {
    long now = world.timeline().nowNanos();
    Duration work = has(Fault.SLOW) ? dice.millis(500, 5000) : dice.millis(10, 90);
    if (!has(Fault.SLOW)) {
      return work;
    }
    busyUntilNanos = Math.max(now, busyUntilNanos) + work.toNanos();
    return Duration.ofNanos(busyUntilNanos - now);
  }

  private void carryOut(Command command, Machine from, long orderedNanos) {
    if (has(Fault.LYING) || has(Fault.DEAD)) {
      return;
    }
    if (command != Command.STATUS && has(Fault.FORGETFUL) && forgotten++ % 2 == 0) {
      return;
    }
    switch (command) {
      case OFF -> {
        if (machine.isPowered()) {
          world.counters().count("fenced");
          world.observer().fenced(machine, from, orderedNanos);
          machine.fence();
        }
      }
      case ON -> {
        ons++;
        if (!machine.isPowered() && !machine.isBroken()) {
          world.observer().poweredOn(machine, from, orderedNanos);
          machine.boot();
        }
      }
      case STATUS -> {}
    }
  }

  private Reply reply(Command command, Machine from) {
    return switch (command) {
      case OFF, ON -> Reply.ACCEPTED;
      case STATUS -> machine.isPowered() ? readRunning(from) : Reply.IS_OFF;
    };
  }

  private Reply readRunning(Machine from) {
    if (justMisled.remove(from.index()) || !has(Fault.FALSE_OFF) || dice.chance(0.3)) {
      return Reply.IS_ON;
    }
    justMisled.add(from.index());
    world.counters().count("false readings");
    machine.note("its BMC falsely reports off to " + from);
    return Reply.FALSELY_OFF;
  }

  /** Fails or repairs one of several devices that switch this host. */
  public void silence(DeviceId device, boolean isSilent) {
    if (isSilent) {
      silent.add(device);
    } else {
      silent.remove(device);
    }
  }

  boolean isSilent(DeviceId device) {
    return silent.contains(device);
  }
}
