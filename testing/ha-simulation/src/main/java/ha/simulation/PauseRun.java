package ha.simulation;

import ha.api.Order;
import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Injector;
import ha.simulation.oracle.PauseRule;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.SharedDisk.WriteFault;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Trouble;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plays single failures, one after another, on a setup of {@code hactl init --vms}. The VMs that
 * have no part in a failure must hardly notice it, or the recovery from it.
 */
final class PauseRun {
  private static final int FAILURES = 3;
  private static final Duration SHORTEST_REPAIR = Duration.ofSeconds(10);

  private final long seed;
  private final Dice dice;
  private final TwoServers pair;
  private final World world;

  PauseRun(long seed, Variant variant, boolean traced) {
    this.seed = seed;
    this.dice = new Dice(~seed);
    AddedDevice setup = AddedDevice.SETUPS.get(Math.floorMod(seed, AddedDevice.SETUPS.size()));
    List<VolumeWorkload> vms = RunKind.SETUPS.workloads(dice);
    this.pair = new TwoServers(setup, ", uplink-delay: 5s", vms, seed, variant, traced);
    this.world = pair.world;
  }

  Run run() {
    List<SingleFailure> failures =
        Stream.of(SingleFailure.values()).filter(one -> one.suits(pair.added)).toList();
    try (pair) {
      for (int i = 0; i < FAILURES && !pair.pacer.isStopped(); i++) {
        pair.pacer.advance(dice.millis(0, 20_000));
        play(dice.pick(failures), dice.pick(pair.servers()));
      }
    }
    return Run.of(seed, world, pair.pacer.verdict());
  }

  private void play(SingleFailure failure, Machine server) {
    String story = "%s of %s, with %s".formatted(failure, server, pair.added);
    Optional<SimulatedVolume> migrating = dice.chance(0.3) ? migrate() : Optional.empty();
    world.trace().note("fault", story);

    world.counters().count(Injector.COUNTER_PREFIX + Spelling.of(failure));
    List<SimulatedVolume> uninvolved =
        world.volumes().stream()
            .filter(volume -> !(failure.involvesServer() && server.instance(volume.user()).isUp()))
            .filter(volume -> migrating.filter(volume::equals).isEmpty())
            .toList();
    var rule =
        new PauseRule(
            world, pair.pacer.verdict(), uninvolved, failure.longestPause(pair.added), story);
    if (failure.comesAndGoes()) {
      for (int round = 2 + dice.below(5); round > 0; round--) {
        inject(failure, server, span(12_000));
        pair.repairHardware();
        pair.pacer.advance(span(12_000));
      }
    } else {
      inject(failure, server, SHORTEST_REPAIR.plus(span(80_000)));
    }
    world.trace().note("fault", "the repair");
    if (failure == SingleFailure.DISK_FAILS) {
      pair.tryShutDown(server); // The cluster attaches the disk at the next boot.
    }
    pair.repairHardware();
    pair.recover(story);
    rule.end();
  }

  /** Returns during the migration of a VM, which thereby has a part in any failure. */
  private Optional<SimulatedVolume> migrate() {
    SimulatedVolume volume = dice.pick(world.volumes());
    Machine target = pair.peerOf(pair.writers(volume.user()).getFirst());
    pair.send(
        target,
        new Order.MigrateOrder(
            new ResourceId(volume.user()), Optional.of(target.name()), Optional.empty(), ""));
    pair.pacer.advance(span(5000));
    return Optional.of(volume);
  }

  /** Short times are as likely as long ones. */
  private Duration span(long mostMillis) {
    return dice.millis(0, mostMillis / dice.pick(List.of(1, 1, 3, 10)));
  }

  /** Returns when the failure has lasted for {@code span}. */
  private void inject(SingleFailure failure, Machine server, Duration span) {
    switch (failure) {
      case SERVER_DIES -> server.breakDown();
      case SERVER_HANGS -> server.freeze(span);
      case MAINS -> pair.loseMains(server);
      case REBOOT -> pair.tryShutDown(server);
      case DAEMON_CRASH -> server.killDaemon(dice.millis(500, 8000));
      case BMC_DIES -> server.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE);
      case DISK_FAILS ->
          world.volumes().forEach(one -> one.servers().get(server.index()).replica().failDisk());
      case LAN_CABLE, LOOSE_LAN_CABLE -> {
        pair.unplugLan(server);
        long endNanos = world.timeline().now().plus(span).toNanos();
        server.trouble().set(Trouble.Kind.UPLINK_LOST, "", endNanos);
      }
      case DIRECT_CABLE, LOOSE_DIRECT_CABLE -> world.volumes().forEach(one -> one.cut(span));
      case SMALL_MTU, CHANGING_MTU -> world.volumes().forEach(one -> one.dropLargePackets(span));
      case SLOW_DATA_DISK -> world.volumes().forEach(one -> one.stallWrites(span));
      case TIE_BREAKER_DIES -> pair.setDeviceWorks(false);
      case FREEZES -> server.freeze(span.dividedBy(4));
      case SLOW_SYSTEM_DISK -> server.setDiskDelay(span(5000));
      case LOSS -> world.network().impair(server, dice.between(1, 30) / 100.0, Duration.ZERO);
      case DELAY -> world.network().impair(server, 0, span(500));
      case LOSS_ON_DIRECT_CABLE -> world.volumes().forEach(volume -> losePackets(volume, span));
      case SLOW_TIE_BREAKER -> slowDownTieBreaker();
      case LOSS_TO_TIE_BREAKER -> loseTieBreakerPackets();
    }
    pair.pacer.advance(span);
  }

  /** TCP doubles its wait after each loss of the same packet. */
  private void losePackets(SimulatedVolume volume, Duration span) {
    double loss = dice.between(5, 50) / 100.0;
    for (Duration at = Duration.ZERO; at.compareTo(span) < 0; at = at.plusMillis(100)) {
      Duration stall = Duration.ZERO;
      for (long waitMillis = 200; waitMillis < 5000 && dice.chance(loss); waitMillis *= 2) {
        stall = stall.plusMillis(waitMillis);
      }
      Duration length = stall;
      world.timeline().after(at, () -> volume.cut(length));
      at = at.plus(stall);
    }
  }

  private void slowDownTieBreaker() {
    if (pair.added.isWitness()) {
      pair.witness().setDiskDelay(span(9000));
    } else {
      world.sharedDisk().setWriteFault(dice.pick(List.of(WriteFault.TIMES_OUT, WriteFault.STALLS)));
    }
  }

  private void loseTieBreakerPackets() {
    if (pair.added.isWitness()) {
      world.network().impair(pair.witness(), dice.between(5, 90) / 100.0, span(2000));
    } else {
      pair.setDeviceWorks(false);
    }
  }
}
