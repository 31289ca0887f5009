package ha.simulation.fault;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.state.DaemonAbsence;
import ha.membership.ledger.Electorate;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OwedPower;
import ha.model.ledger.Revision;
import ha.model.ledger.StaysOff;
import ha.model.plan.PlannedAction.FenceMode;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.Blueprint.Duty;
import ha.simulation.cluster.ConfigEditor;
import ha.simulation.cluster.ConfigEditor.Change;
import ha.simulation.cluster.ConfiguredRules;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.ReplicaServer;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.SimulatedVolume;
import ha.simulation.world.Weakness;
import ha.simulation.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Simulates administrators who use {@code hactl} and track the acknowledged changes. */
public final class Operators {
  private static final String AUTHOR = "root@";
  private static final String WHY = "simulated";

  private final World world;
  private final ConfigEditor editor;
  private final VmAdministrator vms;
  private final List<Definitions> submitted = new ArrayList<>();
  private final Set<Machine> keptOff = new HashSet<>();
  private final List<String> revisions = new ArrayList<>();
  private String yaml;
  private long round;
  private int unanswered;

  public Operators(World world, Dice dice) {
    this.world = world;
    this.editor = new ConfigEditor(dice);
    this.vms = new VmAdministrator(world, this);
    this.yaml = world.blueprint().yaml();
    submitted.add(world.blueprint().definitions());
  }

  /** Whether these nodes have a majority under every configuration that may be active. */
  public boolean isMajority(Set<NodeName> nodes) {
    return submitted.stream().allMatch(d -> Electorate.of(d).hasQuorum(nodes, _ -> false));
  }

  private List<Duty> duties(Machine at) {
    return commanding(at)
        .daemon()
        .map(daemon -> Blueprint.duties(daemon.definitions()))
        .filter(duties -> !duties.isEmpty())
        .orElse(world.blueprint().duties());
  }

  void order(Fault fault) {
    if (vms.isInCharge() && vms.handle(fault)) {
      return;
    }
    Machine at = world.machine(fault.b());
    Machine about = world.machine(fault.a());
    List<Duty> duties = duties(at);
    ResourceId resource = new ResourceId(duties.get(fault.chosen(duties.size(), 1)).handle());
    Optional<Instant> never = Optional.empty();
    String why = WHY;
    switch (fault.kind()) {
      case STANDBY -> standby(at, about);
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
      case STOP_RESOURCE -> setRole(at, resource, Role.STOPPED);
      case START_RESOURCE -> setRole(at, resource, Role.STARTED);
      case RESTART_RESOURCE -> order(at, new Order.RestartOrder(resource, why));
      case CLEANUP -> order(at, new Order.CleanupOrder(Optional.empty(), Optional.empty(), why));
      case LEAVE -> leave(about, fault.span());
      case FENCE_ORDERED -> order(at, new Order.FenceOrder(about.name(), FenceMode.REBOOT, why));
      case SHUTDOWN_ALL -> shutDown(at, about, fault.span());
      case FENCE_OFF -> fenceOff(at, about);
      case CONFIRM_OFF -> {
        if (!about.isPowered()) {
          confirm(at, about);
        }
      }
      case CONFIRM_FALSELY -> confirm(at, about);
      default -> configure(fault, at, about);
    }
  }

  private void configure(Fault fault, Machine at, Machine about) {
    switch (fault.kind()) {
      case APPLY -> apply(at, Change.STICKINESS, about);
      case ADD_RESOURCE -> apply(at, Change.ADD, about);
      case RENAME_RESOURCE -> apply(at, Change.RENAME, about);
      case REMOVE_RESOURCE -> apply(at, Change.REMOVE, about);
      case CHANGE_TIMING -> apply(at, Change.TIMING, about);
      case CHANGE_VOTES -> apply(at, Change.VOTES, about);
      case ROLLBACK -> {
        submit(at, revisions.get(fault.chosen(revisions.size() - 1, 0)), "rollback");
        later(fault.span(), () -> rollForward(at));
      }
      case CHANGE_WHILE_AWAY -> changeWhileAway(fault, at, about);
      default -> throw new IllegalStateException("no order: " + fault);
    }
  }

  /** As during a manual upgrade: the daemon is stopped in maintenance and its resources stay. */
  private void changeWhileAway(Fault fault, Machine at, Machine away) {
    Change change = fault.chosen(3, 0) == 0 ? Change.REMOVE : Change.RENAME;
    maintenance(at, away, true);
    later(Duration.ofSeconds(2), () -> leave(away, fault.span()));
    later(Duration.ofSeconds(4), () -> apply(at, change, away));
    later(Duration.ofSeconds(6), () -> apply(at, Change.ADD, away));
    later(fault.span().plusSeconds(25), () -> maintenance(at, away, false));
  }

  /** One server returns before the others. */
  private void shutDown(Machine at, Machine first, Duration span) {
    order(at, new Order.ShutdownOrder(Duration.ofMinutes(1), true, WHY));
    keptOff.addAll(world.machines());
    later(span, first::powerOn);
    later(span.multipliedBy(2), () -> world.machines().forEach(Machine::powerOn));
  }

  /** Makes the active configuration a target for rollbacks. */
  public void rememberRevision(SimulatedDaemon leader) {
    readConfiguration(leader);
    if (!revisions.contains(yaml)) {
      revisions.add(yaml);
    }
  }

  private void rollForward(Machine at) {
    submit(at, revisions.getLast(), "roll-forward");
  }

  /** Undoes rollbacks, and resets a server whose repaired disk is still detached. */
  private void restoreVolume(Machine at, SimulatedVolume volume) {
    rollForward(at);
    for (ReplicaServer server : volume.servers()) {
      if (server.replica().isDiskless()) {
        server.machine().powerOff("reset after a disk repair");
        server.machine().powerOn();
      } else if (server.replica().hasFailedDuringResync()
          && server.replica().isInSync()
          && at.daemon().stream()
              .anyMatch(d -> d.core().controller().record().hasLostWrites(volume.name()))) {
        // The manual requires 'hactl drbd resolve' here. The oracle still checks every write.
        world.counters().count("accepted replicas");
        order(at, new Order.ReplicaCurrentOrder(volume.name(), server.machine().name(), WHY));
      }
    }
  }

  /** The next tidy-up cancels the action. */
  void later(Duration delay, Runnable action) {
    long planned = round;
    world
        .timeline()
        .after(
            delay,
            () -> {
              if (planned == round) {
                action.run();
              }
            });
  }

  /** {@code hactl start|stop RESOURCE}. */
  public void setRole(Machine at, ResourceId resource, Role role) {
    order(at, new Order.TargetRoleOrder(resource, role, Optional.empty(), WHY));
  }

  /** {@code hactl standby NODE}. */
  public void standby(Machine at, Machine about) {
    order(at, new Order.StandbyOrder(about.name(), true, Optional.empty(), WHY));
  }

  /** {@code hactl maintenance on|off NODE}. */
  public void maintenance(Machine at, Machine about, boolean on) {
    Optional<NodeName> node = Optional.of(about.name());
    order(at, new Order.MaintenanceOrder(node, Optional.empty(), on, Optional.empty(), WHY));
  }

  /** {@code hactl migrate RESOURCE --to NODE}. */
  public void migrate(Machine at, ResourceId resource, Machine to) {
    Optional<Duration> within = Optional.of(Duration.ofSeconds(15));
    order(at, new Order.MigrateOrder(resource, Optional.of(to.name()), within, WHY));
  }

  /** {@code hactl fence test NODE}. */
  public void testFence(Machine at, Machine about) {
    order(at, new Order.FenceTestOrder(about.name(), WHY));
  }

  /** {@code hactl fence now NODE --off}. */
  public void fenceOff(Machine at, Machine off) {
    // The request names the incarnation on record, and does not apply to a later one.
    Optional<Incarnation> incarnation = off.daemon().map(SimulatedDaemon::life);
    keepOff(
        at,
        off,
        new Order.FenceOrder(off.name(), FenceMode.OFF, WHY),
        daemon ->
            incarnation.equals(off.daemon().map(SimulatedDaemon::life))
                && incarnation.stream()
                    .allMatch(
                        daemon.core().controller().record().node(off.name()).incarnation()
                            ::equals));
  }

  /** {@code hactl fence confirm NODE}. */
  public void confirm(Machine at, Machine off) {
    // The confirmation applies from now on, regardless of when it is recorded.
    world.observer().vouched(off);
    keepOff(at, off, new Order.FenceConfirmOrder(off.name(), "I looked"), _ -> !off.isPowered());
  }

  private void keepOff(Machine at, Machine off, Order order, Predicate<SimulatedDaemon> applies) {
    Optional<SimulatedDaemon> asked = commanding(at).daemon();
    long power = off.powerNumber();
    asked.ifPresent(_ -> keptOff.add(off));
    call(
        at,
        Endpoints.ORDER,
        new OrderRequest(order),
        reply -> {
          if (reply.status() == 200 && off.powerNumber() == power) {
            asked.filter(applies).ifPresent(daemon -> world.observer().keptOff(off, daemon));
          }
        });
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

  /**
   * Whether the manual leaves it to an administrator to power the machine on: the administrator
   * asked for it to stay off, the status reports that the power-on failed, it was fenced too often,
   * or a maintenance that cannot be ended without a leader suspends it.
   */
  private boolean isLeftToPeople(Machine machine) {
    return keptOff.contains(machine)
        || world.machines().stream()
            .flatMap(other -> other.daemon().stream())
            .map(daemon -> daemon.core().controller())
            .anyMatch(c ->
                OwedPower.staysOff(c.record(), machine.name()).isPresent()
                    || StaysOff.byLimit(c.record(), machine.name(), machine.wall())
                    || (c.leader().isEmpty() && c.record().override("maintenance").isPresent()));
  }

  /** The cluster is healthy: no earlier request can keep a machine off any more. */
  public void forgetPowerRequests() {
    keptOff.clear();
  }

  /** Lifts all overrides that would keep a resource from running. */
  public void tidyUp(Machine at) {
    round++;
    unanswered = 0;
    world.machines().stream().filter(this::isLeftToPeople).forEach(Machine::powerOn);
    String why = "all is well again";
    Optional<Instant> never = Optional.empty();
    order(at, new Order.MaintenanceOrder(Optional.empty(), Optional.empty(), false, never, why));
    // Only active overrides: with many nodes, a slow leader could not handle one request per node
    // within a round.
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
    fenceAbsentDeadNodes(at);
    if (!vms.isInCharge()) {
      world.volumes().forEach(volume -> restoreVolume(at, volume));
    }
    for (Duty duty : duties(at)) {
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

  /** The manual requires that for a node that died while its daemon was stopped in maintenance. */
  private void fenceAbsentDeadNodes(Machine at) {
    for (Machine machine : world.machines()) {
      if (machine.isBroken()
          && commanding(at).daemon().stream()
              .anyMatch(
                  d -> DaemonAbsence.is(d.core().controller().record().node(machine.name())))) {
        order(at, new Order.FenceOrder(machine.name(), FenceMode.REBOOT, WHY));
      }
    }
  }

  /** Whether a request of the last tidy-up is still unanswered. */
  public boolean isWaiting() {
    return round > 0 && unanswered > 0;
  }

  /** The active move overrides. */
  public static Stream<OperatorOverride.Move> moves(ClusterRecord record) {
    return record.overrides().stream()
        .map(ClusterRecord.OverrideFact::override)
        .filter(OperatorOverride.Move.class::isInstance)
        .map(OperatorOverride.Move.class::cast);
  }

  /** The overrides that restrict the cluster and must be lifted. */
  public static Stream<OperatorOverride> standing(ClusterRecord record, Definitions definitions) {
    Set<ResourceId> configured =
        Blueprint.duties(definitions).stream()
            .map(d -> new ResourceId(d.handle()))
            .collect(Collectors.toSet());
    return record.overrides().stream()
        .map(ClusterRecord.OverrideFact::override)
        .filter(override ->
            switch (override) {
              case OperatorOverride.Move order -> configured.contains(order.resource());
              case OperatorOverride.Standby ignored -> true;
              case OperatorOverride.ClusterMaintenance ignored -> true;
              case OperatorOverride.NodeMaintenance ignored -> true;
              case OperatorOverride.Unmanaged order -> configured.contains(order.resource());
              case OperatorOverride.TargetRole order ->
                  order.role() == Role.STOPPED && configured.contains(order.resource());
              case OperatorOverride ignored -> false;
            });
  }

  /** The expiry of a move was set by one leader's clock, and may be far ahead on another's. */
  private void shorten(Machine at, OperatorOverride.Move move) {
    if (vms.isInCharge()) {
      order(at, new Order.CancelOrder(move.key(), WHY));
      return;
    }
    Duration soon = Duration.ofSeconds(1);
    order(
        at,
        new Order.MigrateOrder(move.resource(), Optional.empty(), Optional.of(soon), "shorter"));
  }

  /** {@code hactl config show}: a change may be active although it was not acknowledged. */
  public void readConfiguration(SimulatedDaemon leader) {
    leader.core().controller().record().revision().ifPresent(active -> yaml = active.yaml());
  }

  /** Applies a change to the last configuration that was acknowledged or read. */
  public void apply(Machine at, Change change, Machine about) {
    String next = editor.edit(yaml, change, about.name());
    world.library().definitions(next).ifPresent(submitted::add);
    world.trace().note("people", "apply on " + at + ": " + change);
    if (change == Change.RENAME && world.has(Weakness.APPLY_IGNORES_RENAME)) {
      world.machines().forEach(m -> m.daemon().ifPresent(daemon -> daemon.appendUnchecked(next)));
      return;
    }
    submit(at, next, change.name().toLowerCase(Locale.ROOT));
  }

  /** Gives the typed VMs other placement rules. The administrator accepts no stop for them. */
  public void changeVmRules(Machine at, Dice rules) {
    at.daemon()
        .filter(daemon -> daemon.definitions().vms().size() > 1)
        .ifPresent(daemon -> {
          readConfiguration(daemon);
          String next = ConfiguredRules.randomized(yaml, daemon.definitions(), rules);
          submitted.add(world.library().definitions(next).orElseThrow());
          world
              .trace()
              .note("people", "apply on " + at + ":\n" + next.substring(next.indexOf("\nnodes:")));
          submit(at, next, "rules");
        });
  }

  private void submit(Machine at, String next, String change) {
    // A rollback takes effect only if the operator names the VMs that it removes.
    List<ResourceId> removable =
        revisions.stream()
            .filter(_ -> !vms.isInCharge())
            .flatMap(text -> world.library().definitions(text).stream())
            .flatMap(definitions -> definitions.vmResources().map(Primitive::id))
            .distinct()
            .toList();
    ApplyRequest request =
        new ApplyRequest(
            "ha.yaml", next, false, Optional.empty(), "simulated", removable, List.of());
    call(
        at,
        Endpoints.APPLY,
        request,
        reply -> {
          if (reply.status() == 200) {
            ApplyAnswer answer = Json.read(reply.body(), ApplyAnswer.class);
            answer.revision().ifPresent(_ -> acknowledged(next, change));
            world.trace().note("people", "acknowledged: revision " + answer.revision());
            answer
                .revision()
                .map(number -> new Revision(number, Instant.EPOCH, next, AUTHOR, "simulated"))
                .ifPresent(world.observer()::acknowledged);
          }
        });
  }

  private void acknowledged(String text, String change) {
    yaml = text;
    world.counters().count("applied " + change);
  }

  void order(Machine at, Order order) {
    call(at, Endpoints.ORDER, new OrderRequest(order), reply -> {});
  }

  /** The host on which to run a command. A witness refuses commands, so another host is used. */
  private Machine commanding(Machine near) {
    Set<NodeName> witnesses = world.blueprint().definitions().witnesses();
    return Stream.concat(
            Stream.of(near), world.machines().stream().filter(m -> m.daemon().isPresent()))
        .filter(machine -> !witnesses.contains(machine.name()))
        .findFirst()
        .orElse(near);
  }

  void call(Machine near, Endpoint<?, ?> endpoint, Object request, Consumer<ApiReply> answer) {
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
