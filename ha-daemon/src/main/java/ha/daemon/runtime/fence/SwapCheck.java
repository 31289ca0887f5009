package ha.daemon.runtime.fence;

import ha.core.identity.DeviceFault;
import ha.core.identity.PowerLevel;
import ha.fencing.Fencer;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Detects swapped fence devices before they power off a second node. If the devices of A and B are
 * swapped and A has lost power, the device of B reports off although B runs. Fencing A would then
 * power off B. Thread-safe.
 */
public final class SwapCheck {
  /** A failover waits at most this long for the node's own device. */
  private static final Duration QUICK = Duration.ofSeconds(1);

  private static final Duration PATIENT = Duration.ofSeconds(5);
  private static final Duration BETWEEN_READINGS = Duration.ofMillis(500);
  private static final int READINGS = 3;

  private final NodeName self;
  private final EvidenceStore store;
  private final Function<NodeName, List<FenceDevice>> devices;
  private final Predicate<NodeName> speaks;
  private final AtomicBoolean probing = new AtomicBoolean();

  /** Many servers cannot reach their own BMC, and a failover must not wait for those. */
  private volatile boolean ownReadOn;

  /**
   * @param devices the power devices of a node's first level that has any
   */
  SwapCheck(
      NodeName self,
      EvidenceStore store,
      Function<NodeName, List<FenceDevice>> devices,
      Predicate<NodeName> speaks) {
    this.self = self;
    this.store = store;
    this.devices = devices;
    this.speaks = speaks;
  }

  /** Finds out in the background whether this node's own devices report it as on. */
  void probe() {
    if (!ownReadOn && probing.compareAndSet(false, true)) {
      Thread.ofVirtual()
          .name("read-own-power")
          .start(() -> {
            ownReadOn = read(self, devices.apply(self), PATIENT) == PowerState.ON;
            probing.set(false);
          });
    }
  }

  /** True once this node's own devices have reported it as on. */
  public boolean isArmed() {
    return ownReadOn;
  }

  /** This node's own devices have changed. */
  void reset() {
    ownReadOn = false;
  }

  /** Why a level without proof must not get a power-off now; empty if it may. Blocks. */
  Optional<String> objection(PowerLevel level) {
    MemberRole cluster = store.cluster();
    for (NodeName node : cluster.record().members().keySet()) {
      if (!node.equals(level.node()) && cluster.isFenceRequested(node)) {
        Optional<String> objection = duringFenceOf(node, level);
        if (objection.isPresent()) {
          return objection;
        }
      }
    }
    return isArmed() && isOffButOnline(self, devices.apply(self), QUICK)
        ? Optional.of(
            "%s is probably the BMC of %s: the fence device of %2$s reports that the power is off, although %2$s is running"
                .formatted(level.names(), self))
        : Optional.empty();
  }

  /** The level's node was lost while another node was to be fenced on request. */
  private Optional<String> duringFenceOf(NodeName requested, PowerLevel level) {
    List<FenceDevice> theirs = devices.apply(requested);
    if (theirs.isEmpty() || store.cluster().isLedMember(level.node())) {
      return Optional.empty();
    }
    PowerState power = read(requested, theirs, PATIENT);
    if (power == PowerState.OFF && isOffButOnline(requested, theirs, PATIENT)) {
      DeviceFault fault = DeviceFault.of(DeviceFault.Kind.SWAPPED, requested);
      return store.update(level, evidence -> evidence.failed(fault)).objection(level);
    }
    return requested.equals(self) && power != PowerState.ON
        ? Optional.of(
            ("%s may be the BMC of %s: %s was lost while %2$s was about to be fenced, and the fence"
                    + " device of %2$s does not report that the power is on")
                .formatted(level.names(), self, level.node()))
        : Optional.empty();
  }

  /** True if the devices report off several times, and the node is online after each reading. */
  boolean isOffButOnline(NodeName node, List<FenceDevice> level, Duration limit) {
    for (int i = 0; i < READINGS; i++) {
      LockSupport.parkNanos(i == 0 ? 0 : BETWEEN_READINGS.toNanos());
      if (read(node, level, i == 0 ? limit : PATIENT) != PowerState.OFF
          || !(node.equals(self) || speaks.test(node))) {
        return false;
      }
    }
    return true;
  }

  /** On if any device reports on, and off if all devices report off. */
  static PowerState read(NodeName node, List<FenceDevice> level, Duration limit) {
    List<FenceResult> results =
        Fencer.read(new Target(node, Incarnation.UNKNOWN), level, Deadline.after(limit));
    if (results.stream().anyMatch(result -> result.power() == PowerState.ON)) {
      return PowerState.ON;
    }
    boolean off = !results.isEmpty() && results.stream().allMatch(FenceResult::off);
    return off ? PowerState.OFF : PowerState.UNKNOWN;
  }
}
