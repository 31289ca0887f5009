package ha.fencing;

import ha.fencing.FenceEvent.AboutToPowerOff;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.plan.PlannedAction.FenceMode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** Runs the fence state machine with fake devices in virtual time, and logs the events. */
final class VirtualFencer {
  private static final Duration WORK = Duration.ofMillis(100);
  private static final Duration SILENCE = Duration.ofSeconds(5);

  /** How a device handles a power-off command. */
  enum Mood {
    WELL,
    /** Answers nothing and does nothing. */
    SILENT,
    /** Rejects the password. */
    REFUSING,
    /** Receives the command, and reports a failure immediately. */
    FAILING,
    /** Accepts the command, and does nothing. */
    LYING,
    /** Accepts the command, and executes it 4 s later. */
    LATE
  }

  private record Entry(MonoTime at, long sequence, Runnable what) {}

  private final FenceMachine machine = new FenceMachine(FencerSettings.DEFAULT);
  private final PriorityQueue<Entry> queue =
      new PriorityQueue<>(Comparator.comparing(Entry::at).thenComparingLong(Entry::sequence));
  private final Map<Long, FenceEffect.Call> calls = new HashMap<>();
  private final Map<DeviceId, Mood> moods = new HashMap<>();
  private final Map<DeviceId, Boolean> on = new TreeMap<>();
  private final Map<Long, FenceOutcome> ends = new HashMap<>();
  private final List<String> diary = new ArrayList<>();
  private MonoTime now = new MonoTime(0);
  private long sequence;
  private Duration settle = Duration.ZERO;
  private Duration login = WORK;
  private MonoTime misreadsUntil = now;

  // ---- what tests do ---------------------------------------------------------------------------

  void mood(String device, Mood mood) {
    moods.put(new DeviceId(device), mood);
  }

  void login(Duration time) {
    login = time;
  }

  void settle(Duration time) {
    settle = time;
  }

  /** Readings report "off" for this long, regardless of the power. */
  void misread(Duration time) {
    misreadsUntil = now.plus(time);
  }

  void losePower(String device) {
    on.put(new DeviceId(device), false);
  }

  /** Advances virtual time. */
  void pass(Duration time) {
    MonoTime until = now.plus(time);
    while (!queue.isEmpty() && !until.before(queue.element().at())) {
      Entry next = queue.remove();
      now = next.at();
      next.what().run();
    }
    now = until;
  }

  /** Each string in {@code levels} lists the devices of one level, separated by spaces. */
  void request(long number, long incarnation, FenceMode mode, String... levels) {
    request(number, incarnation, mode, Duration.ZERO, Turns.ANY_TIME, levels);
  }

  void request(
      long number,
      long incarnation,
      FenceMode mode,
      Duration delay,
      Turns turns,
      String... levels) {
    List<List<FenceDevice>> devices = new ArrayList<>();
    for (String level : levels) {
      devices.add(List.of(level.split(" ")).stream().map(this::device).toList());
    }
    step(
        new FenceEvent.Requested(
            number,
            new FenceRequest(
                new NodeName("bob"),
                new Incarnation(incarnation),
                mode,
                devices,
                delay,
                turns,
                Duration.ofSeconds(60),
                "a test")));
  }

  /** Withdraws a request, and returns whether that was in time. */
  boolean withdraw(long number, long heard) {
    boolean inTime = machine.canWithdraw(number);
    step(new FenceEvent.Withdrawn(number, new Incarnation(heard)));
    return inTime;
  }

  void step(FenceEvent event) {
    machine.step(event, now).forEach(this::carryOut);
  }

  /** The power changes and notifications since the last call, with their times in seconds. */
  List<String> news() {
    List<String> news = List.copyOf(diary);
    diary.clear();
    return news;
  }

  boolean isOn(String device) {
    return on.getOrDefault(new DeviceId(device), true);
  }

  FenceOutcome end(long number) {
    FenceOutcome end = ends.get(number);
    if (end == null) {
      throw new AssertionError("request " + number + " has not ended: " + diary);
    }
    return end;
  }

  // ---- the world -------------------------------------------------------------------------------

  private FenceDevice device(String name) {
    DeviceId id = new DeviceId(name);
    on.putIfAbsent(id, true);
    return (FenceDevice)
        Proxy.newProxyInstance(
            FenceDevice.class.getClassLoader(),
            new Class<?>[] {FenceDevice.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "id" -> id;
                  case "timeout" -> Duration.ofSeconds(20);
                  case "readsPower" -> !name.equals("watchdog");
                  case "settle" -> settle;
                  case "unfences" -> name.startsWith("fabric");
                  case "equals" -> id.equals(((FenceDevice) arguments[0]).id());
                  case "hashCode" -> id.hashCode();
                  default -> throw new IllegalStateException("the machine calls no device itself");
                });
  }

  private void later(Duration delay, Runnable what) {
    queue.add(new Entry(now.plus(delay), sequence++, what));
  }

  private void note(String what) {
    diary.add("%.1f %s".formatted(now.nanos() / 1e9, what));
  }

  private void carryOut(FenceEffect effect) {
    switch (effect) {
      case FenceEffect.Call call -> {
        calls.put(call.number(), call);
        begin(call);
      }
      case FenceEffect.AbortCall(long call, String why) ->
          later(Duration.ZERO, () -> answer(call, FenceResult.failed(Cause.FAILED, why)));
      case FenceEffect.PowerOffDecision(long call, boolean wanted) -> {
        if (wanted) {
          switchOff(call);
        } else {
          answer(call, FenceResult.unwanted());
        }
      }
      case FenceEffect.OffConfirmed(List<Long> requests, FenceOutcome soFar) ->
          note("off " + requests + " life " + soFar.incarnation());
      case FenceEffect.Finished(List<Long> requests, FenceOutcome outcome) -> {
        note("end " + requests + " " + outcome.ending() + " " + outcome.on());
        requests.forEach(request -> ends.put(request, outcome));
      }
      case FenceEffect.WakeAt(MonoTime moment) ->
          later(moment.since(now), () -> step(new FenceEvent.TimerFired()));
    }
  }

  private FenceEffect.Call call(long number) {
    return Objects.requireNonNull(calls.get(number));
  }

  private Mood mood(long call) {
    return moods.getOrDefault(call(call).device().id(), Mood.WELL);
  }

  private void begin(FenceEffect.Call call) {
    long number = call.number();
    if (mood(number) == Mood.SILENT) {
      Duration silence = SILENCE.compareTo(call.within()) < 0 ? SILENCE : call.within();
      later(silence, () -> answer(number, FenceResult.failed(Cause.UNREACHABLE, "silent")));
    } else if (mood(number) == Mood.REFUSING) {
      later(WORK, () -> answer(number, FenceResult.failed(Cause.BAD_PASSWORD, "refused")));
    } else if (call.step() == FenceAttempt.Step.OFF) {
      later(login, () -> step(new AboutToPowerOff(number)));
      later(call.within(), () -> answer(number, FenceResult.failed(Cause.UNREACHABLE, "late")));
    } else if (login.compareTo(WORK) > 0 && login.compareTo(call.within()) > 0) {
      later(call.within(), () -> answer(number, FenceResult.failed(Cause.UNREACHABLE, "late")));
    } else {
      later(
          WORK,
          () -> {
            if (call.step() == FenceAttempt.Step.ON) {
              power(call.device().id(), true);
            }
            answer(number, new FenceResult(read(call), ha.fencing.device.PowerState.UNKNOWN, ""));
          });
    }
  }

  private Cause read(FenceEffect.Call call) {
    boolean misreads = now.before(misreadsUntil) && call.step() != FenceAttempt.Step.ON;
    return isOn(call.device().id().value()) && !misreads ? Cause.ON_CONFIRMED : Cause.ALREADY_OFF;
  }

  private void switchOff(long number) {
    FenceEffect.Call call = call(number);
    note("order " + call.device().id());
    if (!isOn(call.device().id().value())) {
      later(WORK, () -> answer(number, FenceResult.failed(Cause.ALREADY_OFF, "")));
      return;
    }
    switch (mood(number)) {
      case WELL ->
          later(
              WORK,
              () -> {
                power(call.device().id(), false);
                answer(number, FenceResult.failed(Cause.OFF_CONFIRMED, ""));
              });
      case LATE, LYING -> {
        if (mood(number) == Mood.LATE) {
          later(Duration.ofSeconds(4), () -> power(call.device().id(), false));
        }
        later(Duration.ofSeconds(2), () -> answer(number, FenceResult.failed(Cause.STILL_ON, "")));
      }
      case FAILING -> later(WORK, () -> answer(number, FenceResult.failed(Cause.FAILED, "")));
      case SILENT, REFUSING -> answer(number, FenceResult.failed(Cause.UNREACHABLE, "silent"));
    }
  }

  private void power(DeviceId device, boolean isOn) {
    if (on.put(device, isOn) != isOn) {
      note(device + (isOn ? " on" : " off"));
    }
  }

  private void answer(long number, FenceResult result) {
    FenceEffect.Call call = call(number);
    step(
        new FenceEvent.Answered(
            number,
            new FenceAttempt(
                call.level(), call.device().id(), call.step(), Instant.EPOCH, WORK, result)));
  }
}
