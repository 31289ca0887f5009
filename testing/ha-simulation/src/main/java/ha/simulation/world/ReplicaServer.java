package ha.simulation.world;

import ha.agents.command.Following;
import ha.model.NodeName;
import ha.simulation.drbd.ModelReplica;
import ha.simulation.drbd.ModelTools;
import java.util.function.Consumer;

/** Connects one replica of the DRBD model to its simulated server. */
public final class ReplicaServer implements ModelReplica.ReplicaHost {
  private final World world;
  private final SimulatedVolume volume;
  private final Machine machine;
  private Consumer<String> follower = _ -> {};
  private String state = "down";

  ReplicaServer(World world, SimulatedVolume volume, Machine machine) {
    this.world = world;
    this.volume = volume;
    this.machine = machine;
  }

  public Machine machine() {
    return machine;
  }

  public ModelReplica replica() {
    return volume.link().replicas().get(volume.servers().indexOf(this));
  }

  NodeName peer() {
    return volume.servers().get(1 - volume.servers().indexOf(this)).machine().name();
  }

  ModelTools tools() {
    return volume.tools(replica());
  }

  /** Passes on the output of {@code drbdsetup events2}. Replaces an earlier follower. */
  Following follow(Consumer<String> output) {
    follower = output;
    output.accept(tools().events("exists") + "exists -\n");
    return () -> follower = _ -> {};
  }

  @Override
  public boolean isRunning() {
    return machine.isPowered() && machine.frozenUntilNanos() <= world.timeline().nowNanos();
  }

  @Override
  public boolean isOpen() {
    return machine.instance(volume.user()).isUp();
  }

  @Override
  public void fencePeer(Consumer<Boolean> result) {
    world.counters().count("fence-peer calls");
    new FencePeerScript(world.timeline(), this, result).start(volume.dice().millis(10, 300));
  }

  @Override
  public void connectionLost(String cause) {
    machine.note("drbd: " + cause);
    follower.accept(
        "change connection name:%s peer-node-id:0 conn-name:peer connection:%s role:Unknown\n"
            .formatted(volume.name(), cause));
  }

  @Override
  public void stateChanged() {
    String now = tools().summary();
    if (now.equals(state)) {
      return;
    }
    state = now;
    machine.note("drbd: " + now);
    machine.instance(volume.name()).mirror(replica().isUp(), replica().isPrimary());
    world.observer().activityChanged(volume.name().value());
    follower.accept(tools().events("change"));
  }

  @Override
  public String toString() {
    return machine + " (" + state + ")";
  }
}
