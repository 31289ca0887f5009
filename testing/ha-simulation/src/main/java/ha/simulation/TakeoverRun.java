package ha.simulation;

import ha.model.definition.TakeoverWindow;
import ha.simulation.cluster.Blueprint;
import ha.simulation.fault.Operators;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Outages of two nodes in which fencing fails for about as long as the takeover window lasts. */
record TakeoverRun(World world, Pacer pacer, Operators operators, Dice dice) {
  private static final Duration FOREVER = Duration.ofDays(1);

  /** With the window that {@code hactl init} writes, this gives the promised 60 s. */
  private static final Duration RESUME = Duration.ofSeconds(15);

  private enum Disturbance {
    BMC_RETURNS,
    HEARTBEATS_RETURN_BRIEFLY,
    REPLICATION_RETURNS_BRIEFLY,
    DAEMON_PAUSES,
    DAEMON_RESTARTS,
    REBOOT,
    CONFIRMED_OFF
  }

  /**
   * The same cluster with the default window, which is explicit so that it applies in each format.
   */
  static Blueprint withWindow(Blueprint cluster) {
    String yaml = cluster.yaml().replace("takeover-window: 0s", "takeover-window: 45s");
    return Blueprint.of(yaml, cluster.rules(), cluster.hardware());
  }

  boolean applies() {
    return TakeoverWindow.of(world.blueprint().definitions()).isPresent();
  }

  private Duration window() {
    return TakeoverWindow.of(world.blueprint().definitions()).orElseThrow();
  }

  /** The server that runs, or does not run, the user of the first volume. */
  ReplicaServer server(boolean active) {
    return world.volumes().getFirst().servers().stream()
        .filter(server -> server.isOpen() == active)
        .findFirst()
        .orElseThrow();
  }

  /** The caller repairs everything afterward. */
  void run() {
    world.counters().count("outages without fencing");
    ReplicaServer active = server(true);
    if (dice.chance(0.3)) {
      loseMains(server(false).machine());
      requireWrites(active);
    } else {
      split();
      pacer.advance(dice.millis(window().toMillis() / 2, window().plus(RESUME).toMillis()));
    }
    for (int left = dice.below(5); left > 0 && !pacer.isStopped(); left--) {
      disturb(dice.pick(world.machines()));
      pacer.advance(dice.millis(0, dice.chance(0.5) ? 2000 : 20_000));
    }
    if (dice.chance(0.6)) {
      // The peer now has every opportunity to promote a stale replica.
      active.machine().breakDown();
      active.machine().bmc().heal();
      pacer.advance(Duration.ofSeconds(70));
    }
  }

  void loseMains(Machine machine) {
    machine.breakDown();
    failBmc(machine);
  }

  /** Both servers run, but reach neither each other nor a BMC. */
  void split() {
    world.machines().forEach(this::failBmc);
    world.volumes().forEach(volume -> volume.cut(FOREVER));
    cutHeartbeats();
  }

  /** Missed heartbeats justify a fence, but only while the window is open. */
  void cutHeartbeats() {
    // The oracle adds the duration of a fence to this time.
    world.machines().forEach(host -> world.guests().unreachable(host, window().minus(RESUME)));
    world.network().cut(world.machine(0), world.machine(1));
    world.network().cut(world.machine(1), world.machine(0));
  }

  void requireWrites(ReplicaServer active) {
    pacer.require(
        window().plus(RESUME),
        "the peer and its BMC were lost",
        () ->
            active.isOpen() && active.replica().read().isPresent()
                ? Optional.empty()
                : Optional.of("nothing is written on " + active));
  }

  private void failBmc(Machine machine) {
    machine.bmc().fail(MachinePower.Fault.DEAD, world.timeline().now().plus(FOREVER).toNanos());
  }

  private void disturb(Machine machine) {
    switch (dice.pick(List.of(Disturbance.values()))) {
      case BMC_RETURNS -> machine.bmc().heal();
      case HEARTBEATS_RETURN_BRIEFLY -> {
        world.network().heal();
        pacer.advance(dice.millis(0, world.settings().heartbeat().toMillis() * dice.below(60) + 1));
        cutHeartbeats();
      }
      case REPLICATION_RETURNS_BRIEFLY -> {
        world.volumes().forEach(SimulatedVolume::heal);
        pacer.advance(dice.millis(0, 8000));
        world.volumes().forEach(volume -> volume.cut(FOREVER));
      }
      case DAEMON_PAUSES -> machine.daemon().ifPresent(d -> d.pause(dice.millis(500, 60_000)));
      case DAEMON_RESTARTS -> machine.killDaemon(dice.millis(200, 5000));
      case REBOOT -> {
        machine.powerOff("lost");
        machine.powerOn();
      }
      case CONFIRMED_OFF -> {
        machine.breakDown();
        operators.confirm(world.machine(machine.index() + 1), machine);
      }
    }
  }
}
