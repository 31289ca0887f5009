package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * One fence operation on one node. It serves all of its {@link MergedRequests}, runs the {@link
 * PowerOffPhase} and the {@link PowerOnPhase}, and reports the outcome. {@link FenceStage} lists
 * the state transitions.
 */
final class Fence {
  /** Effectively unlimited, so that the device's own timeout applies. */
  private static final Duration ITS_OWN = Duration.ofDays(1);

  private final FenceRequest request;
  private final MergedRequests requests;
  private final FencerSettings settings;
  private final Optional<Fence> former;
  private final FenceCalls calls;
  private final Consumer<FenceEffect> effects;
  private final PowerOffCommands commands;
  private final FenceReport report;
  private final PowerOffPhase powerOff;
  private Optional<PowerOnPhase> powerOn = Optional.empty();
  private Optional<FenceOutcome> confirmed = Optional.empty();
  private boolean over;

  /** The time of the current step. */
  private MonoTime now;

  Fence(
      FenceEvent.Requested first,
      FencerSettings settings,
      PowerOffLimit budget,
      Optional<Fence> former,
      LongSupplier numbers,
      Consumer<FenceEffect> effects,
      MonoTime now) {
    this.request = first.request();
    this.requests = new MergedRequests(first, now);
    this.settings = settings;
    this.former = former;
    this.calls = new FenceCalls(request.target(), numbers, effects);
    this.effects = effects;
    this.commands = new PowerOffCommands(now);
    this.report = new FenceReport(request, requests, commands, now);
    this.now = now;
    this.powerOff =
        new PowerOffPhase(request, requests, settings, budget, calls, commands, report, now);
  }

  private FenceStage stage() {
    if (over) {
      return FenceStage.OVER;
    }
    return powerOn.isPresent() ? FenceStage.SWITCHING_ON : powerOff.stage();
  }

  // ---- requests --------------------------------------------------------------------------------

  /** Merges a compatible request into this fence, unless it is too late. */
  boolean tryMerge(FenceEvent.Requested other, MonoTime at) {
    FenceMode mode = other.request().mode();
    boolean same =
        other.request().incarnation().equals(request.incarnation())
            && (mode == FenceMode.ON) == isOnOnly();
    boolean comesBack =
        stage() == FenceStage.SWITCHING_ON
            && !isOnOnly()
            && (mode == FenceMode.OFF || confirmed.isEmpty());
    boolean ends = requests.areOverruled() || isUntouched() || isFinished();
    if (!same || comesBack || ends) {
      return false;
    }
    requests.add(other, at);
    confirmed.ifPresent(
        soFar -> effects.accept(new FenceEffect.OffConfirmed(List.of(other.number()), soFar)));
    return true;
  }

  /** Stops this fence because another request replaces it. */
  void supersede() {
    if (!requests.areOverruled()) {
      Ending ending = isUntouched() ? Ending.CANCELLED : Ending.SUPERSEDED;
      requests.stop(ending, "replaced by another request");
      endIdleCalls();
    }
  }

  /** Whether all requests were withdrawn before any power command was sent. */
  private boolean isUntouched() {
    return requests.stop().equals(Optional.of(Ending.CANCELLED)) && commands.isEmpty();
  }

  /** Whether the request can still be withdrawn without side effects. */
  boolean canWithdraw(long number) {
    return requests.want(number)
        && !requests.areOverruled()
        && commands.isEmpty()
        && confirmed.isEmpty();
  }

  private void withdraw(long number, Incarnation heard) {
    if (!canWithdraw(number)) {
      requests.withdraw(number, heard);
    } else if (requests.numbers().size() > 1) {
      requests.remove(number);
      FenceOutcome alone = report.withdrawn(incarnation(), now);
      effects.accept(new FenceEffect.Finished(List.of(number), alone));
    } else {
      requests.withdraw(number, Incarnation.UNKNOWN);
      endIdleCalls();
    }
  }

  /** Cancels the running device calls if no power command has been sent. */
  private void endIdleCalls() {
    if (commands.isEmpty()) {
      calls.abortAll("canceled before any power command was sent");
    }
  }

  boolean isOnOnly() {
    return request.mode() == FenceMode.ON;
  }

  /** The incarnation that this fence is for. */
  Incarnation incarnation() {
    return powerOff.incarnation();
  }

  /** Whether the node was confirmed off. */
  boolean isConfirmed() {
    return confirmed.isPresent();
  }

  boolean isFinished() {
    return over;
  }

  // ---- events ----------------------------------------------------------------------------------

  void step(FenceEvent event, MonoTime at) {
    now = at;
    switch (event) {
      case FenceEvent.Withdrawn e when requests.have(e.number()) -> withdraw(e.number(), e.back());
      case FenceEvent.Aborted e when requests.have(e.number()) -> {
        requests.stop(Ending.BROKEN_OFF, e.why());
        calls.abortAll("interrupted: " + e.why());
      }
      case FenceEvent.Closed ignored when stage().compareTo(FenceStage.SWITCHING_OFF) < 0 -> {
        requests.withdrawAll();
        endIdleCalls();
      }
      case FenceEvent.AboutToPowerOff e when calls.areWaitingFor(e.call()) ->
          calls.aboutToPowerOff(e.call());
      case FenceEvent.Answered e when calls.areWaitingFor(e.call()) -> {
        report.add(e.attempt());
        calls.answered(e.call(), e.attempt());
        if (calls.areFinished()) {
          handleResults(calls.devices());
        }
      }
      default -> {}
    }
    powerOff.answerPowerOffRequests(now);
    while (calls.areFinished() && advance()) {
      // Advance until the fence must wait for a device or a timer.
    }
  }

  boolean isWaitingFor(long call) {
    return calls.areWaitingFor(call);
  }

  /** The times at which this fence may need a wakeup. */
  Stream<MonoTime> wakeupTimes() {
    return Stream.concat(
        Stream.of(powerOn.map(PowerOnPhase::notBefore).orElse(powerOff.notBefore())),
        powerOff.wakeupTimes(now));
  }

  /** Performs the next due action. Returns false if there is none. */
  private boolean advance() {
    return switch (stage()) {
      case BEHIND -> begin();
      case DELAYED, SWITCHING_OFF, LATE, VERIFYING -> powerOff.advance(now);
      case SWITCHING_ON -> powerOn(powerOn.orElseThrow());
      case OVER -> false;
    };
  }

  /** Handles the results after all called devices have answered. */
  private void handleResults(List<FenceDevice> devices) {
    switch (stage()) {
      case DELAYED, SWITCHING_OFF, LATE, VERIFYING -> powerOff.handleResults(devices, now);
      case SWITCHING_ON -> powerOnAnswered(devices);
      case BEHIND, OVER -> throw new IllegalStateException("no device was called: " + stage());
    }
  }

  // ---- off -------------------------------------------------------------------------------------

  private boolean begin() {
    if (former.isPresent() && !former.get().isFinished()) {
      return false;
    }
    former.ifPresent(f ->
        commands.takeOver(
            f.commands, f.confirmed.isPresent(), f.requests.mode() == FenceMode.REBOOT));
    if (isOnOnly()) {
      beginPowerOn(PowerOnPhase.powerLevels(request.levels()).orElse(request.levels()));
    } else if (request.levels().isEmpty()) {
      finish(report.unconfirmed(incarnation(), "the node has no fence device", now));
    } else {
      powerOff.begin(this::confirm, this::finishUnconfirmed);
    }
    return true;
  }

  private void confirm(List<FenceDevice> devices) {
    commands.addForPowerOn(devices);
    report.confirmedBy(devices);
    requests.settleMode();
    boolean returns = !requests.areOverruled() && requests.mode() == FenceMode.REBOOT;
    FenceOutcome soFar =
        report.off(incarnation(), returns ? OnPhase.PENDING : OnPhase.NOT_ASKED, "", now);
    confirmed = Optional.of(soFar);
    effects.accept(new FenceEffect.OffConfirmed(requests.numbers(), soFar));
    if (returns) {
      beginPowerOn(PowerOnPhase.levelsAfterFence(request.levels(), commands));
    } else {
      finish(report.off(incarnation(), OnPhase.NOT_ASKED, "; it stays off", now));
    }
  }

  /** Ends an unconfirmed fence. If it was canceled, restores any power that it may have cut. */
  private void finishUnconfirmed() {
    commands.addForPowerOn(commands.open());
    requests.settleMode();
    boolean returns =
        report.unconfirmedEnding() == Ending.CANCELLED && requests.mode() != FenceMode.OFF;
    if (returns && !commands.toPowerOn().isEmpty()) {
      beginPowerOn(List.of(commands.toPowerOn()));
    } else {
      finish(report.unconfirmed(incarnation(), report.whyUnconfirmed(), now));
    }
  }

  // ---- on --------------------------------------------------------------------------------------

  private void beginPowerOn(List<List<FenceDevice>> devices) {
    powerOn = Optional.of(new PowerOnPhase(devices, commands, commands.earliestPowerOn(now)));
  }

  private boolean powerOn(PowerOnPhase phase) {
    if (phase.isEmpty()) {
      finishOn(true);
    } else if (requests.areOverruled() || (isOnOnly() && requests.areStopped())) {
      finishOn(false);
    } else if (now.before(phase.notBefore())) {
      return false;
    } else {
      calls.begin(phase.level(), Step.ON, phase.devices(), ITS_OWN);
    }
    return true;
  }

  private void powerOnAnswered(List<FenceDevice> devices) {
    boolean on = devices.stream().allMatch(d -> calls.has(d, Cause.ON_CONFIRMED));
    MonoTime retryAt = now.plus(settings.lastBackOff());
    PowerOnPhase.Next next = powerOn.orElseThrow().answered(on, now, retryAt, requests.deadline());
    if (next != PowerOnPhase.Next.RETRY || (on && requests.areOverruled())) {
      finishOn(on);
    }
  }

  private void finishOn(boolean on) {
    finish(report.afterPowerOn(incarnation(), powerOn.orElseThrow(), on, now));
  }

  private void finish(FenceOutcome outcome) {
    over = true;
    effects.accept(new FenceEffect.Finished(requests.numbers(), outcome));
  }
}
