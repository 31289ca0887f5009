package ha.daemon.runtime;

import ha.fencing.Fencer;
import ha.fencing.NodeCheck.DeviceCheck;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.Durations;
import ha.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the devices of one set of definitions read of the nodes' power, and whether that can be
 * believed. A level that belongs to another machine, which is off, would confirm every fence at
 * once while the node runs on. Thread-safe.
 */
final class PowerReadings {
  private static final Logger LOG = LoggerFactory.getLogger(PowerReadings.class);
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

  private final Fencer fencer;
  private final Predicate<FenceDevice> switchesPower;
  private final Predicate<NodeName> speaks;

  /** Levels that have read their node as on, with the least time that this took. */
  private final Map<Level, Duration> proven = new ConcurrentHashMap<>();

  /** Levels that have called a living node off, and not on since. */
  private final Set<Level> wrong = ConcurrentHashMap.newKeySet();

  private record Level(NodeName node, List<FenceDevice> devices) {}

  /**
   * @param switchesPower whether a node cannot live while that device says off
   * @param speaks waits until something more comes from a node, or that cannot be expected
   */
  PowerReadings(Fencer fencer, Predicate<FenceDevice> switchesPower, Predicate<NodeName> speaks) {
    this.fencer = fencer;
    this.switchesPower = switchesPower;
    this.speaks = speaks;
  }

  /** Asks all devices of a node whether they would fence it. Blocks. */
  List<DeviceCheck> check(NodeName node, List<List<FenceDevice>> levels) {
    List<DeviceCheck> found = ask(node, levels);
    List<DeviceCheck> judged = new ArrayList<>();
    for (int i = 0; i < levels.size(); i++) {
      int number = i + 1;
      List<DeviceCheck> checks = found.stream().filter(one -> one.level() == number).toList();
      Level level = new Level(node, levels.get(i));
      judged.addAll(level.devices.stream().allMatch(switchesPower) ? judge(level, checks) : checks);
    }
    return judged;
  }

  private List<DeviceCheck> ask(NodeName node, List<List<FenceDevice>> levels) {
    return fencer.check(node, levels, Deadline.after(CHECK_TIMEOUT)).devices();
  }

  /** Only a whole level counts: one of two supplies may well be off. */
  private List<DeviceCheck> judge(Level level, List<DeviceCheck> first) {
    List<DeviceCheck> checks = first;
    if (all(first, PowerState.OFF) && speaks.test(level.node)) {
      // Once more, for the node may have been switched on in between.
      int number = first.getFirst().level();
      checks =
          ask(level.node, List.of(level.devices)).stream()
              .map(one -> new DeviceCheck(number, one.device(), one.result(), one.took()))
              .toList();
      if (all(checks, PowerState.OFF)) {
        wrong.add(level);
        proven.remove(level);
      }
    }
    if (checks.stream().anyMatch(one -> one.result().power() == PowerState.ON)) {
      wrong.remove(level);
    }
    if (all(checks, PowerState.ON)) {
      Duration took = checks.stream().map(DeviceCheck::took).reduce(Duration.ZERO, Durations::max);
      proven.merge(level, took, Durations::min);
    }
    return wrong.contains(level) ? checks.stream().map(one -> failed(level, one)).toList() : checks;
  }

  private static boolean all(List<DeviceCheck> checks, PowerState power) {
    return checks.stream().allMatch(one -> one.result().power() == power);
  }

  private static DeviceCheck failed(Level level, DeviceCheck check) {
    String why =
        "it says that %s is off, but %1$s is heard, so it is not used until it says on"
            .formatted(level.node);
    FenceResult result =
        FenceResult.failed(
            Cause.BAD_CONFIGURATION, why + "; is its address or outlet that of another machine?");
    return new DeviceCheck(check.level(), check.device(), result, check.took());
  }

  /** Those of a node's levels that are not known to be wrong. */
  List<List<FenceDevice>> believed(NodeName node, List<List<FenceDevice>> levels) {
    return levels.stream().filter(level -> !wrong.contains(new Level(node, level))).toList();
  }

  /**
   * Whether a level reads the node as off. It is asked only if it has read that node as on, in half
   * this time: a login that is broken off may hold a session that the fence needs. Blocks.
   */
  boolean isOff(Target target, List<FenceDevice> level, Duration within) {
    Duration took = proven.get(new Level(target.node(), level));
    if (took == null || took.multipliedBy(2).compareTo(within) > 0) {
      return false;
    }
    List<FenceResult> read = Fencer.read(target, level, Deadline.after(within));
    LOG.info("{} is silent; its power was read: {}", target.node(), read);
    return read.stream().allMatch(FenceResult::off);
  }
}
