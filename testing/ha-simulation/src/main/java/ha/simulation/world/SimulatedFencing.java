package ha.simulation.world;

import static java.util.Objects.requireNonNull;

import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.event.FenceOutcomes;
import ha.core.identity.WatchdogEvidence;
import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.FenceMachine;
import ha.fencing.FenceOutcome;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceRequest;
import ha.fencing.FenceTopology;
import ha.fencing.FencerSettings;
import ha.fencing.device.Cause;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.Target;
import ha.fencing.disk.DiskDeviceFactory;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementEvent.PeerPowerChecked.Power;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.detection.ActiveTimeouts;
import ha.model.plan.PlannedAction.FenceMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One daemon's fencing: the real state machine and fence disk driver, and simulated devices. */
final class SimulatedFencing {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final World world;
  private final SimulatedDaemon daemon;
  private final FenceMachine machine = new FenceMachine(FencerSettings.DEFAULT);
  private final Map<Long, PowerCall> calls = new TreeMap<>();
  private final ResetDevices resets;
  private final DeviceChecks checks;
  private final Incarnation first;
  private final SimulatedDiskRuntime runtime;
  private final Map<DeviceId, FenceDevice> devices = new TreeMap<>();

  SimulatedFencing(World world, SimulatedDaemon daemon) {
    this.world = world;
    this.daemon = daemon;
    this.resets = new ResetDevices();
    this.first = daemon.life();
    this.runtime = new SimulatedDiskRuntime(daemon);
    this.checks = new DeviceChecks(daemon, this);
  }

  /** Builds the devices again, as the daemon does for each new configuration. */
  void use(Definitions definitions) {
    build(definitions);
    checks.soon();
  }

  void build(Definitions definitions) {
    Duration lease = ActiveTimeouts.longestLease(definitions);
    definitions.fenceDevices().forEach((id, d) -> devices.put(id, build(d, lease)));
  }

  private FenceDevice build(FenceDeviceDefinition definition, Duration lease) {
    if (!definition.has(DeviceTrait.MESSAGE_DISK)) {
      return new SimulatedDevice(definition, lease);
    }
    var factory = new DiskDeviceFactory(daemon.machine().name(), first, lease, runtime);
    return switch (factory.build(definition, Path.of("/"))) {
      case DeviceBuild.Built built -> built.device();
      case DeviceBuild.Rejected rejected -> throw new IllegalStateException(rejected.toString());
    };
  }

  private static boolean isBmc(FenceDevice device) {
    return device instanceof SimulatedDevice simulated && simulated.isBmc();
  }

  void know(CoreEffect.WatchdogsChanged known) {
    resets.know(known);
    checks.soon();
  }

  List<List<FenceDevice>> levels(NodeName node) {
    return FenceTopology.levels(daemon.definitions(), node).stream()
        .map(ids -> ids.stream().map(id -> requireNonNull(devices.get(id))).toList())
        .toList();
  }

  void check(CoreEffect.CheckFencing order) {
    checks.check(order.node());
  }

  /** Finds out whether the device could fence the node. Nothing is switched. */
  void check(FenceDevice device, NodeName node, Consumer<Boolean> good) {
    Target target = new Target(node, Incarnation.UNKNOWN);
    if (isBmc(device)) {
      readPower(node, reply -> good.accept(reply.isPresent()));
    } else if (new WatchdogEvidence(daemon.core().controller().record(), node)
        .objection()
        .isPresent()) {
      good.accept(false);
    } else if (device instanceof SimulatedDevice) {
      good.accept(resets.resetWithin(target).isPresent());
    } else {
      runtime.start(
          () -> good.accept(device.monitor(target, runtime.deadlineAfter(TIMEOUT)).success()));
    }
  }

  private void readPower(NodeName node, Consumer<Optional<MachinePower.Reply>> then) {
    world
        .machine(node)
        .bmc()
        .ask(
            daemon.machine(),
            MachinePower.Command.STATUS,
            reply -> daemon.post(() -> then.accept(reply)));
  }

  void fence(CoreEffect.Fence order) {
    world.counters().count("fence orders");
    daemon
        .machine()
        .note(
            "fences %s (life %s, %s) after %d ms: %s"
                .formatted(
                    order.node(),
                    order.incarnation(),
                    order.mode(),
                    order.delay().toMillis(),
                    order.reason()));
    if (order.mode() != FenceMode.ON) {
      world.observer().fenceOrdered(daemon, order.node());
    }
    List<List<FenceDevice>> usable =
        levels(order.node()).stream()
            .filter(level -> order.mayUse(level, daemon.definitions()))
            .toList();
    if (usable.isEmpty()) {
      progress(order.request(), new FenceProgress.Failed("", "no usable fence device"));
      return;
    }
    step(
        new FenceEvent.Requested(
            order.request(),
            new FenceRequest(
                order.node(),
                order.incarnation(),
                order.mode(),
                usable,
                order.delay(),
                order.turns(),
                TIMEOUT.plus(order.delay()),
                order.reason())));
  }

  /** The oracle does not accept this reading as proof, because it alone permits no takeover. */
  void read(AgreementEffect.ReadPower asked) {
    MonoTime deadline = daemon.machine().mono().plus(asked.within());
    readSustained(
        asked.node(),
        asked.sustained(),
        power -> {
          if (power == Power.OFF && daemon.machine().mono().before(deadline)) {
            world.counters().count("read as off early");
            tell(new AgreementEvent.PowerIsOff(asked.node(), asked.incarnation()));
          }
        });
  }

  void checkPeer(AgreementEffect.CheckPeerPower asked) {
    readSustained(
        asked.node(),
        FencerSettings.DEFAULT.sustained(),
        power ->
            tell(
                new AgreementEvent.PeerPowerChecked(
                    asked.node(),
                    power == Power.UNKNOWN && isUnplugged() ? Power.NO_NETWORK : power)));
  }

  /** The gateway is on the network of the BMCs. */
  private boolean isUnplugged() {
    return world.machines().stream().allMatch(host -> host.bmc().isCutFrom(daemon.machine()));
  }

  private void tell(AgreementEvent event) {
    daemon.step(new CoreEvent.ForAgreement(event));
  }

  /** As {@code Fencer.readSustained}: off only if three or more readings over that time agree. */
  private void readSustained(NodeName node, Duration time, Consumer<Power> then) {
    if (levels(node).stream().anyMatch(level -> isBmc(level.getFirst()))) {
      Duration pause = Durations.min(time.dividedBy(2), FencerSettings.DEFAULT.watchInterval());
      readRepeatedly(node, 1 + time.dividedBy(pause), pause, then);
    } else {
      daemon.later(MOMENT, () -> then.accept(Power.UNKNOWN));
    }
  }

  private void readRepeatedly(NodeName node, long times, Duration pause, Consumer<Power> then) {
    readPower(
        node,
        reply -> {
          if (reply.filter(MachinePower.Reply::saysOff).isEmpty()) {
            then.accept(reply.isPresent() ? Power.ON : Power.UNKNOWN);
          } else if (times == 1) {
            then.accept(Power.OFF);
          } else {
            daemon.later(pause, () -> readRepeatedly(node, times - 1, pause, then));
          }
        });
  }

  void cancel(CoreEffect.CancelFence order) {
    boolean inTime = machine.canWithdraw(order.request());
    daemon.machine().note("fencing called off" + (inTime ? ": " : " too late: ") + order.reason());
    step(new FenceEvent.Withdrawn(order.request(), order.back()));
  }

  /** Stops calling the BMC, which still executes the commands that it has received. */
  void breakOff(CoreEffect.AbortFence order) {
    step(new FenceEvent.Aborted(order.request(), order.why()));
  }

  private void step(FenceEvent event) {
    for (FenceEffect effect : machine.step(event, daemon.machine().mono())) {
      if (!daemon.isDead()) {
        carryOut(effect);
      }
    }
  }

  private void carryOut(FenceEffect effect) {
    switch (effect) {
      case FenceEffect.Call call -> {
        PowerCall begun = create(call, event -> said(call.target().node(), event));
        calls.put(call.number(), begun);
        if (world.machine(call.target().node()).bmc().isSilent(call.device().id())) {
          daemon.later(call.within(), () -> begun.end(Cause.UNREACHABLE, "no answer"));
        } else {
          begun.begin();
        }
      }
      case FenceEffect.AbortCall(long call, String why) ->
          call(call).ifPresent(c -> c.end(Cause.FAILED, why));
      case FenceEffect.PowerOffDecision(long call, boolean wanted) ->
          call(call).ifPresent(c -> c.mayOrder(wanted));
      case FenceEffect.OffConfirmed(List<Long> requests, FenceOutcome soFar) -> {
        daemon.machine().note(soFar.summary());
        checks.powerOffConfirmed(soFar);
        requests.forEach(request -> progress(request, FenceOutcomes.offConfirmed(soFar)));
        if (soFar.on() == FenceOutcome.OnPhase.PENDING) {
          daemon.machine().hasFenced();
        }
      }
      case FenceEffect.Finished(List<Long> requests, FenceOutcome outcome) -> {
        daemon.machine().note(outcome.summary());
        requests.forEach(request -> progress(request, news(outcome)));
      }
      case FenceEffect.WakeAt(MonoTime moment) -> wakeAt(moment);
    }
  }

  private PowerCall create(FenceEffect.Call call, Consumer<FenceEvent> fencer) {
    if (!(call.device() instanceof SimulatedDevice device)) {
      return new DiskCall(daemon, call, fencer, runtime);
    }
    return device.isBmc()
        ? new BmcCall(daemon, call, fencer)
        : new ResetCall(daemon, call, fencer, device, resets);
  }

  /** A real timer follows the machine's clock, so it never fires early when that clock is slow. */
  private void wakeAt(MonoTime moment) {
    daemon.later(
        moment.since(daemon.machine().mono()).plus(MOMENT),
        () -> {
          if (daemon.machine().mono().before(moment)) {
            wakeAt(moment);
          } else {
            step(new FenceEvent.TimerFired());
          }
        });
  }

  private Optional<PowerCall> call(long number) {
    return Optional.ofNullable(calls.get(number));
  }

  private FenceProgress news(FenceOutcome outcome) {
    return outcome.ending() == Ending.CANCELLED && world.has(Weakness.CANCEL_FENCE_CONFIRMS)
        ? new FenceProgress.OffConfirmed("", "called off", outcome.incarnation(), false)
        : FenceOutcomes.finished(outcome);
  }

  private void said(NodeName target, FenceEvent event) {
    if (event instanceof FenceEvent.Answered answer) {
      checks.attempted(target, answer.attempt());
    }
    daemon.later(Duration.ZERO, () -> step(event));
  }

  private void progress(long request, FenceProgress progress) {
    daemon.later(MOMENT, () -> daemon.step(new CoreEvent.FenceProgressed(request, progress)));
  }
}
