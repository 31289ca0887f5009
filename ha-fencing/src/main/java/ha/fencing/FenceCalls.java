package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.Durations;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** A fence's current group of parallel device calls, and their results. */
final class FenceCalls {
  private final Target target;
  private final LongSupplier numbers;
  private final Consumer<FenceEffect> effects;
  private final TreeMap<Long, FenceDevice> waiting = new TreeMap<>();
  private final TreeSet<Long> aboutToOrder = new TreeSet<>();
  private final Map<DeviceId, Cause> answers = new HashMap<>();
  private List<FenceDevice> devices = List.of();

  FenceCalls(Target target, LongSupplier numbers, Consumer<FenceEffect> effects) {
    this.target = target;
    this.numbers = numbers;
    this.effects = effects;
  }

  /** Starts the calls. Each is limited by both its device's timeout and {@code longest}. */
  void begin(int level, Step step, List<FenceDevice> called, Duration longest) {
    devices = called;
    answers.clear();
    for (FenceDevice device : called) {
      long number = numbers.getAsLong();
      waiting.put(number, device);
      Duration within = Durations.min(longest, device.timeout());
      effects.accept(new FenceEffect.Call(number, level, step, device, target, within));
    }
  }

  /** Fails all outstanding calls with the given reason. */
  void abortAll(String why) {
    waiting.keySet().forEach(call -> effects.accept(new FenceEffect.AbortCall(call, why)));
  }

  /** Whether all calls have finished. */
  boolean areFinished() {
    return waiting.isEmpty();
  }

  boolean areWaitingFor(long call) {
    return waiting.containsKey(call);
  }

  void answered(long call, FenceAttempt attempt) {
    waiting.remove(call);
    aboutToOrder.remove(call);
    answers.put(attempt.device(), attempt.result().cause());
  }

  boolean isAnyReady() {
    return !aboutToOrder.isEmpty();
  }

  void aboutToPowerOff(long call) {
    aboutToOrder.add(call);
  }

  /** Grants or denies the pending requests for permission to power off. Returns their devices. */
  List<FenceDevice> decidePowerOff(boolean wanted) {
    aboutToOrder.forEach(call -> effects.accept(new FenceEffect.PowerOffDecision(call, wanted)));
    List<FenceDevice> asked = aboutToOrder.stream().map(waiting::get).toList();
    aboutToOrder.clear();
    return asked;
  }

  /** In the order in which they were called. */
  List<FenceDevice> devices() {
    return devices;
  }

  boolean areOff(List<FenceDevice> some) {
    return some.stream().allMatch(d -> cause(d).filter(Cause::off).isPresent());
  }

  boolean has(FenceDevice device, Cause cause) {
    return cause(device).equals(Optional.of(cause));
  }

  boolean any(Predicate<Cause> what) {
    return answers.values().stream().anyMatch(what);
  }

  private Optional<Cause> cause(FenceDevice device) {
    return Optional.ofNullable(answers.get(device.id()));
  }
}
