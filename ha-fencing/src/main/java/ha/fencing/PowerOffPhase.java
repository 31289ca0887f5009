package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The first phase of a {@link Fence}. It waits for its turn, sends the power-off at each level, and
 * reads the power until the node is confirmed off or the fence gives up.
 */
final class PowerOffPhase {
  private final FenceRequest request;
  private final MergedRequests requests;
  private final FencerSettings settings;
  private final PowerOffLimit budget;
  private final FenceCalls calls;
  private final PowerOffCommands commands;
  private final FenceReport report;
  private final FenceLevels levels;
  private final PowerPolling polling;
  private final PowerOffTiming timing;
  private final OffReadings verifications = new OffReadings();
  private Consumer<List<FenceDevice>> onConfirmed = _ -> {};
  private Runnable onUnconfirmed = () -> {};
  private FenceStage stage = FenceStage.BEHIND;

  /** The incarnation being fenced, or a later one that is also confirmed off. */
  private Incarnation incarnation;

  /** The latest incarnation seen before the current reading. Later ones may have started since. */
  private Incarnation heardBefore = Incarnation.UNKNOWN;

  /** The time of the current step. */
  private MonoTime now;

  private MonoTime notBefore;

  /** When the running power-off calls are given up unless a device has answered. */
  private Optional<MonoTime> yieldAt = Optional.empty();

  PowerOffPhase(
      FenceRequest request,
      MergedRequests requests,
      FencerSettings settings,
      PowerOffLimit budget,
      FenceCalls calls,
      PowerOffCommands commands,
      FenceReport report,
      MonoTime now) {
    this.request = request;
    this.requests = requests;
    this.settings = settings;
    this.budget = budget;
    this.calls = calls;
    this.commands = commands;
    this.report = report;
    this.incarnation = request.incarnation();
    this.levels = new FenceLevels(request.levels(), settings);
    this.polling = new PowerPolling(settings);
    this.now = now;
    this.notBefore = now;
    this.timing = new PowerOffTiming(requests, now);
  }

  /**
   * Starts the phase, which ends with one call of one of the arguments.
   *
   * @param confirmed receives the devices that have confirmed the node off
   */
  void begin(Consumer<List<FenceDevice>> confirmed, Runnable unconfirmed) {
    onConfirmed = confirmed;
    onUnconfirmed = unconfirmed;
    stage = FenceStage.DELAYED;
  }

  FenceStage stage() {
    return stage;
  }

  Incarnation incarnation() {
    return incarnation;
  }

  /** The earliest time of the next power reading. */
  MonoTime notBefore() {
    return notBefore;
  }

  /** The other times at which this phase may need a wakeup. */
  Stream<MonoTime> wakeupTimes(MonoTime at) {
    return Stream.of(
        requests.inTurn(at),
        timing.sendAt(at),
        timing.loginAt(),
        yieldAt.orElse(requests.deadline()),
        requests.deadline());
  }

  /** The last check before each power-off: it must still be wanted, and in this node's turn. */
  void answerPowerOffRequests(MonoTime at) {
    now = at;
    if (calls.isAnyReady()) {
      yieldAt = Optional.empty();
    } else if (yieldAt.filter(end -> !now.before(end)).isPresent()) {
      yieldAt = Optional.empty();
      calls.abortAll("no answer in this node's turn, so the next level is tried");
    }
    boolean wanted = !requests.areStopped();
    if (wanted && !polling.isSustainedOff() && now.before(timing.sendAt(now))) {
      if (commands.isEmpty() && timing.isTooEarly(now)) {
        calls.decidePowerOff(false);
      }
      return;
    }
    for (FenceDevice device : calls.decidePowerOff(wanted)) {
      if (wanted) {
        commands.permit(device.id(), now.plus(settings.lateness()));
      }
    }
  }

  /** Performs the next due action. Returns false if there is none. */
  boolean advance(MonoTime at) {
    now = at;
    return switch (stage) {
      case DELAYED -> poll();
      case SWITCHING_OFF -> powerOff();
      case LATE -> awaitLate();
      case VERIFYING -> verifyAgain();
      case BEHIND, SWITCHING_ON, OVER -> throw new IllegalStateException("not started: " + stage);
    };
  }

  /** Handles the results after all called devices have answered. */
  void handleResults(List<FenceDevice> devices, MonoTime at) {
    now = at;
    switch (stage) {
      case DELAYED -> polled(devices);
      case SWITCHING_OFF -> powerOffAnswered(devices);
      case VERIFYING -> verified(devices);
      case LATE -> readLate();
      case BEHIND, SWITCHING_ON, OVER -> throw new IllegalStateException("not started: " + stage);
    }
  }

  private void call(Step step, List<FenceDevice> devices, Duration longest) {
    heardBefore = requests.returnedIncarnation();
    calls.begin(levels.number(), step, devices, longest);
  }

  /** Reads the power while no power-off may be sent: the node may be off already. */
  private boolean poll() {
    boolean waits = now.before(timing.loginAt());
    if (requests.areStopped() || (!waits && !now.before(requests.deadline()))) {
      awaitPendingCommands();
    } else if (polling.isSustainedOff() || !(waits || (polling.isUndecided() && isLimited()))) {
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

  private void polled(List<FenceDevice> devices) {
    timing.readingEnded(calls.areOff(devices), now);
    notBefore = now.plus(polling.add(calls, devices, now));
    if (polling.isSustainedOff() && commands.open().containsAll(devices)) {
      off(devices);
    }
  }

  private boolean powerOff() {
    if (requests.areStopped()
        || !now.before(requests.deadline())
        || (!polling.isSustainedOff() && isLimited())) {
      awaitPendingCommands();
    } else {
      yieldAt = timing.yieldAt(now, levels).filter(_ -> !polling.isSustainedOff());
      call(Step.OFF, levels.devices(), levels.share(requests.deadline().since(now)));
    }
    return true;
  }

  private boolean isLimited() {
    return report.limited(budget.objection(incarnation, levels.number() == 1, now));
  }

  private void powerOffAnswered(List<FenceDevice> devices) {
    yieldAt = Optional.empty();
    polling.clear();
    if (calls.any(cause -> cause == Cause.ALREADY_OFF)) {
      commands.effectWasNotSeen();
    }
    commands.addForPowerOn(
        devices.stream().filter(d -> calls.has(d, Cause.OFF_CONFIRMED)).toList());
    if (!commands.isEmpty() && calls.any(Cause::mayHaveActed)) {
      commands.markPending(devices);
      budget.record(incarnation, report.failures(), now);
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
    commands.addForPowerOn(devices);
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
    incarnation = hasNoPower && heardBefore.newerThan(incarnation) ? heardBefore : incarnation;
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
  private void awaitPendingCommands() {
    stage = FenceStage.LATE;
    notBefore = now.plus(settings.watchInterval()).min(commands.end());
    polling.clear();
    if (commands.open().isEmpty() || !now.before(commands.end())) {
      onUnconfirmed.run();
    }
  }

  private void readLate() {
    Optional<List<FenceDevice>> level = request.levels().stream().filter(calls::areOff).findFirst();
    if (level.isPresent()) {
      polled(level.get());
    } else {
      awaitPendingCommands();
    }
  }

  private boolean awaitLate() {
    if (requests.areOverruled()) {
      onUnconfirmed.run();
    } else if (!requests.areStopped() && now.before(requests.deadline()) && !isLimited()) {
      resumeForTurn(now);
    } else if (now.before(notBefore)) {
      return false;
    } else {
      call(Step.WATCH, commands.open(), settings.readTimeout());
    }
    return true;
  }

  /** Handles a reading of off. If a newer incarnation has appeared, reads the power again. */
  private void off(List<FenceDevice> devices) {
    if (requests.returnedIncarnation().newerThan(incarnation)) {
      verify(devices);
    } else {
      confirm(devices);
    }
  }

  private void confirm(List<FenceDevice> devices) {
    budget.confirmed();
    onConfirmed.accept(devices);
  }
}
