package ha.simulation.fault;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.simulation.cluster.ConfigEditor.Change;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The administrator of a run with several VMs, who never accepts an interruption for a move. */
record VmAdministrator(World world, Operators operators) {
  private static final Duration POLL = Duration.ofMillis(500);

  boolean isInCharge() {
    return world.volumes().size() > 1;
  }

  /** Returns false if the request needs no special handling. */
  boolean handle(Fault fault) {
    Machine at = world.machine(fault.b());
    Machine about = world.machine(fault.a());
    ResourceId vm = vms().get(fault.chosen(vms().size(), 1));
    switch (fault.kind()) {
      case STANDBY ->
          orderIfLive(at, new Order.StandbyOrder(about.name(), true, Optional.empty(), ""));
      case MIGRATE ->
          orderIfLive(
              at,
              new Order.MigrateOrder(
                  vm,
                  Optional.of(about.name()).filter(_ -> fault.chosen(2, 0) == 0),
                  Optional.empty(),
                  ""));
      case STOP_RESOURCE -> operators.setRole(at, vm, Role.STOPPED);
      case START_RESOURCE -> operators.setRole(at, vm, Role.STARTED);
      case RESTART_RESOURCE -> operators.order(at, new Order.RestartOrder(vm, ""));
      case EDIT_VM -> edit(at, vm, fault);
      case HOST_REBOOT ->
          about
              .daemon()
              .ifPresent(daemon -> {
                about.unwant();
                rebootAfterExit(daemon, fault.span());
              });
      default -> {
        return false;
      }
    }
    return true;
  }

  private List<ResourceId> vms() {
    return world.volumes().stream().map(volume -> new ResourceId(volume.user())).toList();
  }

  /** {@code hactl vm set} for a typed VM, and otherwise {@code hactl config edit}. */
  private void edit(Machine at, ResourceId vm, Fault fault) {
    if (at.daemon().filter(daemon -> daemon.definitions().vms().containsKey(vm)).isEmpty()) {
      operators.apply(at, Change.VM, at);
      return;
    }
    List<NodeName> pair =
        world.volumes().getFirst().servers().stream()
            .map(server -> server.machine().name())
            .toList();
    Map<String, String> change =
        fault.a() % 2 == 0
            ? Map.of("memory", (2 + fault.chosen(3, 0)) + "G")
            : Map.of("networks.net" + fault.chosen(3, 0) + ".bridge", "br0");
    operators.call(
        at,
        Endpoints.SUBMIT_JOB,
        VolumeWorkload.submission(VolumeRequest.ChangeVm.of(vm, change, List.of()), pair),
        reply -> world.counters().count("vm set " + reply.status()));
  }

  private void orderIfLive(Machine at, Order order) {
    operators.call(
        at,
        Endpoints.PREVIEW,
        new OrderRequest(order),
        reply -> {
          if (reply.succeeded()
              && reply.read(PlanSummary.class).downtime().stream()
                  .noneMatch(down -> vms().contains(down.resource()))) {
            OrderRequest request = OrderRequest.previewed(order, reply.read(PlanSummary.class));
            operators.later(
                Duration.ZERO, () -> operators.call(at, Endpoints.ORDER, request, _ -> {}));
          } else {
            world.counters().count("moves declined");
          }
        });
  }

  private void rebootAfterExit(SimulatedDaemon daemon, Duration downtime) {
    Machine host = daemon.machine();
    if (daemon.isDead()) {
      host.powerOff("reboot");
      host.want();
      world.timeline().after(downtime, host::powerOn);
    } else {
      operators.later(POLL, () -> rebootAfterExit(daemon, downtime));
    }
  }
}
