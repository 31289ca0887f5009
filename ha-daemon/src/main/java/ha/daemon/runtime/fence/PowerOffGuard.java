package ha.daemon.runtime.fence;

import ha.core.identity.DeviceFault;
import ha.core.identity.DeviceFault.Kind;
import ha.core.identity.LevelEvidence;
import ha.core.identity.PowerLevel;
import ha.daemon.blackbox.BlackBox;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a device that may belong to another server from fencing, and learns from each real
 * power-off. Thread-safe.
 */
final class PowerOffGuard {
  private static final Logger LOG = LoggerFactory.getLogger(PowerOffGuard.class);
  private static final Duration RECENT = Duration.ofSeconds(2);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  private final EvidenceStore store;
  private final SwapCheck swaps;
  private final Predicate<NodeName> speaks;

  /** Devices that just reported off, and so do not control this running node. */
  private final Map<Outlet, Deadline> recentlyOff = new ConcurrentHashMap<>();

  private volatile Optional<BlackBox> blackBox = Optional.empty();

  private record Outlet(DeviceId device, PowerLevel level) {}

  PowerOffGuard(EvidenceStore store, SwapCheck swaps, Predicate<NodeName> speaks) {
    this.store = store;
    this.swaps = swaps;
    this.speaks = speaks;
  }

  /** Records each power-off in this black box before it is sent. */
  void recordIn(BlackBox box) {
    blackBox = Optional.of(box);
  }

  /** The devices of one level, with a guard around those that switch power. */
  List<FenceDevice> around(Definitions definitions, NodeName node, List<FenceDevice> devices) {
    return PowerLevel.of(definitions, node, devices.stream().map(FenceDevice::id).toList())
        .map(level -> {
          List<FenceDevice> power =
              devices.stream().filter(d -> level.devices().contains(d.id())).toList();
          return devices.stream()
              .map(d -> power.contains(d) ? new GuardedDevice(d, level, power, this) : d)
              .toList();
        })
        .orElse(devices);
  }

  /** Rejects a reading of off from a level that must not be used. */
  FenceResult reading(GuardedDevice guarded, FenceResult result) {
    Outlet outlet = new Outlet(guarded.id(), guarded.level());
    if (!result.off()) {
      recentlyOff.remove(outlet);
      return result;
    }
    recentlyOff.put(outlet, Deadline.after(RECENT));
    return objection(guarded.level()).map(PowerOffGuard::refused).orElse(result);
  }

  private Optional<String> objection(PowerLevel level) {
    return store.get(level).objection(level);
  }

  private static FenceResult refused(String why) {
    return FenceResult.failed(Cause.BAD_CONFIGURATION, why);
  }

  /** Powers the node off, unless the device appears to belong to another server. Blocks. */
  FenceResult off(GuardedDevice guarded, Target target, Deadline deadline, BooleanSupplier wanted) {
    PowerLevel level = guarded.level();
    LevelEvidence evidence = store.get(level);
    Deadline readOff = recentlyOff.get(new Outlet(guarded.id(), level));
    boolean mayBeOwn = !evidence.hasProof() && (readOff == null || readOff.passed());
    Optional<String> objection =
        evidence.objection(level).or(() -> mayBeOwn ? swaps.objection(level) : Optional.empty());
    if (objection.isPresent()) {
      return refused(objection.get());
    }
    boolean test =
        evidence.trust() != LevelEvidence.Trust.TESTED
            && store.cluster().mayBeOnline(level.node())
            && speaks.test(level.node());
    FenceResult result = send(guarded, mayBeOwn, target, deadline, wanted);
    if (test && result.off()) {
      result = verified(guarded, target, result);
    }
    result.latency().ifPresent(took -> store.update(level, e -> e.timed(took, Instant.now())));
    return result.off() ? objection(level).map(PowerOffGuard::refused).orElse(result) : result;
  }

  private FenceResult send(
      GuardedDevice guarded,
      boolean mayBeOwn,
      Target target,
      Deadline deadline,
      BooleanSupplier wanted) {
    String what = "%.100s (to fence %s)".formatted(guarded.id(), target.node());
    Optional<String> unproven = Optional.of(guarded.level().key()).filter(_ -> mayBeOwn);
    AtomicBoolean recorded = new AtomicBoolean();
    BooleanSupplier recording =
        () -> {
          boolean sending = wanted.getAsBoolean();
          if (sending && !recorded.getAndSet(true)) {
            blackBox.ifPresent(box -> box.powerOffBegins(target.node(), what, unproven));
          }
          return sending;
        };
    FenceResult result = guarded.device().off(target, deadline, recording);
    if (recorded.get()) {
      blackBox.ifPresent(box -> box.powerOffEnded(what));
    }
    return result;
  }

  /** The node was online before the power-off, so it must be offline now. */
  private FenceResult verified(GuardedDevice guarded, Target target, FenceResult result) {
    PowerLevel level = guarded.level();
    NodeName node = level.node();
    boolean switched = result.cause() == Cause.OFF_CONFIRMED;
    if (swaps.isOffButOnline(node, guarded.all(), READ_TIMEOUT)) {
      DeviceFault fault = DeviceFault.of(switched ? Kind.MISSED_NODE : Kind.READS_OFF, node);
      store.update(level, evidence -> evidence.failed(fault));
      if (switched) {
        guarded.all().forEach(device -> restore(device, target));
      }
      return refused(fault.text(level));
    }
    boolean single = guarded.all().size() == 1;
    if (speaks.test(node)) {
      // With several supplies, the node runs until the last one is off.
      return single
          ? FenceResult.failed(
              Cause.TIMEOUT,
              "the device reported that the power is off, but " + node + " is still online")
          : result;
    }
    boolean off = single || SwapCheck.read(node, guarded.all(), READ_TIMEOUT) == PowerState.OFF;
    if (switched && off && !Thread.currentThread().isInterrupted()) {
      store.update(level, LevelEvidence::tested);
    }
    return result;
  }

  private static void restore(FenceDevice device, Target target) {
    Thread.ofVirtual()
        .name("restore-power")
        .start(() ->
            LOG.warn(
                "{} powered off a server other than {}; powering that server on again: {}",
                device.id(),
                target.node(),
                device.on(target, Deadline.after(device.timeout()))));
  }
}
