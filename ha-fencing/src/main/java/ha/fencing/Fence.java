package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.Turns;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * One fence of one node, for all {@link MergedRequests} that were merged in it; its way is that of
 * {@link FenceStage}.
 */
final class Fence {
  /** A device ends by its own time-out. */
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
  private FenceStage stage = FenceStage.BEHIND;
  private Optional<FenceOutcome> confirmed = Optional.empty();
  private List<FenceDevice> confirmedBy = List.of();

  /** The life that is ended, or a later one that certainly ends with it. */
  private Incarnation life;

  /** A life heard later may have begun after the present reading. */
  private Incarnation heardBefore = Incarnation.UNKNOWN;

  /** The moment of the present step. */
  private MonoTime now;

  private MonoTime notBefore;

  /** Until then a device is only slow, and waits for no turn. */
  private MonoTime prompt;

  private List<List<FenceDevice>> levels;
  private int level = 1;
  private boolean lasting = true;
  private Duration backOff;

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
    this.levels = request.levels();
    this.backOff = settings.firstBackOff();
    this.now = now;
    this.notBefore = now;
    this.prompt = now;
  }

  // ---- requests --------------------------------------------------------------------------------

  /** Takes another request in, if it asks for the same and it is not too late. */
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

  /** Another request takes its place. */
  void supersede() {
    if (!requests.areOverruled()) {
      Ending ending = isUntouched() ? Ending.CANCELLED : Ending.SUPERSEDED;
      requests.stop(ending, "another request took its place");
      endIdleCalls();
    }
  }

  /** Whether all have withdrawn before any device was told anything. */
  private boolean isUntouched() {
    return requests.stop().equals(Optional.of(Ending.CANCELLED)) && orders.areNone();
  }

  /** Whether a request can still be withdrawn as if it had never been. */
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
      FenceOutcome alone =
          outcome(
              Ending.CANCELLED, OnPhase.NOT_ASKED, "was not fenced for this request: withdrawn");
      effects.accept(new FenceEffect.Finished(List.of(number), alone));
    } else {
      requests.withdraw(number, Incarnation.UNKNOWN);
      endIdleCalls();
    }
  }

  /** Devices that have got no order have nothing to do any more. */
  private void endIdleCalls() {
    if (orders.areNone()) {
      calls.giveUp("withdrawn before anything was switched");
    }
  }

  private boolean isStopped() {
    return requests.stop().isPresent();
  }

  private boolean isOnOnly() {
    return request.mode() == FenceMode.ON;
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
        calls.giveUp("broken off: " + e.why());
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
      // Until a device has to answer, or time to pass.
    }
  }

  boolean isWaitingFor(long call) {
    return calls.areWaitingFor(call);
  }

  /** Moments at which there may be something to do. */
  Stream<MonoTime> moments() {
    return Stream.of(notBefore, requests.inTurn(now), requests.delayEnd(), requests.deadline());
  }

  /**
   * The last question before each order to switch off: whether somebody still wants that. Where the
   * device did not answer at once, the answer comes in a turn of this node.
   */
  private void answerThoseAboutToOrder() {
    boolean wanted = !isStopped();
    if (wanted && !now.before(prompt) && now.before(requests.inTurn(now))) {
      return;
    }
    for (FenceDevice device : calls.mayOrder(wanted)) {
      if (wanted) {
        orders.give(device.id(), now.plus(settings.lateness()));
      }
    }
  }

  /** Does what is due; false if there is nothing. */
  private boolean advance() {
    return switch (stage) {
      case BEHIND -> begin();
      case DELAYED -> watch();
      case SWITCHING_OFF -> switchOff();
      case LATE -> readLate();
      case SWITCHING_ON -> switchOn();
      case VERIFYING, OVER -> false;
    };
  }

  /** All devices that were called have answered. */
  private void conclude(List<FenceDevice> devices) {
    switch (stage) {
      case DELAYED -> {
        notBefore = now.plus(settings.watchInterval());
        if (calls.areOff(devices)) {
          off(devices);
        }
      }
      case SWITCHING_OFF -> orderedOff(devices);
      case VERIFYING -> verified(devices);
      case LATE ->
          levels.stream()
              .filter(calls::areOff)
              .findFirst()
              .ifPresentOrElse(this::off, this::awaitOrders);
      case SWITCHING_ON -> orderedOn(devices);
      case BEHIND, OVER -> throw new IllegalStateException("no device was called: " + stage);
    }
  }

  private void call(Step step, List<FenceDevice> devices, Duration longest) {
    heardBefore = requests.heard();
    calls.begin(level, step, devices, longest);
  }

  // ---- off -------------------------------------------------------------------------------------

  private boolean begin() {
    if (former.isPresent() && !former.get().isOver()) {
      return false;
    }
    former.ifPresent(f ->
        orders.takeOver(f.orders, f.confirmed.isPresent(), f.requests.mode() == FenceMode.REBOOT));
    if (isOnOnly()) {
      beginSwitchingOn(levels);
    } else if (levels.isEmpty()) {
      finishInVain("the node has no fence device");
    } else {
      stage = FenceStage.DELAYED;
    }
    return true;
  }

  private boolean watch() {
    if (isStopped()) {
      notOff();
    } else if (!now.before(requests.delayEnd())) {
      stage = FenceStage.SWITCHING_OFF;
      notBefore = now;
      prompt = now.plus(Turns.PROMPT);
    } else if (now.before(notBefore)) {
      return false;
    } else {
      Duration left = requests.delayEnd().since(now);
      call(Step.WATCH, levels.getFirst(), Durations.min(left, settings.readTimeout()));
    }
    return true;
  }

  private boolean switchOff() {
    if (isStopped() || !now.before(requests.deadline())) {
      awaitOrders();
      return true;
    }
    if (now.before(notBefore)) {
      return false;
    }
    if (isLimited()) {
      awaitOrders();
    } else {
      // No level may use up the time of those after it.
      Duration left = requests.deadline().since(now);
      call(Step.OFF, levels.get(level - 1), left.dividedBy(levels.size() - level + 1));
    }
    return true;
  }

  private boolean isLimited() {
    return report.limited(budget.objection(life, level == 1, now));
  }

  private void orderedOff(List<FenceDevice> devices) {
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

  /** Several supplies: the node is off only when all of them are off at one time. */
  private void verify(List<FenceDevice> devices) {
    orders.owePower(devices);
    stage = FenceStage.VERIFYING;
    call(Step.VERIFY, devices, settings.readTimeout());
  }

  private void verified(List<FenceDevice> devices) {
    boolean off = calls.areOff(devices);
    life = off && heardBefore.newerThan(life) ? heardBefore : life;
    if (off || devices.size() == 1) {
      confirm(devices);
    } else {
      stage = FenceStage.SWITCHING_OFF;
      nextLevel();
    }
  }

  private void nextLevel() {
    lasting &= !calls.any(cause -> !cause.off() && !cause.lasting());
    if (level < levels.size()) {
      level++;
      return;
    }
    notBefore = requests.inTurn(now.plus(lasting ? settings.lastingBackOff() : backOff));
    backOff = Durations.min(backOff.multipliedBy(2), settings.lastBackOff());
    level = 1;
    lasting = true;
  }

  /**
   * What a device was told last it may still do: who is let in before that loses its power a moment
   * later.
   */
  private void awaitOrders() {
    stage = FenceStage.LATE;
    notBefore = now.plus(settings.watchInterval()).min(orders.end());
    if (orders.open().isEmpty() || !now.before(orders.end())) {
      notOff();
    }
  }

  private boolean readLate() {
    if (requests.areOverruled()) {
      notOff();
    } else if (!isStopped() && now.before(requests.deadline()) && !isLimited()) {
      stage = FenceStage.SWITCHING_OFF;
      notBefore = requests.inTurn(now);
    } else if (now.before(notBefore)) {
      return false;
    } else {
      call(Step.WATCH, orders.open(), settings.readTimeout());
    }
    return true;
  }

  /** These were read as off. For a life that was heard since then that says nothing yet. */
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
    confirmedBy = devices;
    requests.settleMode();
    boolean returns = !requests.areOverruled() && requests.mode() == FenceMode.REBOOT;
    FenceOutcome soFar =
        outcome(Ending.CONFIRMED, returns ? OnPhase.PENDING : OnPhase.NOT_ASKED, report.off());
    confirmed = Optional.of(soFar);
    effects.accept(new FenceEffect.OffConfirmed(requests.numbers(), soFar));
    if (returns) {
      beginSwitchingOn(List.of(orders.toSwitchOn()));
    } else {
      finish(Ending.CONFIRMED, OnPhase.NOT_ASKED, report.off() + "; it stays off");
    }
  }

  /** Nobody waits any more. Who may be off although nobody wants it is switched on. */
  private void notOff() {
    orders.owePower(orders.open());
    if (report.endingInVain() == Ending.CANCELLED && !orders.toSwitchOn().isEmpty()) {
      requests.settleMode();
      beginSwitchingOn(List.of(orders.toSwitchOn()));
    } else {
      finishInVain(report.whyInVain());
    }
  }

  // ---- on --------------------------------------------------------------------------------------

  /** What cut the node off from its disks is left to the node itself, once it has joined. */
  private void beginSwitchingOn(List<List<FenceDevice>> devices) {
    stage = FenceStage.SWITCHING_ON;
    level = 1;
    notBefore = now;
    levels =
        devices.stream()
            .map(all -> all.stream().filter(d -> !d.unfences()).toList())
            .filter(all -> !all.isEmpty())
            .toList();
  }

  private boolean switchOn() {
    if (levels.isEmpty()) {
      finishOn(true);
    } else if (requests.areOverruled() || (isOnOnly() && isStopped())) {
      finishOn(false);
    } else if (now.before(notBefore)) {
      return false;
    } else {
      call(Step.ON, levels.get(level - 1), ITS_OWN);
    }
    return true;
  }

  /**
   * Tried for as long as the fence may last: nobody else would switch the node on again. And again
   * where a device may come to a second order only now.
   */
  private void orderedOn(List<FenceDevice> devices) {
    boolean on = devices.stream().allMatch(d -> calls.has(d, Cause.ON_CONFIRMED));
    MonoTime next = now.plus(settings.lastBackOff());
    if (on && orders.mayRepeat(now) && !requests.areOverruled()) {
      notBefore = next.min(orders.end());
    } else if (on) {
      finishOn(true);
    } else if (level < levels.size()) {
      level++;
    } else if (next.before(requests.deadline())) {
      level = 1;
      notBefore = next;
    } else {
      finishOn(false);
    }
  }

  private void finishOn(boolean on) {
    if (confirmed.isPresent()) {
      String how = on ? "switched on again" : "switching on again failed: " + report.failures();
      finish(Ending.CONFIRMED, on ? OnPhase.DONE : OnPhase.FAILED, report.off() + "; " + how);
    } else if (!isOnOnly()) {
      finishInVain(report.whyInVain() + "; " + report.failures());
    } else if (!on) {
      finishInVain(report.whyInVain());
    } else if (levels.isEmpty()) {
      finish(Ending.CONFIRMED, OnPhase.DONE, "was cut off, not switched off");
    } else {
      confirmedBy = levels.get(level - 1);
      finish(Ending.CONFIRMED, OnPhase.DONE, "is on, read back by " + FenceReport.BY);
    }
  }

  // ---- the end ---------------------------------------------------------------------------------

  private void finishInVain(String why) {
    String what = isOnOnly() ? "was not switched on: " : "was not fenced: ";
    finish(report.endingInVain(), OnPhase.NOT_ASKED, what + why);
  }

  private void finish(Ending ending, OnPhase on, String text) {
    stage = FenceStage.OVER;
    effects.accept(new FenceEffect.Finished(requests.numbers(), outcome(ending, on, text)));
  }

  private FenceOutcome outcome(Ending ending, OnPhase on, String text) {
    return report.outcome(life, ending, confirmedBy, on, text, now);
  }
}
