package ha.simulation.fault;

import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.model.ResourceId;
import ha.model.Role;
import ha.simulation.cluster.ConfigEditor.Change;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import java.time.Duration;
import java.util.List;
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
      case EDIT_VM -> operators.apply(at, Change.VM, about);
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

  private void orderIfLive(Machine at, Order order) {
    operators.call(
        at,
        Endpoints.PREVIEW,
        new OrderRequest(order),
        reply -> {
          if (reply.succeeded()
              && reply.read(PlanSummary.class).downtime().stream()
                  .noneMatch(down -> vms().contains(down.resource()))) {
            operators.later(Duration.ZERO, () -> operators.order(at, order));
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
