package ha.simulation.fault;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OwedPower;
import ha.model.ledger.Revision;
import ha.model.plan.PlannedAction.FenceMode;
import ha.simulation.cluster.Blueprint.Duty;
import ha.simulation.cluster.BlueprintWriter;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** People with {@code hactl}: they order, and remember what was acknowledged. */
public final class Operators {
  private static final String AUTHOR = "root@";

  private final World world;
  private final Dice dice;
  private String yaml;
  private long changes;
  private long round;
  private int unanswered;

  public Operators(World world, Dice dice) {
    this.world = world;
    this.dice = dice;
    this.yaml = world.blueprint().yaml();
  }

  void order(Fault fault) {
    Machine at = world.machine(fault.b());
    Machine about = world.machine(fault.a());
    List<Duty> duties = world.blueprint().duties();
    ResourceId resource = new ResourceId(duties.get(fault.chosen(duties.size(), 1)).handle());
    Optional<Instant> never = Optional.empty();
    String why = "simulated";
    switch (fault.kind()) {
      case STANDBY -> order(at, new Order.StandbyOrder(about.name(), true, never, why));
      case UNSTANDBY -> order(at, new Order.StandbyOrder(about.name(), false, never, why));
      case MIGRATE -> {
        boolean somewhere = fault.chosen(3, 0) > 0;
        order(
            at,
            new Order.MigrateOrder(
                resource,
                somewhere ? Optional.of(about.name()) : Optional.empty(),
                Optional.of(Duration.ofSeconds(60)),
                why));
      }
      case MAINTENANCE -> {
        int what = fault.chosen(3, 0);
        maintenance(at, about, resource, what, true);
        world.timeline().after(fault.span(), () -> maintenance(at, about, resource, what, false));
      }
      case STOP_RESOURCE ->
          order(at, new Order.TargetRoleOrder(resource, Role.STOPPED, never, why));
      case START_RESOURCE ->
          order(at, new Order.TargetRoleOrder(resource, Role.STARTED, never, why));
      case RESTART_RESOURCE -> order(at, new Order.RestartOrder(resource, why));
      case CLEANUP -> order(at, new Order.CleanupOrder(Optional.empty(), Optional.empty(), why));
      case APPLY -> apply(at);
      case LEAVE -> leave(about, fault.span());
      case FENCE_ORDERED -> order(at, new Order.FenceOrder(about.name(), FenceMode.REBOOT, why));
      case CONFIRM_OFF -> {
        if (!about.isPowered()) {
          confirm(at, about);
        }
      }
      case CONFIRM_FALSELY -> confirm(at, about);
      default -> throw new IllegalStateException("no order: " + fault);
    }
  }

  private void maintenance(Machine at, Machine about, ResourceId resource, int what, boolean on) {
    order(
        at,
        new Order.MaintenanceOrder(
            what == 1 ? Optional.of(about.name()) : Optional.empty(),
            what == 2 ? Optional.of(resource) : Optional.empty(),
            on,
            Optional.empty(),
            "simulated"));
  }

  private void leave(Machine machine, Duration span) {
    if (machine.daemon().isPresent()) {
      machine.unwant();
      world.timeline().after(span.plusSeconds(20), machine::want);
    }
  }

  private void confirm(Machine at, Machine off) {
    // The word counts from when it is given, whoever takes it down and when.
    world.observer().vouched(off);
    call(
        at,
        Endpoints.ORDER,
        new OrderRequest(new Order.FenceConfirmOrder(off.name(), "I looked")),
        reply -> {
          if (reply.status() == 200) {
            off.leaveToPeople();
          }
        });
  }

  /**
   * What the cluster leaves to people: a node that it could not switch on, or was told to let be,
   * as during maintenance.
   */
  private static boolean isLeftToPeople(Machine machine, ClusterRecord record) {
    boolean vouched =
        record.fences().reversed().stream()
            .filter(f -> f.node().equals(machine.name()))
            .findFirst()
            .filter(f -> f.by().startsWith(AUTHOR))
            .isPresent();
    return machine.isFenced()
        && (vouched
            || machine.isLeftToPeople()
            || record.override("maintenance").isPresent()
            || OwedPower.staysOff(record, machine.name()).isPresent());
  }

  /** Whatever was ordered and would keep something from running is taken back. */
  public void tidyUp(Machine at) {
    round++;
    unanswered = 0;
    if (world.machines().stream().noneMatch(Machine::isPowered)) {
      at.powerOn(); // Somebody has to press one button.
    }
    at.daemon()
        .map(daemon -> daemon.core().controller().record())
        .ifPresent(record ->
            world.machines().stream()
                .filter(machine -> isLeftToPeople(machine, record))
                .forEach(Machine::powerOn));
    String why = "all is well again";
    Optional<Instant> never = Optional.empty();
    order(at, new Order.MaintenanceOrder(Optional.empty(), Optional.empty(), false, never, why));
    // Only what stands: orders for each of many nodes would take a slow leader longer than a round.
    commanding(at).daemon().stream()
        .flatMap(daemon -> daemon.core().controller().record().overrides().stream())
        .map(ClusterRecord.OverrideFact::override)
        .forEach(override -> {
          if (override instanceof OperatorOverride.Standby standby) {
            order(at, new Order.StandbyOrder(standby.node(), false, never, why));
          } else if (override instanceof OperatorOverride.NodeMaintenance held) {
            Optional<NodeName> node = Optional.of(held.node());
            order(at, new Order.MaintenanceOrder(node, Optional.empty(), false, never, why));
          }
        });
    for (Duty duty : world.blueprint().duties()) {
      ResourceId resource = new ResourceId(duty.handle());
      order(at, new Order.TargetRoleOrder(resource, Role.STARTED, never, why));
      order(
          at,
          new Order.MaintenanceOrder(Optional.empty(), Optional.of(resource), false, never, why));
    }
    at.daemon()
        .ifPresent(daemon ->
            moves(daemon.core().controller().record()).forEach(move -> shorten(at, move)));
    order(at, new Order.CleanupOrder(Optional.empty(), Optional.empty(), why));
  }

  /** Whether an answer to the last tidying up is still to come. */
  public boolean isWaiting() {
    return round > 0 && unanswered > 0;
  }

  /** Orders to move something that stand. */
  public static Stream<OperatorOverride.Move> moves(ClusterRecord record) {
    return record.overrides().stream()
        .map(ClusterRecord.OverrideFact::override)
        .filter(OperatorOverride.Move.class::isInstance)
        .map(OperatorOverride.Move.class::cast);
  }

  /** Orders that keep the cluster from what it would do otherwise, and are to be taken back. */
  public static Stream<OperatorOverride> standing(ClusterRecord record) {
    return record.overrides().stream()
        .map(ClusterRecord.OverrideFact::override)
        .filter(override ->
            switch (override) {
              case OperatorOverride.Move ignored -> true;
              case OperatorOverride.Standby ignored -> true;
              case OperatorOverride.ClusterMaintenance ignored -> true;
              case OperatorOverride.NodeMaintenance ignored -> true;
              case OperatorOverride.Unmanaged ignored -> true;
              case OperatorOverride.TargetRole order -> order.role() == Role.STOPPED;
              case OperatorOverride ignored -> false;
            });
  }

  /** A move ends by a leader's clock; by that of the present one it may be far away. */
  private void shorten(Machine at, OperatorOverride.Move move) {
    Duration soon = Duration.ofSeconds(1);
    order(
        at,
        new Order.MigrateOrder(move.resource(), Optional.empty(), Optional.of(soon), "shorter"));
  }

  /** New definitions; the text counts as the operator's newest. */
  public void apply(Machine at) {
    String next = BlueprintWriter.changed(yaml, ++changes, dice);
    yaml = next;
    ApplyRequest request = new ApplyRequest("ha.yaml", next, false, Optional.empty(), "simulated");
    call(
        at,
        Endpoints.APPLY,
        request,
        reply -> {
          if (reply.status() == 200) {
            ApplyAnswer answer = Json.read(reply.body(), ApplyAnswer.class);
            world.trace().note("people", "acknowledged: revision " + answer.revision());
            answer
                .revision()
                .map(number -> new Revision(number, Instant.EPOCH, next, AUTHOR, "simulated"))
                .ifPresent(world.observer()::acknowledged);
          }
        });
  }

  private void order(Machine at, Order order) {
    call(at, Endpoints.ORDER, new OrderRequest(order), reply -> {});
  }

  /** Who is told on the witness that nothing is commanded from there goes to another machine. */
  private Machine commanding(Machine near) {
    Set<NodeName> witnesses = world.blueprint().definitions().witnesses();
    return Stream.concat(
            Stream.of(near), world.machines().stream().filter(m -> m.daemon().isPresent()))
        .filter(machine -> !witnesses.contains(machine.name()))
        .findFirst()
        .orElse(near);
  }

  private void call(
      Machine near, Endpoint<?, ?> endpoint, Object request, Consumer<ApiReply> answer) {
    Machine at = commanding(near);
    ApiCall call =
        new ApiCall(
            endpoint.method().name(), endpoint.path(), "", Json.text(request), AUTHOR + at.name());
    long asked = round;
    at.daemon()
        .ifPresent(daemon -> {
          unanswered++;
          daemon.call(
              call,
              reply -> {
                unanswered -= asked == round ? 1 : 0;
                String what = request instanceof OrderRequest o ? o.order().toString() : "apply";
                world.trace().note("people", what + ": " + reply.status());
                world.counters().count("orders " + reply.status());
                answer.accept(reply);
              });
        });
  }
}
