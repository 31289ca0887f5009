package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.model.Durations;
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
 * One fence operation on one node, which serves all of its {@link MergedRequests}. {@link
 * FenceStage} lists the state transitions.
 */
final class Fence {
  /** Effectively unlimited, so that the device's own timeout applies. */
  private static final Duration ITS_OWN = Duration.ofDays(1);

  private final FenceRequest request;
  private final MergedRequests requests;
  private final FencerSettings settings;
  private final PowerOffLimit budget;
  private final Optional<Fence> former;
  private final FenceCalls calls;
  private final Consumer<FenceEffect> effects;
  private final PowerOffOrders orders;
  private final FenceReport report;
  private final FenceLevels levels;
  private final PowerWatch watch;
  private final PowerOffTiming timing;
  private final OffReadings verifications = new OffReadings();
  private FenceStage stage = FenceStage.BEHIND;
  private Optional<FenceOutcome> confirmed = Optional.empty();

  /** The incarnation being fenced, or a later one that is also confirmed off. */
  private Incarnation life;

  /** The latest incarnation seen before the current reading. Later ones may have started since. */
  private Incarnation heardBefore = Incarnation.UNKNOWN;

  /** The time of the current step. */
  private MonoTime now;

  private MonoTime notBefore;

  private Optional<PowerOnPhase> powerOn = Optional.empty();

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
    this.budget = budget;
    this.former = former;
    this.calls = new FenceCalls(request.target(), numbers, effects);
    this.effects = effects;
    this.orders = new PowerOffOrders(now);
    this.report = new FenceReport(request, requests, orders, now);
    this.life = request.incarnation();
    this.levels = new FenceLevels(request.levels(), settings);
    this.watch = new PowerWatch(settings);
    this.now = now;
    this.notBefore = now;
    this.timing = new PowerOffTiming(requests, now);
  }

  // ---- requests --------------------------------------------------------------------------------

  /** Merges a compatible request into this fence, unless it is too late. */
  boolean joins(FenceEvent.Requested other, MonoTime at) {
    FenceMode mode = other.request().mode();
    boolean same =
        other.request().incarnation().equals(request.incarnation())
            && (mode == FenceMode.ON) == isOnOnly();
    boolean comesBack =
        stage == FenceStage.SWITCHING_ON
            && !isOnOnly()
            && (mode == FenceMode.OFF || confirmed.isEmpty());
    boolean ends = requests.areOverruled() || isUntouched() || isOver();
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
    return requests.stop().equals(Optional.of(Ending.CANCELLED)) && orders.areNone();
  }

  /** Whether the request can still be withdrawn without side effects. */
  boolean isInTime(long number) {
    return requests.want(number)
        && !requests.areOverruled()
        && orders.areNone()
        && confirmed.isEmpty();
  }

  private void withdraw(long number, Incarnation heard) {
    if (!isInTime(number)) {
      requests.withdraw(number, heard);
    } else if (requests.numbers().size() > 1) {
      requests.remove(number);
      FenceOutcome alone = report.withdrawn(life, now);
      effects.accept(new FenceEffect.Finished(List.of(number), alone));
    } else {
      requests.withdraw(number, Incarnation.UNKNOWN);
      endIdleCalls();
    }
  }

  /** Cancels the running device calls if no power command has been sent. */
  private void endIdleCalls() {
    if (orders.areNone()) {
      calls.giveUp("canceled before any power command was sent");
    }
  }

  boolean isOnOnly() {
    return request.mode() == FenceMode.ON;
  }

  /** The incarnation that this fence is for. */
  Incarnation life() {
    return life;
  }

  /** Whether the node was confirmed off. */
  boolean isConfirmed() {
    return confirmed.isPresent();
  }

  boolean isOver() {
    return stage == FenceStage.OVER;
  }

  // ---- events ----------------------------------------------------------------------------------

  void step(FenceEvent event, MonoTime at) {
    now = at;
    switch (event) {
      case FenceEvent.Withdrawn e when requests.have(e.number()) -> withdraw(e.number(), e.back());
      case FenceEvent.BrokenOff e when requests.have(e.number()) -> {
        requests.stop(Ending.BROKEN_OFF, e.why());
        calls.giveUp("interrupted: " + e.why());
      }
      case FenceEvent.Closed ignored when stage.compareTo(FenceStage.SWITCHING_OFF) < 0 -> {
        requests.withdrawAll();
        endIdleCalls();
      }
      case FenceEvent.AboutToOrder e when calls.areWaitingFor(e.call()) ->
          calls.aboutToOrder(e.call());
      case FenceEvent.Answered e when calls.areWaitingFor(e.call()) -> {
        report.add(e.attempt());
        calls.answered(e.call(), e.attempt());
        if (calls.areOver()) {
          conclude(calls.devices());
        }
      }
      default -> {}
    }
    answerThoseAboutToOrder();
    while (calls.areOver() && advance()) {
      // Advance until the fence must wait for a device or a timer.
    }
  }

  boolean isWaitingFor(long call) {
    return calls.areWaitingFor(call);
  }

  /** The times at which this fence may need a wakeup. */
  Stream<MonoTime> moments() {
    return Stream.of(
        powerOn.map(PowerOnPhase::notBefore).orElse(notBefore),
        requests.inTurn(now),
        timing.sendAt(now),
        timing.loginAt(),
        requests.deadline());
  }

  /** The last check before each power-off: it must still be wanted, and in this node's turn. */
  private void answerThoseAboutToOrder() {
    boolean wanted = !requests.areStopped();
    if (wanted && !watch.saysOff() && now.before(timing.sendAt(now))) {
      if (orders.areNone() && timing.isTooEarly(now)) {
        calls.mayOrder(false);
      }
      return;
    }
    for (FenceDevice device : calls.mayOrder(wanted)) {
      if (wanted) {
        orders.give(device.id(), now.plus(settings.lateness()));
      }
    }
  }

  /** Performs the next due action. Returns false if there is none. */
  private boolean advance() {
    return switch (stage) {
      case BEHIND -> begin();
      case DELAYED -> watch();
      case SWITCHING_OFF -> switchOff();
      case LATE -> awaitLate();
      case SWITCHING_ON -> switchOn(powerOn.orElseThrow());
      case VERIFYING -> verifyAgain();
      case OVER -> false;
    };
  }

  /** Handles the results after all called devices have answered. */
  private void conclude(List<FenceDevice> devices) {
    switch (stage) {
      case DELAYED -> watched(devices);
      case SWITCHING_OFF -> orderedOff(devices);
      case VERIFYING -> verified(devices);
      case LATE -> readLate();
      case SWITCHING_ON -> orderedOn(devices);
      case BEHIND, OVER -> throw new IllegalStateException("no device was called: " + stage);
    }
  }

  private void call(Step step, List<FenceDevice> devices, Duration longest) {
    heardBefore = requests.heard();
    calls.begin(powerOn.map(PowerOnPhase::level).orElse(levels.number()), step, devices, longest);
  }

  // ---- off -------------------------------------------------------------------------------------

  private boolean begin() {
    if (former.isPresent() && !former.get().isOver()) {
      return false;
    }
    former.ifPresent(f ->
        orders.takeOver(f.orders, f.confirmed.isPresent(), f.requests.mode() == FenceMode.REBOOT));
    if (isOnOnly()) {
      beginSwitchingOn(PowerOnPhase.powerLevels(request.levels()).orElse(request.levels()));
    } else if (request.levels().isEmpty()) {
      finish(report.inVain(life, "the node has no fence device", now));
    } else {
      stage = FenceStage.DELAYED;
    }
    return true;
  }

  /** Reads the power while no power-off may be sent: the node may be off already. */
  private boolean watch() {
    boolean waits = now.before(timing.loginAt());
    if (requests.areStopped() || (!waits && !now.before(requests.deadline()))) {
      awaitOrders();
    } else if (watch.saysOff() || !(waits || (watch.isUndecided() && isLimited()))) {
      stage = FenceStage.SWITCHING_OFF;
      timing.loginStarted();
    } else if (now.before(notBefore)) {
      return false;
    } else {
      Duration limit = settings.readTimeout();
      timing.readingStarted(now);
      call(
          Step.WATCH,
          levels.devices(),
          waits ? Durations.min(timing.loginAt().since(now), limit) : limit);
    }
    return true;
  }

  private void watched(List<FenceDevice> devices) {
    timing.readingEnded(calls.areOff(devices), now);
    notBefore = now.plus(watch.add(calls, devices, now));
    if (watch.saysOff() && orders.open().containsAll(devices)) {
      off(devices);
    }
  }

  private boolean switchOff() {
    if (requests.areStopped()
        || !now.before(requests.deadline())
        || (!watch.saysOff() && isLimited())) {
      awaitOrders();
    } else {
      call(Step.OFF, levels.devices(), levels.share(requests.deadline().since(now)));
    }
    return true;
  }

  private boolean isLimited() {
    return report.limited(budget.objection(life, levels.number() == 1, now));
  }

  private void orderedOff(List<FenceDevice> devices) {
    watch.clear();
    if (calls.any(cause -> cause == Cause.ALREADY_OFF)) {
      orders.effectWasNotSeen();
    }
    orders.owePower(devices.stream().filter(d -> calls.has(d, Cause.OFF_CONFIRMED)).toList());
    if (!orders.areNone() && calls.any(Cause::mayHaveActed)) {
      orders.leaveOpen(devices);
      budget.spend(life, report.failures(), now);
    }
    if (!calls.areOff(devices)) {
      nextLevel();
    } else if (devices.size() == 1) {
      off(devices);
    } else {
      verify(devices);
    }
  }

  /** With several power supplies, the node is off only if all are off at the same time. */
  private void verify(List<FenceDevice> devices) {
    orders.owePower(devices);
    stage = FenceStage.VERIFYING;
    verifications.clear();
    call(Step.VERIFY, devices, settings.readTimeout());
  }

  private boolean verifyAgain() {
    boolean due = !now.before(notBefore);
    if (due) {
      call(Step.VERIFY, calls.devices(), settings.readTimeout());
    }
    return due;
  }

  private void verified(List<FenceDevice> devices) {
    boolean off = calls.areOff(devices);
    verifications.add(off, now);
    if (off && !verifications.areSustained(Duration.ZERO, devices)) {
      // Quick readings in a row suffice unless the device has a settle time.
      boolean settles = devices.stream().anyMatch(device -> !device.settle().isZero());
      notBefore = settles ? now.plus(settings.watchInterval()) : now;
      return;
    }
    boolean hasNoPower = off && devices.stream().allMatch(FenceDevice::readsPower);
    life = hasNoPower && heardBefore.newerThan(life) ? heardBefore : life;
    if (off || devices.size() == 1) {
      confirm(devices);
    } else {
      stage = FenceStage.SWITCHING_OFF;
      nextLevel();
    }
  }

  private void nextLevel() {
    Optional<Duration> pause = levels.next(!calls.any(cause -> !cause.off() && !cause.lasting()));
    if (pause.isPresent()) {
      notBefore = now.plus(pause.get());
      resumeForTurn(notBefore);
    }
  }

  private void resumeForTurn(MonoTime earliest) {
    stage = FenceStage.DELAYED;
    timing.retry(earliest, now);
  }

  /**
   * Waits for pending power-off commands. A device may execute one late, and a node that rejoined
   * in the meantime would then lose power.
   */
  private void awaitOrders() {
    stage = FenceStage.LATE;
    notBefore = now.plus(settings.watchInterval()).min(orders.end());
    watch.clear();
    if (orders.open().isEmpty() || !now.before(orders.end())) {
      notOff();
    }
  }

  private void readLate() {
    Optional<List<FenceDevice>> level = request.levels().stream().filter(calls::areOff).findFirst();
    if (level.isPresent()) {
      watched(level.get());
    } else {
      awaitOrders();
    }
  }

  private boolean awaitLate() {
    if (requests.areOverruled()) {
      notOff();
    } else if (!requests.areStopped() && now.before(requests.deadline()) && !isLimited()) {
      resumeForTurn(now);
    } else if (now.before(notBefore)) {
      return false;
    } else {
      call(Step.WATCH, orders.open(), settings.readTimeout());
    }
    return true;
  }

  /** Handles a reading of off. If a newer incarnation has appeared, reads the power again. */
  private void off(List<FenceDevice> devices) {
    if (requests.heard().newerThan(life)) {
      verify(devices);
    } else {
      confirm(devices);
    }
  }

  private void confirm(List<FenceDevice> devices) {
    orders.owePower(devices);
    budget.confirmed();
    report.confirmedBy(devices);
    requests.settleMode();
    boolean returns = !requests.areOverruled() && requests.mode() == FenceMode.REBOOT;
    FenceOutcome soFar = report.off(life, returns ? OnPhase.PENDING : OnPhase.NOT_ASKED, "", now);
    confirmed = Optional.of(soFar);
    effects.accept(new FenceEffect.OffConfirmed(requests.numbers(), soFar));
    if (returns) {
      beginSwitchingOn(PowerOnPhase.levelsAfterFence(request.levels(), orders));
    } else {
      finish(report.off(life, OnPhase.NOT_ASKED, "; it stays off", now));
    }
  }

  /** Ends an unconfirmed fence. If it was canceled, restores any power that it may have cut. */
  private void notOff() {
    orders.owePower(orders.open());
    requests.settleMode();
    boolean returns = report.endingInVain() == Ending.CANCELLED && requests.mode() != FenceMode.OFF;
    if (returns && !orders.toSwitchOn().isEmpty()) {
      beginSwitchingOn(List.of(orders.toSwitchOn()));
    } else {
      finish(report.inVain(life, report.whyInVain(), now));
    }
  }

  // ---- on --------------------------------------------------------------------------------------

  private void beginSwitchingOn(List<List<FenceDevice>> devices) {
    stage = FenceStage.SWITCHING_ON;
    powerOn = Optional.of(new PowerOnPhase(devices, orders, orders.earliestPowerOn(now)));
  }

  private boolean switchOn(PowerOnPhase phase) {
    if (phase.isEmpty()) {
      finishOn(true);
    } else if (requests.areOverruled() || (isOnOnly() && requests.areStopped())) {
      finishOn(false);
    } else if (now.before(phase.notBefore())) {
      return false;
    } else {
      call(Step.ON, phase.devices(), ITS_OWN);
    }
    return true;
  }

  private void orderedOn(List<FenceDevice> devices) {
    boolean on = devices.stream().allMatch(d -> calls.has(d, Cause.ON_CONFIRMED));
    MonoTime retryAt = now.plus(settings.lastBackOff());
    PowerOnPhase.Next next = powerOn.orElseThrow().answered(on, now, retryAt, requests.deadline());
    if (next != PowerOnPhase.Next.RETRY || (on && requests.areOverruled())) {
      finishOn(on);
    }
  }

  private void finishOn(boolean on) {
    finish(report.afterPowerOn(life, powerOn.orElseThrow(), on, now));
  }

  private void finish(FenceOutcome outcome) {
    stage = FenceStage.OVER;
    effects.accept(new FenceEffect.Finished(requests.numbers(), outcome));
  }
}
