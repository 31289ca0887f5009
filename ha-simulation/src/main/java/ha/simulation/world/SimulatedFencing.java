package ha.simulation.world;

import ha.daemon.controller.ControllerEvent.FenceProgress;
import ha.daemon.controller.CoreEffect;
import ha.daemon.controller.CoreEvent;
import ha.daemon.controller.FenceOutcomes;
import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.FenceMachine;
import ha.fencing.FenceOutcome;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceRequest;
import ha.fencing.FencerSettings;
import ha.fencing.device.Cause;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementEvent.PeerPowerChecked.Power;
import ha.model.DeviceId;
import ha.model.MonoTime;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One daemon's fencing: the real machine, and simulated BMCs. */
final class SimulatedFencing {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final World world;
  private final SimulatedDaemon daemon;
  private final FenceMachine machine = new FenceMachine(FencerSettings.DEFAULT);
  private final Map<Long, BmcCall> calls = new TreeMap<>();

  SimulatedFencing(World world, SimulatedDaemon daemon) {
    this.world = world;
    this.daemon = daemon;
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
    step(
        new FenceEvent.Requested(
            order.request(),
            new FenceRequest(
                order.node(),
                order.incarnation(),
                order.mode(),
                List.of(List.of(new BmcDevice(new DeviceId(order.node() + "-bmc")))),
                order.delay(),
                order.turns(),
                TIMEOUT.plus(order.delay()),
                order.reason())));
  }

  /** No proof to the oracle: nothing may be taken over on this alone. */
  void read(AgreementEffect.ReadPower asked) {
    AgreementEvent off = new AgreementEvent.PowerIsOff(asked.node(), asked.incarnation());
    world
        .machine(asked.node())
        .bmc()
        .ask(
            daemon.machine(),
            MachinePower.Command.STATUS,
            reply -> {
              if (reply.equals(Optional.of(MachinePower.Reply.IS_OFF))) {
                world.counters().count("read as off early");
                daemon.post(() -> daemon.step(new CoreEvent.ForAgreement(off)));
              }
            });
  }

  void checkPeer(AgreementEffect.CheckPeerPower asked) {
    world
        .machine(asked.node())
        .bmc()
        .ask(
            daemon.machine(),
            MachinePower.Command.STATUS,
            reply -> {
              Power power =
                  reply
                      .map(r -> r == MachinePower.Reply.IS_OFF ? Power.OFF : Power.ON)
                      .orElse(Power.UNKNOWN);
              AgreementEvent answer = new AgreementEvent.PeerPowerChecked(asked.node(), power);
              daemon.post(() -> daemon.step(new CoreEvent.ForAgreement(answer)));
            });
  }

  void cancel(CoreEffect.CancelFence order) {
    boolean inTime = machine.isInTime(order.request());
    daemon.machine().note("fencing called off" + (inTime ? ": " : " too late: ") + order.reason());
    step(new FenceEvent.Withdrawn(order.request(), order.back()));
  }

  /** What the BMC was told it does all the same; nobody asks it any more. */
  void breakOff(CoreEffect.BreakOffFence order) {
    step(new FenceEvent.BrokenOff(order.request(), order.why()));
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
        BmcCall begun = new BmcCall(world, daemon, call, this::said);
        calls.put(call.number(), begun);
        begun.begin();
      }
      case FenceEffect.GiveUp(long call, String why) ->
          call(call).ifPresent(c -> c.end(Cause.FAILED, why));
      case FenceEffect.MayOrder(long call, boolean wanted) ->
          call(call).ifPresent(c -> c.mayOrder(wanted));
      case FenceEffect.OffConfirmed(List<Long> requests, FenceOutcome soFar) -> {
        daemon.machine().note(soFar.summary());
        requests.forEach(request -> progress(request, FenceOutcomes.offConfirmed(soFar)));
        if (soFar.on() == FenceOutcome.OnPhase.PENDING) {
          daemon.machine().hasFenced();
        }
      }
      case FenceEffect.Finished(List<Long> requests, FenceOutcome outcome) -> {
        daemon.machine().note(outcome.summary());
        requests.forEach(request -> progress(request, news(outcome)));
      }
      case FenceEffect.WakeAt(MonoTime moment) ->
          daemon.later(
              moment.since(daemon.machine().mono()).plus(MOMENT),
              () -> step(new FenceEvent.Woken()));
    }
  }

  private Optional<BmcCall> call(long number) {
    return Optional.ofNullable(calls.get(number));
  }

  private FenceProgress news(FenceOutcome outcome) {
    return outcome.ending() == Ending.CANCELLED && world.has(Weakness.CANCEL_FENCE_CONFIRMS)
        ? new FenceProgress.OffConfirmed("", "called off", outcome.incarnation(), false)
        : FenceOutcomes.finished(outcome);
  }

  private void said(FenceEvent event) {
    daemon.later(Duration.ZERO, () -> step(event));
  }

  private void progress(long request, FenceProgress progress) {
    daemon.later(MOMENT, () -> daemon.step(new CoreEvent.FenceProgressed(request, progress)));
  }
}
