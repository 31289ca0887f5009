package ha.daemon.runtime;

import ha.fencing.Fencer;
import ha.fencing.NodeCheck.DeviceCheck;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.Incarnation;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Whether what devices read of a node's power can be believed. One that belongs to another machine,
 * which is off, would confirm every fence at once while the node runs on. Thread-safe; all blocks.
 */
final class PowerReadings {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Predicate<NodeName> speaks;

  /** First levels of which each device has read its node as on. New definitions build others. */
  private final Map<NodeName, List<FenceDevice>> proven = new ConcurrentHashMap<>();

  /**
   * @param speaks waits until something more comes from a node, or that cannot be expected
   */
  PowerReadings(Predicate<NodeName> speaks) {
    this.speaks = speaks;
  }

  /** What a check has found, with a failure for each device that calls a living node off. */
  List<DeviceCheck> judged(NodeName node, List<List<FenceDevice>> levels, List<DeviceCheck> found) {
    List<DeviceCheck> judged = found.stream().map(one -> judged(node, levels, one)).toList();
    List<FenceResult> first =
        judged.stream().filter(one -> one.level() == 1).map(DeviceCheck::result).toList();
    if (first.stream().anyMatch(result -> result.cause() == Cause.BAD_CONFIGURATION)) {
      proven.remove(node);
    } else if (first.stream().allMatch(result -> result.power() == PowerState.ON)
        && levels.getFirst().stream().noneMatch(FenceDevice::unfences)) {
      proven.put(node, levels.getFirst());
    }
    return judged;
  }

  private DeviceCheck judged(NodeName node, List<List<FenceDevice>> levels, DeviceCheck check) {
    List<FenceDevice> device =
        levels.get(check.level() - 1).stream()
            .filter(one -> one.id().equals(check.device()) && !one.unfences())
            .toList();
    // Read once more, for the node may have been switched on in between.
    boolean wrong =
        check.result().off()
            && !device.isEmpty()
            && speaks.test(node)
            && Fencer.isOff(new Target(node, Incarnation.UNKNOWN), device, Deadline.after(TIMEOUT));
    String why =
        "it says that %s is off, but %1$s is heard, so a fence would count as done while %1$s runs"
            + " on; is its address or outlet that of another machine?";
    return wrong
        ? new DeviceCheck(
            check.level(),
            check.device(),
            FenceResult.failed(Cause.BAD_CONFIGURATION, why.formatted(node)),
            check.took())
        : check;
  }

  /** Whether the first of these levels reads the node as off, having read it as on before. */
  boolean isOff(Target target, List<List<FenceDevice>> levels, Duration within) {
    return !levels.isEmpty()
        && levels.getFirst().equals(proven.get(target.node()))
        && Fencer.isOff(target, levels.getFirst(), Deadline.after(within));
  }
}
