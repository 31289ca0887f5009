package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.NodeDeviceChecks.DeviceCheck;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Executes fence requests. It drives a {@link FenceMachine} with the real clock, and runs each
 * device call on its own thread. Thread-safe. Only {@link #check}, {@link #read} and {@link
 * #readSustained} block.
 */
public final class Fencer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Fencer.class);

  private final FenceMachine machine;
  private final LongSupplier nanoTime;
  private final BiConsumer<NodeName, FenceAttempt> attempts;
  private final Map<Long, FenceProgress> listeners = new ConcurrentHashMap<>();
  private final Map<Long, DeviceCall> calls = new ConcurrentHashMap<>();
  private final Map<Long, CompletableFuture<Boolean>> aboutToOrder = new ConcurrentHashMap<>();

  /** Executes all effects in order. */
  private final Executor thread =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("fencer").factory());

  private long requests;
  private boolean closed;

  /**
   * Creates a fencer.
   *
   * @param attempts receives the result of each power-off attempt while the fence is still running;
   *     must not block or throw
   */
  public Fencer(FencerSettings settings, BiConsumer<NodeName, FenceAttempt> attempts) {
    this(settings, attempts, System::nanoTime);
  }

  Fencer(
      FencerSettings settings, BiConsumer<NodeName, FenceAttempt> attempts, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.machine = new FenceMachine(settings);
    this.attempts = attempts;
  }

  /**
   * Starts a fence.
   *
   * @throws IllegalStateException after {@link #close}
   */
  public synchronized FenceHandle fence(FenceRequest request, FenceProgress progress) {
    if (closed) {
      throw new IllegalStateException("the fencer is closed");
    }
    long number = ++requests;
    listeners.put(number, progress);
    step(new FenceEvent.Requested(number, request));
    return new Handle(number);
  }

  private final class Handle implements FenceHandle {
    private final long number;

    Handle(long number) {
      this.number = number;
    }

    @Override
    public boolean cancel(Incarnation back) {
      synchronized (Fencer.this) {
        boolean inTime = machine.canWithdraw(number);
        step(new FenceEvent.Withdrawn(number, back));
        return inTime;
      }
    }

    @Override
    public void abort(String why) {
      step(new FenceEvent.Aborted(number, why));
    }
  }

  private synchronized void step(FenceEvent event) {
    List<FenceEffect> effects = machine.step(event, new MonoTime(nanoTime.getAsLong()));
    thread.execute(() -> effects.forEach(this::execute));
  }

  void timerFired() {
    step(new FenceEvent.TimerFired());
  }

  private void execute(FenceEffect effect) {
    switch (effect) {
      case FenceEffect.Call call -> call(call);
      case FenceEffect.AbortCall(long call, String why) -> {
        DeviceCall given = calls.remove(call);
        if (given != null) {
          given.abort(why);
        }
      }
      case FenceEffect.PowerOffDecision(long call, boolean wanted) -> {
        CompletableFuture<Boolean> waiting = aboutToOrder.remove(call);
        if (waiting != null) {
          waiting.complete(wanted);
        }
      }
      case FenceEffect.OffConfirmed(List<Long> numbers, FenceOutcome soFar) ->
          numbers.forEach(
              number -> notifyListener(listeners.get(number), l -> l.offConfirmed(soFar)));
      case FenceEffect.Finished(List<Long> numbers, FenceOutcome outcome) -> {
        LOG.info("{}", outcome.summary());
        numbers.forEach(
            number -> notifyListener(listeners.remove(number), l -> l.finished(outcome)));
      }
      case FenceEffect.WakeAt(MonoTime moment) ->
          CompletableFuture.delayedExecutor(
                  moment.nanos() - nanoTime.getAsLong(), TimeUnit.NANOSECONDS, thread)
              .execute(this::timerFired);
    }
  }

  private static void notifyListener(
      @Nullable FenceProgress listener, Consumer<FenceProgress> what) {
    try {
      if (listener != null) {
        what.accept(listener);
      }
    } catch (RuntimeException e) {
      LOG.error("Bug: a fence listener failed", e);
    }
  }

  // ---- devices ---------------------------------------------------------------------------------

  private void call(FenceEffect.Call call) {
    DeviceCall begun =
        new DeviceCall(
            call.level(),
            call.step(),
            call.device(),
            call.within(),
            deadline -> operate(call, deadline));
    calls.put(call.number(), begun);
    var _ = begun.attempt().thenAccept(answer -> thread.execute(() -> answered(call, answer)));
  }

  private void answered(FenceEffect.Call call, FenceAttempt answer) {
    LOG.atLevel(call.step() == Step.OFF ? Level.INFO : Level.DEBUG)
        .log("{}: {}", call.target(), answer);
    boolean awaited = calls.remove(call.number()) != null;
    step(new FenceEvent.Answered(call.number(), answer));
    if (awaited && call.step() == Step.OFF && answer.result().cause() != Cause.CANCELLED) {
      attempts.accept(call.target().node(), answer);
    }
  }

  private FenceResult operate(FenceEffect.Call call, Deadline limit) {
    FenceDevice device = call.device();
    return switch (call.step()) {
      case WATCH, VERIFY -> device.status(call.target(), limit);
      case OFF -> device.off(call.target(), limit, () -> mayPowerOff(call.number()));
      case ON -> device.on(call.target(), limit);
    };
  }

  private boolean mayPowerOff(long call) {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    aboutToOrder.put(call, answer);
    thread.execute(() -> step(new FenceEvent.AboutToPowerOff(call)));
    try {
      return answer.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Checks whether a node could be fenced now. Queries all devices in parallel without changing the
   * power state. Blocks until they answer or time out.
   */
  public NodeDeviceChecks check(NodeName node, List<List<FenceDevice>> levels, Deadline deadline) {
    Target target = new Target(node, Incarnation.UNKNOWN);
    Map<DeviceId, DeviceCall> begun = new HashMap<>();
    List<Supplier<DeviceCheck>> checks = new ArrayList<>();
    for (int i = 0; i < levels.size(); i++) {
      int level = i + 1;
      for (FenceDevice device : levels.get(i)) {
        DeviceCall call =
            begun.computeIfAbsent(
                device.id(),
                id ->
                    new DeviceCall(
                        level,
                        Step.WATCH,
                        device,
                        deadline.remaining(),
                        limit -> device.monitor(target, limit)));
        checks.add(() -> {
          FenceAttempt answer = call.attempt().join();
          return new DeviceCheck(level, answer.device(), answer.result(), answer.took());
        });
      }
    }
    return new NodeDeviceChecks(node, checks.stream().map(Supplier::get).toList());
  }

  /**
   * Reads a node's power state from one level of devices, and blocks meanwhile. The result is on if
   * any device reports on. It is off only if all devices repeatedly report off for both {@code
   * time} and their settle time.
   */
  public static FenceResult readSustained(
      Target target, List<FenceDevice> devices, Duration time, Deadline deadline) {
    OffReadings readings = new OffReadings();
    Duration pause = devices.stream().map(FenceDevice::settle).reduce(time, Durations::max);
    while (true) {
      List<FenceResult> results = read(target, devices, deadline);
      if (!results.stream().allMatch(FenceResult::off)) {
        return results.stream()
            .filter(result -> !result.off())
            .max(Comparator.comparing(result -> result.power() == PowerState.ON))
            .orElseThrow();
      }
      readings.add(true, new MonoTime(System.nanoTime()));
      if (readings.areSustained(time, devices)) {
        return results.getFirst();
      }
      if (deadline.passed()) {
        return FenceResult.failed(
            Cause.TIMEOUT, "the power was reported as off, but not for long enough");
      }
      LockSupport.parkNanos(
          Durations.min(pause.dividedBy(2), FencerSettings.DEFAULT.watchInterval()).toNanos());
    }
  }

  /** Reads the node's power state from all of the devices in parallel. */
  public static List<FenceResult> read(
      Target target, List<FenceDevice> devices, Deadline deadline) {
    List<DeviceCall> begun =
        devices.stream()
            .map(device ->
                new DeviceCall(
                    1,
                    Step.WATCH,
                    device,
                    deadline.remaining(),
                    limit -> device.status(target, limit)))
            .toList();
    return begun.stream().map(call -> call.attempt().join().result()).toList();
  }

  /** Rejects new requests, and withdraws those that are still waiting to power off. */
  @Override
  public synchronized void close() {
    closed = true;
    step(new FenceEvent.Closed());
  }
}
