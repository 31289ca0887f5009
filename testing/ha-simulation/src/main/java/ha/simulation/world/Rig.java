package ha.simulation.world;

import ha.model.definition.AgentTrait;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.simulation.cluster.Blueprint;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The running agents of one host. They survive their daemon, but not a power loss. */
final class Rig {
  private final World world;
  private final Machine machine;
  private final Dice dice;
  private final Trouble trouble = new Trouble();
  private final Set<Run> running = new LinkedHashSet<>();

  private final class Run {
    final PlannedAction.Operation action;
    final long power = machine.powerNumber();
    final long targetPower;
    final StalledTransfer transfer;

    Run(PlannedAction.Operation action) {
      this.action = action;
      this.transfer = new StalledTransfer(world, machine, action, dice);
      this.targetPower =
          action.migrationTarget().map(t -> world.machine(t).powerNumber()).orElse(0L);
    }

    boolean isOver() {
      return !running.contains(this) || power != machine.powerNumber();
    }
  }

  Rig(World world, Machine machine, Dice dice) {
    this.world = world;
    this.machine = machine;
    this.dice = dice;
  }

  Trouble trouble() {
    return trouble;
  }

  /** Runs one agent, and passes its result to {@code whenDone}. */
  void run(PlannedAction.Operation action, Consumer<Outcome> whenDone) {
    Run run = new Run(action);
    running.add(run);
    begin(action);
    world.operationBegan(machine, action);
    Duration held = held(action);
    Duration span = duration(action).plus(held);
    boolean hangs = hangs(action) || held.compareTo(action.timeout()) > 0;
    world.timeline().after(hangs ? action.timeout() : span, () -> end(run, hangs, whenDone));
  }

  /** How much longer the agent waits, for example until a stopped resource can no longer write. */
  private Duration held(PlannedAction.Operation action) {
    String base = Blueprint.service(action);
    if (action.operation().equals("monitor") && isVm(action)) {
      // The real executor repeats a call with an unknown result until its timeout.
      return trouble.left(Trouble.Kind.LOOK_UNKNOWN, base, world.timeline().nowNanos());
    }
    if (action.operation().equals("start")) {
      return trouble.left(Trouble.Kind.START_WAITS, base, world.timeline().nowNanos());
    }
    return action.operation().equals("stop") && machine.instance(base).isActive()
        ? trouble.left(Trouble.Kind.DEVICE_HELD, base, world.timeline().nowNanos())
        : Duration.ZERO;
  }

  private void end(Run run, boolean hangs, Consumer<Outcome> whenDone) {
    if (run.isOver()) {
      running.remove(run);
      return;
    }
    long now = world.timeline().nowNanos();
    if (machine.frozenUntilNanos() > now) {
      Duration more = Duration.ofNanos(machine.frozenUntilNanos() - now).plus(dice.millis(1, 50));
      world.timeline().after(more, () -> end(run, hangs, whenDone));
      return;
    }
    boolean stalled = run.action.operation().equals("migrate_to") && run.transfer.isStalled();
    if (stalled && !run.transfer.hasFailed()) {
      world.timeline().after(StalledTransfer.POLL, () -> end(run, hangs, whenDone));
      return;
    }
    running.remove(run);
    run.transfer.end(run.targetPower);
    Outcome outcome = stalled ? Outcome.FAILED : hangs ? broken(run) : finish(run);
    world.observer().operationEnded(machine, run.action, outcome);
    world.observer().activityChanged(Blueprint.service(run.action));
    whenDone.accept(reported(run.action, outcome));
  }

  /** The result that the daemon receives, which a {@link Weakness} may falsify. */
  private Outcome reported(PlannedAction.Operation action, Outcome outcome) {
    boolean stop = action.operation().equals("stop");
    if (stop && !outcome.isOk() && world.has(Weakness.STOP_FAILURE_IS_OK)) {
      return Outcome.OK;
    }
    boolean look = action.operation().equals("monitor");
    boolean unknown = outcome.equals(Outcome.UNKNOWN) || outcome.equals(Outcome.TIMED_OUT);
    if (look && unknown && world.has(Weakness.UNKNOWN_IS_NOT_RUNNING)) {
      return Outcome.done(OcfExitCode.NOT_RUNNING);
    }
    return outcome;
  }

  /** A new daemon kills the agents that its predecessor left running. Their results are lost. */
  void endStrays() {
    for (Run run : List.copyOf(running)) {
      running.remove(run);
      if (run.power == machine.powerNumber()) {
        machine.note("ends a stray " + run.action.operation() + " of " + run.action.resource());
        broken(run);
        world.observer().activityChanged(Blueprint.service(run.action));
      }
    }
  }

  private Duration duration(PlannedAction.Operation action) {
    int slow = has(Trouble.Kind.SLOW, action) ? 8 : 1;
    return switch (action.operation()) {
      case "monitor" -> dice.millis(5, 60L * slow);
      case "start", "stop" -> dice.millis(20, (dice.chance(0.1) ? 3000L : 400L) * slow);
      case "migrate_to" -> dice.millis(300, isVm(action) ? 7000L * slow : 7000);
      default -> dice.millis(10, 200L * slow);
    };
  }

  private boolean has(Trouble.Kind kind, PlannedAction.Operation action) {
    return trouble.has(kind, Blueprint.service(action), world.timeline().nowNanos());
  }

  private boolean hangs(PlannedAction.Operation action) {
    return switch (action.operation()) {
      case "start", "promote" -> has(Trouble.Kind.START_HANGS, action);
      case "stop", "demote" -> has(Trouble.Kind.STOP_HANGS, action);
      case "monitor" -> has(Trouble.Kind.LOOK_HANGS, action);
      default -> false;
    };
  }

  private void begin(PlannedAction.Operation action) {
    Instance instance = machine.instance(action.resource());
    switch (action.operation()) {
      case "start" -> instance.begin();
      case "promote" -> instance.beginPromotion();
      default -> {}
    }
    world.observer().activityChanged(Blueprint.service(action));
  }

  /** Handles an agent that a timeout or a new daemon has killed. Its work may be partly done. */
  private Outcome broken(Run run) {
    PlannedAction.Operation action = run.action;
    Instance instance = machine.instance(action.resource());
    boolean done = dice.chance(0.5);
    switch (action.operation()) {
      case "start" -> interruptStart(action, instance, done);
      case "promote" -> instance.endPromotion(done);
      case "stop" -> {
        if (dice.chance(0.2)) {
          instance.down();
        }
      }
      case "demote" -> {
        if (done) {
          instance.demote();
        }
      }
      case "migrate_to" -> {
        if (dice.chance(0.3)) {
          handOver(run);
        }
      }
      default -> {}
    }
    return Outcome.TIMED_OUT;
  }

  /** A service that has already detached from its agent keeps starting. */
  private void interruptStart(PlannedAction.Operation action, Instance instance, boolean done) {
    if (lacksVolume(action, machine)) {
      instance.endBegun(false);
      return;
    }
    if (done || dice.chance(0.3)) {
      instance.endBegun(done);
      return;
    }
    long number = world.nextNumber();
    instance.detach(number);
    world.counters().count("detached starts");
    machine.note(action.resource() + " keeps starting without its agent");
    world.timeline().after(dice.millis(2000, 15_000), () -> instance.completeDetached(number));
  }

  private Outcome finish(Run run) {
    PlannedAction.Operation action = run.action;
    Instance instance = machine.instance(action.resource());
    return switch (action.operation()) {
      case "start" -> start(action, instance);
      case "stop" -> {
        if (has(Trouble.Kind.STOP_ALWAYS_FAILS, action)
            || (has(Trouble.Kind.STOP_FAILS, action) && instance.isActive())) {
          yield Outcome.FAILED;
        }
        instance.down();
        yield Outcome.OK;
      }
      case "monitor" -> look(action, instance);
      case "promote" -> {
        boolean fails = has(Trouble.Kind.START_FAILS, action);
        instance.endPromotion(!fails);
        yield instance.isUp() ? (fails ? Outcome.FAILED : Outcome.OK) : notRunning();
      }
      case "demote" -> {
        instance.demote();
        yield instance.isUp() ? Outcome.OK : notRunning();
      }
      case "migrate_to" -> migrate(run, instance);
      case "migrate_from" -> instance.isUp() ? Outcome.OK : Outcome.FAILED;
      default -> Outcome.OK;
    };
  }

  private static Outcome notRunning() {
    return Outcome.done(OcfExitCode.NOT_RUNNING);
  }

  private Outcome start(PlannedAction.Operation action, Instance instance) {
    if (has(Trouble.Kind.START_HALF_DONE, action)) {
      instance.endBegun(dice.chance(0.6));
      return Outcome.FAILED;
    }
    boolean fails = has(Trouble.Kind.START_FAILS, action) || lacksVolume(action, machine);
    instance.endBegun(!fails);
    if (!fails && has(Trouble.Kind.CRASHES, action)) {
      world.timeline().after(dice.millis(200, 2000), () -> dies(Blueprint.service(action)));
    }
    return fails ? Outcome.FAILED : Outcome.OK;
  }

  private boolean lacksVolume(PlannedAction.Operation action, Machine host) {
    return world.volumes().stream().anyMatch(v -> v.prevents(Blueprint.service(action), host));
  }

  private Outcome look(PlannedAction.Operation action, Instance instance) {
    if (has(Trouble.Kind.LOOK_UNKNOWN, action)) {
      return Outcome.UNKNOWN;
    }
    if (!instance.isVisible()) {
      return instance.isIncompleteCopy() ? Outcome.FAILED : notRunning();
    }
    return instance.isUpPromoted() ? Outcome.done(OcfExitCode.RUNNING_PROMOTED) : Outcome.OK;
  }

  private Outcome migrate(Run run, Instance instance) {
    if (has(Trouble.Kind.UNMIGRATABLE, run.action)) {
      return Outcome.FAILED;
    }
    boolean fails = has(Trouble.Kind.MIGRATION_FAILS, run.action);
    if (!instance.isUp() || (fails && dice.chance(0.7)) || !handOver(run)) {
      return Outcome.FAILED;
    }
    // A VM agent reports a plain failure only after it has found the VM running on the source.
    Outcome failure = isVm(run.action) ? Outcome.UNKNOWN : Outcome.FAILED;
    return fails ? failure : Outcome.OK;
  }

  private static boolean isVm(PlannedAction.Operation action) {
    return action.agent().has(AgentTrait.VIRTUAL_MACHINE);
  }

  /** The switchover of a live migration: the source stops, and the target continues. */
  private boolean handOver(Run run) {
    PlannedAction.Operation action = run.action;
    Machine target = world.machine(action.migrationTarget().orElseThrow());
    Instance here = machine.instance(action.resource());
    boolean possible =
        here.isUp()
            && target.isPowered()
            && !lacksVolume(run.action, target)
            && target.powerNumber() == run.targetPower
            && (world.blueprint().hardware().migrationNetwork()
                || (world.network().isOpen(machine, target)
                    && world.network().isOpen(target, machine)));
    if (possible) {
      here.down();
      target.instance(action.resource()).up();
      machine.note(action.resource() + " goes on at " + target);
    }
    return possible;
  }

  /** Crashes a resource. */
  void dies(String resource) {
    Instance instance = machine.instance(resource);
    if (instance.isUp()) {
      instance.dies();
      machine.note(resource + " dies");
      world.observer().activityChanged(resource);
    }
  }
}
