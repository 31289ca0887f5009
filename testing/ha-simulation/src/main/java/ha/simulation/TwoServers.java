package ha.simulation;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiCall;
import ha.model.DeviceId;
import ha.model.json.Json;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Operators;
import ha.simulation.oracle.Oracle;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.MachinePower;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Two simulated servers with VMs on DRBD and the default timeouts, as the guests see them. */
class TwoServers implements AutoCloseable {
  private static final int TIDY_ROUNDS = 18;
  private static final int TIDY_SECONDS = 8;

  final World world;
  final Pacer pacer;
  final Operators operators;
  final AddedDevice added;

  /** Whether the first VM has been stopped since this was last cleared. */
  boolean stopped;

  /** The same for all VMs, by name. */
  final Set<String> stoppedVms = new HashSet<>();

  private final Set<Machine> unplugged = new HashSet<>();
  private boolean deviceWorks = true;

  TwoServers(
      AddedDevice added,
      String options,
      List<VolumeWorkload> vms,
      long seed,
      Variant variant,
      boolean traced) {
    this.added = added;
    Dice dice = new Dice(seed);
    List<Oracle> oracle = new ArrayList<>();
    world =
        new World(
            new World.Setup(
                VolumeWorkload.emptied(added.cluster(options), vms),
                variant.weaknesses(),
                variant.unsafe(),
                traced),
            dice.split(),
            made -> {
              oracle.add(new Oracle(made));
              return oracle.getFirst();
            });
    pacer = new Pacer(world.timeline(), oracle.getFirst().verdict());
    operators = new Operators(world, dice.split());
    world.speedUpJobs();
    world.machines().forEach(Machine::powerOn);
    pacer.require(Simulation.LIVENESS, "the boot", new ServiceCheck(world)::whyNotWell);
    pacer.advance(Duration.ofSeconds(3));
    new VolumeRun(world, pacer, operators, vms, dice.split()).create();
    pacer.advance(Duration.ofSeconds(5));
  }

  List<Machine> servers() {
    return world.machines().subList(0, 2);
  }

  Machine peerOf(Machine server) {
    return world.machine(1 - server.index());
  }

  Machine witness() {
    return world.machine(2);
  }

  void pass(double seconds) {
    for (int tenths = 0; tenths < seconds * 10; tenths++) {
      pacer.advance(Duration.ofMillis(100));
      for (SimulatedVolume volume : world.volumes()) {
        if (volume.servers().stream().noneMatch(ReplicaServer::isOpen)) {
          stoppedVms.add(volume.user());
          stopped |= volume == world.volumes().getFirst();
        }
      }
    }
  }

  /** The servers on which the first guest can write now. */
  List<Machine> writers() {
    return writers(world.volumes().getFirst().user());
  }

  List<Machine> writers(String vm) {
    return world.volumes().stream()
        .filter(volume -> volume.user().equals(vm))
        .flatMap(volume -> volume.servers().stream())
        .filter(ReplicaServer::isOpen)
        .filter(copy -> copy.isRunning() && copy.replica().read().isPresent())
        .map(ReplicaServer::machine)
        .toList();
  }

  void loseMains(Machine server) {
    server.breakDown();
    server.bmc().fail(MachinePower.Fault.DEAD, Long.MAX_VALUE);
  }

  /** Like systemd, this cuts the power after a deadline. Returns whether the daemon had exited. */
  boolean tryShutDown(Machine server) {
    server.unwant();
    boolean exited =
        pacer
            .await(Duration.ofMinutes(5), () -> server.daemon().map(_ -> "still running"))
            .isEmpty();
    server.powerOff("shut down");
    return exited;
  }

  void boot(Machine server) {
    server.repair();
    server.want();
    server.powerOn();
  }

  void cut(Machine one, Machine other) {
    world.network().cut(one, other);
    world.network().cut(other, one);
  }

  /** Cuts the heartbeats and the replication between the servers. */
  void split() {
    cut(world.machine(0), world.machine(1));
    world.volumes().forEach(volume -> volume.cut(Duration.ofDays(1)));
  }

  void reachBmcs(Machine server, boolean reaches) {
    world.machines().forEach(other -> other.bmc().cut(server, !reaches));
  }

  /** The server loses the BMCs and the added device, but keeps the direct cable. */
  void unplugLan(Machine server) {
    unplugged.add(server);
    reachBmcs(server, false);
    world.sharedDisk().cut(server, true);
    if (added.isWitness()) {
      cut(server, witness());
    }
  }

  void repairNetwork() {
    unplugged.clear();
    world.network().heal();
    world.volumes().forEach(SimulatedVolume::heal);
    servers().forEach(server -> reachBmcs(server, true));
    setDeviceWorks(deviceWorks);
  }

  /** Ends every fault, and powers on what is off. */
  void repairHardware() {
    repairNetwork();
    setDeviceWorks(true);
    world.sharedDisk().heal();
    for (Machine machine : world.machines()) {
      machine.bmc().heal();
      machine.unfreeze();
      machine.setDiskDelay(Duration.ZERO);
      world.observer().poweredOnByHand(machine);
      boot(machine);
    }
  }

  /** The owner tidies up until the cluster is well. */
  void recover(String story) {
    ServiceCheck health = new ServiceCheck(world);
    for (int round = 0; round < TIDY_ROUNDS && health.whyNotWell().isPresent(); round++) {
      operators.tidyUp(world.machine(round % 2));
      pass(TIDY_SECONDS);
    }
    pacer.require(Simulation.LIVENESS, "all was repaired: " + story, health::whyNotWell);
  }

  boolean reachesDevice(Machine server) {
    return deviceWorks && !unplugged.contains(server);
  }

  void setDeviceWorks(boolean works) {
    deviceWorks = works;
    for (Machine server : servers()) {
      world.sharedDisk().cut(server, !reachesDevice(server));
      server.bmc().silence(new DeviceId(server + "-outlet"), !works);
    }
    if (added.isWitness() && works) {
      boot(witness());
    } else if (added.isWitness()) {
      witness().breakDown();
    }
  }

  /** Sends a request without waiting for its reply. */
  void send(Machine at, Order order) {
    at.daemon()
        .ifPresent(daemon ->
            daemon.call(
                ApiCall.to(Endpoints.ORDER, Json.text(new OrderRequest(order)), "root@" + at),
                _ -> {}));
  }

  @Override
  public void close() {
    world.close();
  }
}
