package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.StatusProblem;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.drbd.ModelReplica;
import ha.simulation.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Adds the assertions for scripted tests. */
final class ServerPair extends TwoServers {

  final Machine active;
  final Machine idle;

  ServerPair(AddedDevice added, long seed) {
    this(added, seed, "", VolumeWorkload.VM);
  }

  ServerPair(AddedDevice added, long seed, String options, VolumeWorkload... vms) {
    super(added, options, List.of(vms), seed, Variant.SOUND, Boolean.getBoolean("trace"));
    active = writers().getFirst();
    idle = peerOf(active);
  }

  void awaitHealth() {
    assertThat(pacer.await(Duration.ofMinutes(4), new ServiceCheck(world)::whyNotWell)).isEmpty();
  }

  @Override
  void pass(double seconds) {
    super.pass(seconds);
    assertThat(pacer.verdict().violation()).isEmpty();
  }

  void assertNeverStopped() {
    assertThat(stopped).as("the VM was stopped").isFalse();
    assertThat(writers()).hasSize(1);
  }

  void shutDown(Machine server) {
    assertThat(tryShutDown(server)).isTrue();
  }

  ApiReply order(Machine at, Order order) {
    return call(at, Endpoints.ORDER, Json.text(new OrderRequest(order)));
  }

  /** By an owner who is right that the other server is off. */
  void forceQuorum(Machine at) {
    Machine off = world.machine(1 - at.index());
    world.observer().vouched(off);
    ApiReply reply = order(at, new Order.LeadAloneOrder(List.of(off.name()), "it is off"));
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
  }

  Machine leader() {
    return new ServiceCheck(world).leader().orElseThrow().machine();
  }

  List<StatusProblem> problems(Machine at) {
    return call(at, Endpoints.STATUS, "").read(ClusterStatus.class).problems();
  }

  ApiReply call(Machine at, Endpoint<?, ?> endpoint, String body) {
    List<ApiReply> replies = new ArrayList<>();
    at.daemon().orElseThrow().call(ApiCall.to(endpoint, body, "root@" + at), replies::add);
    for (int i = 0; i < 90 && replies.isEmpty(); i++) {
      pass(1);
    }
    return replies.getFirst();
  }

  @Override
  public void close() {
    world.trace().lines().forEach(System.out::println);
    super.close();
  }

  ModelReplica replica(Machine server) {
    return world.volumes().getFirst().servers().get(server.index()).replica();
  }
}
