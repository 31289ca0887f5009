package ha.simulation.fault;

import ha.membership.ledger.MemoryDisk;
import ha.model.definition.MigrationVolumes;
import ha.simulation.drbd.ModelReplica;
import ha.simulation.world.Instance;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.Network;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Trouble;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Injects the faults of a schedule, and repairs them at the end. */
public final class Injector {
  /** Starts the name of the counter of each kind of fault. */
  public static final String COUNTER_PREFIX = "fault ";

  private final World world;
  private final Operators operators;
  private final Map<Integer, MemoryDisk> backups = new TreeMap<>();
  private int repairs;
  private boolean restoring;

  public Injector(World world, Operators operators) {
    this.world = world;
    this.operators = operators;
  }

  /** Puts the whole schedule on the timeline, starting now. */
  public void schedule(List<Fault> faults) {
    faults.forEach(fault -> after(fault.at(), () -> inject(fault)));
    if (faults.stream().anyMatch(f -> f.kind() == Fault.Kind.DISK_RESTORED)) {
      backUp();
    }
  }

  /** Keeps an early copy of each disk, or a later one with a last-man record. */
  private void backUp() {
    for (Machine machine : world.machines()) {
      machine
          .daemon()
          .filter(daemon ->
              !backups.containsKey(machine.index())
                  || daemon.core().agreement().view().lastMan().isPresent())
          .ifPresent(_ -> backups.put(machine.index(), machine.backup()));
    }
    after(Duration.ofSeconds(3), this::backUp);
  }

  private void inject(Fault fault) {
    note(fault);
    world.counters().count(COUNTER_PREFIX + fault.kind().text());
    if (fault.kind().isOrder()) {
      operators.order(fault);
      return;
    }
    Machine a = world.machine(fault.a());
    Machine b = other(fault);
    switch (fault.kind()) {
      case POWER_LOSS -> powerLoss(a, fault.span());
      case STAYS_DEAD -> staysDead(a);
      case KILL_DURING_START -> killDuringStart(fault.span());
      case MIGRATION_TARGET_CUT -> cutMigrationTarget(fault);
      case REJECT -> reject(fault, a);
      case ALL_POWER_LOSS -> allPowerLoss(fault);
      case BOOT_APART -> bootApart(fault);
      case DAEMON_KILL -> a.killDaemon(fault.span());
      case DAEMON_PAUSE -> a.daemon().ifPresent(d -> d.pause(fault.span()));
      case PAUSE_MIDWAY -> a.pauseMidway(fault.span());
      case SLOW_STEP -> a.daemon().ifPresent(d -> d.holdUp(fault.span()));
      case MACHINE_FREEZE -> a.freeze(fault.span());
      case CUT, CUT_ONE_WAY, ISOLATE, ISOLATE_ONE_WAY, FLAP -> cut(fault, a, b);
      case ALL_LINKS -> allLinks(fault);
      case LOSS, SLOW_NETWORK, DUPLICATES -> network(fault);
      case BMC_DEAD -> a.bmc().fail(MachinePower.Fault.DEAD, endNanos(fault));
      case BMC_SLOW -> a.bmc().fail(MachinePower.Fault.SLOW, endNanos(fault));
      case BMC_LYING -> a.bmc().fail(MachinePower.Fault.LYING, endNanos(fault));
      case BMC_MUTE -> a.bmc().fail(MachinePower.Fault.MUTE, endNanos(fault));
      case BMC_LATE -> a.bmc().fail(MachinePower.Fault.LATE, endNanos(fault));
      case BMC_FORGETFUL -> a.bmc().fail(MachinePower.Fault.FORGETFUL, endNanos(fault));
      case DIES_HAVING_FENCED -> world.machines().forEach(Machine::dieHavingFenced);
      case BMC_CUT -> {
        a.bmc().cut(b, true);
        after(fault.span(), () -> a.bmc().cut(b, false));
      }
      case BMC_FALSE_OFF -> a.bmc().fail(MachinePower.Fault.FALSE_OFF, endNanos(fault));
      case FENCE_DISK_CUT -> {
        world.sharedDisk().cut(a, true);
        after(fault.span(), () -> world.sharedDisk().cut(a, false));
      }
      case REPLICA_DISK_FAILS -> {
        ModelReplica replica = replicaServer(fault).replica();
        replica.failDisk();
        after(fault.span(), replica::returnDisk);
      }
      case REPLICATION_CUT -> new ReplicationCut(world, fault).inject();
      case REPLICA_HOST_DIES -> replicaHostDies(fault);
      default -> injectLocal(fault, a);
    }
  }

  private void replicaHostDies(Fault fault) {
    Machine host = replicaServer(fault).machine();
    host.breakDown();
    if (fault.chosen(2, 0) == 1) {
      host.bmc().fail(MachinePower.Fault.DEAD, endNanos(fault)); // It lost its mains power.
    }
    after(
        fault.span(),
        () -> {
          host.repair();
          host.powerOn();
        });
  }

  private ReplicaServer replicaServer(Fault fault) {
    return world.volumes().getFirst().servers().get(fault.a() % 2);
  }

  /** Faults of the agents, the disk and the clock of one machine. */
  private void injectLocal(Fault fault, Machine a) {
    switch (fault.kind()) {
      case START_FAILS -> agents(fault, a, Trouble.Kind.START_FAILS);
      case START_HALF_DONE -> agents(fault, a, Trouble.Kind.START_HALF_DONE);
      case START_HANGS -> agents(fault, a, Trouble.Kind.START_HANGS);
      case STOP_FAILS -> agents(fault, a, Trouble.Kind.STOP_FAILS);
      case STOP_HANGS -> agents(fault, a, Trouble.Kind.STOP_HANGS);
      case DEVICE_HELD -> agents(fault, a, Trouble.Kind.DEVICE_HELD);
      case LOOK_UNKNOWN -> agents(fault, a, Trouble.Kind.LOOK_UNKNOWN);
      case LOOK_HANGS -> agents(fault, a, Trouble.Kind.LOOK_HANGS);
      case MIGRATION_FAILS -> agents(fault, a, Trouble.Kind.MIGRATION_FAILS);
      case SLOW_AGENTS -> agents(fault, a, Trouble.Kind.SLOW);
      case RESOURCE_DIES -> dies(fault);
      case RESOURCE_BY_HAND -> a.startByHand(anyResource(fault));
      case DISK_FULL -> {
        a.setDiskFull(true);
        after(fault.span(), () -> a.setDiskFull(false));
      }
      case DISK_SLOW -> {
        a.setDiskDelay(Duration.ofMillis(100L + fault.chosen(5000, 0)));
        after(fault.span(), () -> a.setDiskDelay(Duration.ZERO));
      }
      case DISK_RESTORED -> restore(a, fault.span());
      case CLOCK_JUMP -> a.jump(Duration.ofSeconds(fault.chosen(4000, 0) - 2000L));
      default -> injectForVms(fault, a);
    }
  }

  private void injectForVms(Fault fault, Machine a) {
    switch (fault.kind()) {
      case SLOW_HOST -> {
        for (Machine host : List.of(a, world.machine(fault.b()))) {
          Stream.of(Trouble.Kind.SLOW, Trouble.Kind.SLOW_TOOLS, Trouble.Kind.LOOK_HANGS)
              .forEach(kind -> host.trouble().set(kind, "", endNanos(fault)));
        }
      }
      case UNMIGRATABLE ->
          world.machines().forEach(host -> agents(fault, host, Trouble.Kind.UNMIGRATABLE));
      case FAN_FAILS -> a.trouble().set(Trouble.Kind.FAN_FAILS, "", endNanos(fault));
      case UPLINK_LOST -> a.trouble().set(Trouble.Kind.UPLINK_LOST, "", endNanos(fault));
      case MIGRATION_TARGET_DIES ->
          duringMigration(fault, target -> powerLoss(target, fault.span()));
      case ELECTION -> pauseLeader(fault);
      case ELECTION_IN_MIGRATION -> duringMigration(fault, _ -> pauseLeader(fault));
      default -> throw new IllegalStateException("no fault: " + fault);
    }
  }

  /** Calls {@code action} with the target, shortly after the next migration's first step. */
  private void duringMigration(Fault fault, Consumer<Machine> action) {
    world.setTrap((host, operation) -> {
      boolean prepares = operation.environment().containsKey(MigrationVolumes.BESIDE_SOURCE);
      if (prepares) {
        after(
            Duration.ofMillis(fault.chosen(fault.a() % 2 == 0 ? 800 : 6000, 0)),
            () -> action.accept(host));
      }
      return prepares;
    });
  }

  /** The pause ends the term, but usually not late enough for a fence. */
  private void pauseLeader(Fault fault) {
    Duration span = world.settings().detection().plusMillis(fault.chosen(1500, 2) - 1000L);
    for (Machine host : world.machines()) {
      host.daemon().filter(d -> d.core().controller().isLeading()).ifPresent(d -> d.pause(span));
    }
  }

  private void note(Fault fault) {
    String machines = world.machine(fault.a()) + " " + world.machine(fault.b());
    String span = " for " + fault.span().toMillis() + " ms";
    world.trace().note("fault", fault.kind() + " " + machines + span);
  }

  private Machine other(Fault fault) {
    int size = world.machines().size();
    int shift = 1 + Math.floorMod(fault.b(), size - 1);
    return world.machine(fault.a() + shift);
  }

  private long endNanos(Fault fault) {
    return world.timeline().now().plus(fault.span()).toNanos();
  }

  /** The next repair cancels the action. */
  private void after(Duration span, Runnable what) {
    int before = repairs;
    world
        .timeline()
        .after(
            span,
            () -> {
              if (before == repairs) {
                what.run();
              }
            });
  }

  // ---- power ---------------------------------------------------------------------------------

  private void powerLoss(Machine machine, Duration span) {
    machine.powerOff("lost");
    after(span, machine::powerOn);
  }

  /** At most one machine is broken at a time. */
  private void staysDead(Machine machine) {
    if (world.machines().stream().noneMatch(Machine::isBroken)) {
      machine.breakDown();
    }
  }

  /** The next start of a resource outlives the daemon that began it. */
  private void killDuringStart(Duration restart) {
    world.setTrap((machine, action) -> {
      boolean starts = action.operation().equals("start");
      if (starts) {
        // Only this start is slow, so that the next daemon finds its agent still running.
        machine.trouble().set(Trouble.Kind.START_HANGS, "", world.timeline().nowNanos() + 1);
        after(Duration.ofMillis(10), () -> machine.killDaemon(restart));
      }
      return starts;
    });
  }

  /** All hosts lose power, and boot one after another. */
  private void allPowerLoss(Fault fault) {
    int place = 0;
    for (Machine machine : world.machines()) {
      machine.powerOff("the room is dark");
      long extra = fault.chosen(20_000, place % 4) * (long) place;
      after(fault.span().plusMillis(extra), machine::powerOn);
      place++;
    }
  }

  /** All hosts lose power, and boot while they cannot reach each other. */
  private void bootApart(Fault fault) {
    for (Machine one : world.machines()) {
      one.powerOff("the room is dark");
      after(Duration.ofMillis(500L + fault.chosen(4000, 0)), one::powerOn);
      for (Machine two : world.machines()) {
        if (one != two) {
          world.network().cut(one, two);
          after(fault.span(), () -> world.network().mend(one, two));
        }
      }
    }
  }

  private void restore(Machine machine, Duration span) {
    MemoryDisk old = backups.get(machine.index());
    if (old != null) {
      machine.powerOff("taken out for repair");
      machine.restore(old);
      backups.remove(machine.index());
      restoring = true;
      after(span, this::finishRestore);
    }
  }

  /**
   * The old disk lacks the pending power-ons (docs/concepts/limits.md), so the administrator does
   * them.
   */
  private void finishRestore() {
    if (restoring) {
      restoring = false;
      world.machines().forEach(Machine::powerOn);
    }
  }

  // ---- network -------------------------------------------------------------------------------

  private void cut(Fault fault, Machine a, Machine b) {
    switch (fault.kind()) {
      case CUT -> cutFor(a, b, fault.span(), true);
      case CUT_ONE_WAY -> cutFor(a, b, fault.span(), false);
      case ISOLATE -> world.machines().forEach(m -> cutFor(a, m, fault.span(), true));
      case ISOLATE_ONE_WAY -> {
        for (Machine machine : world.machines()) {
          boolean out = fault.chosen(2, 0) == 0;
          cutFor(out ? a : machine, out ? machine : a, fault.span(), false);
        }
      }
      default -> {
        // Flaps several times, each time for less or slightly more than the detection timeout.
        Duration period = Duration.ofMillis(300L + fault.chosen(2500, 0));
        for (int i = 0; i < 5; i++) {
          after(period.multipliedBy(i), () -> cutFor(a, b, period.dividedBy(2), true));
        }
      }
    }
  }

  /** The machine rejects incoming packets. Its outgoing packets are rejected or dropped. */
  private void reject(Fault fault, Machine machine) {
    Network network = world.network();
    for (Machine other : world.machines()) {
      if (other != machine) {
        network.reject(other, machine);
        after(fault.span(), () -> network.accept(other, machine));
        if (fault.chosen(2, 0) == 0) {
          network.reject(machine, other);
          after(fault.span(), () -> network.accept(machine, other));
        } else {
          cutFor(machine, other, fault.span(), false);
        }
      }
    }
  }

  /** The target of the next live migration loses its cluster links. */
  private void cutMigrationTarget(Fault fault) {
    world.setTrap((source, action) -> {
      boolean migrates = action.operation().equals("migrate_to");
      if (migrates) {
        Machine target = world.machine(action.migrationTarget().orElseThrow());
        world.machines().forEach(other -> cutFor(target, other, fault.span(), true));
      }
      return migrates;
    });
  }

  /** Cuts all links, and restores them at slightly different times. */
  private void allLinks(Fault fault) {
    int place = 0;
    for (Machine one : world.machines()) {
      for (Machine two : world.machines()) {
        if (one.index() < two.index()) {
          long later = fault.chosen(100, place % 4);
          cutFor(one, two, fault.span().plusMillis(later), true);
          place++;
        }
      }
    }
  }

  private void cutFor(Machine a, Machine b, Duration span, boolean both) {
    if (a == b) {
      return;
    }
    Network network = world.network();
    network.cut(a, b);
    after(span, () -> network.mend(a, b));
    if (both) {
      network.cut(b, a);
      after(span, () -> network.mend(b, a));
    }
  }

  private void network(Fault fault) {
    Network network = world.network();
    switch (fault.kind()) {
      case LOSS -> {
        network.setLoss(0.05 + fault.chosen(50, 0) / 100.0);
        after(fault.span(), () -> network.setLoss(0));
      }
      case SLOW_NETWORK -> {
        network.setSlowness(Duration.ofMillis(20L + fault.chosen(700, 0)));
        after(fault.span(), () -> network.setSlowness(Duration.ZERO));
      }
      default -> {
        network.setDuplication(0.3);
        after(fault.span(), () -> network.setDuplication(0));
      }
    }
  }

  // ---- agents --------------------------------------------------------------------------------

  private String anyResource(Fault fault) {
    if (!world.volumes().isEmpty()) {
      return world.volumes().get(fault.chosen(world.volumes().size(), 1)).user();
    }
    var duties = world.blueprint().duties();
    return duties.get(fault.chosen(duties.size(), 1)).id();
  }

  private void agents(Fault fault, Machine machine, Trouble.Kind kind) {
    boolean all = fault.chosen(3, 0) == 0;
    machine.trouble().set(kind, all ? "" : anyResource(fault), endNanos(fault));
  }

  private void dies(Fault fault) {
    String resource = anyResource(fault);
    for (Machine machine : world.machines()) {
      Instance instance = machine.truth().get(resource);
      if (instance != null && instance.isUp()) {
        machine.kill(resource);
        return;
      }
    }
  }

  // ---- the end -------------------------------------------------------------------------------

  /**
   * Repairs everything except a broken machine. The cluster itself must power on the machines that
   * it has fenced.
   */
  public void heal() {
    repairs++;
    world.clearTraps();
    world.sharedDisk().heal();
    world.volumes().forEach(SimulatedVolume::heal);
    world.trace().note("fault", "everything is mended");
    world.network().heal();
    for (Machine machine : world.machines()) {
      machine.unfreeze();
      machine.bmc().heal();
      machine.trouble().clear();
      machine.setDiskFull(false);
      machine.setDiskDelay(Duration.ZERO);
      machine.endByHand();
      machine.want();
      if (!machine.isFenced()) {
        machine.powerOn();
      }
    }
    finishRestore();
  }
}
