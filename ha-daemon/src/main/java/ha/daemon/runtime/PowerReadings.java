package ha.daemon.runtime;

import static java.util.Objects.requireNonNull;

import ha.fencing.Fencer;
import ha.fencing.FencerSettings;
import ha.fencing.NodeCheck.DeviceCheck;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.membership.agreement.AgreementEvent.PeerPowerChecked.Power;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.UnreliableFenceAgent;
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
 * What fence devices read of the nodes' power, and whether that can be believed. A level that
 * belongs to another machine, which is off, would confirm every fence at once while the node runs
 * on. Thread-safe.
 */
final class PowerReadings {
  private static final Logger LOG = LoggerFactory.getLogger(PowerReadings.class);
  private static final Duration SUSTAINED = FencerSettings.DEFAULT.sustained();
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

  private final Fencer fencer;
  private final Predicate<NodeName> speaks;
  private final Map<DeviceId, FenceDeviceDefinition> defined;

  /** Levels that have read their node as on, with the least time that this took. */
  private final Map<Level, Duration> proven;

  /** Levels that have called a living node off, and not on since. */
  private final Set<Level> wrong;

  /** By what its devices are told, so that it is the same when anything else is defined anew. */
  private record Level(NodeName node, List<Device> devices) {}

  private record Device(String agent, Map<String, String> parameters) {}

  /**
   * @param speaks waits until something more comes from a node, or that cannot be expected
   */
  PowerReadings(Fencer fencer, Predicate<NodeName> speaks) {
    this(fencer, speaks, Map.of(), new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet());
  }

  private PowerReadings(
      Fencer fencer,
      Predicate<NodeName> speaks,
      Map<DeviceId, FenceDeviceDefinition> defined,
      Map<Level, Duration> proven,
      Set<Level> wrong) {
    this.fencer = fencer;
    this.speaks = speaks;
    this.defined = defined;
    this.proven = proven;
    this.wrong = wrong;
  }

  /** For the devices that are built from these definitions; it knows all that this one does. */
  PowerReadings of(Map<DeviceId, FenceDeviceDefinition> definitions) {
    return new PowerReadings(fencer, speaks, definitions, proven, wrong);
  }

  private Device device(FenceDevice built) {
    FenceDeviceDefinition definition = requireNonNull(defined.get(built.id()));
    return new Device(definition.agent(), definition.parameters());
  }

  private Level level(NodeName node, List<FenceDevice> devices) {
    return new Level(node, devices.stream().map(this::device).toList());
  }

  /** An agent for tests reads a file, and says off until somebody writes that. */
  private boolean switchesPower(FenceDevice built) {
    return !built.unfences() && !UnreliableFenceAgent.isForTests(device(built).agent);
  }

  /** Asks all devices of a node whether they would fence it. Blocks. */
  List<DeviceCheck> check(NodeName node, List<List<FenceDevice>> levels) {
    List<DeviceCheck> found = ask(node, levels);
    List<DeviceCheck> judged = new ArrayList<>();
    for (int i = 0; i < levels.size(); i++) {
      int number = i + 1;
      List<DeviceCheck> checks = found.stream().filter(one -> one.level() == number).toList();
      List<FenceDevice> devices = levels.get(i);
      boolean power = devices.stream().allMatch(this::switchesPower);
      judged.addAll(power ? judge(node, devices, checks) : checks);
    }
    return judged;
  }

  private List<DeviceCheck> ask(NodeName node, List<List<FenceDevice>> levels) {
    return fencer.check(node, levels, Deadline.after(CHECK_TIMEOUT)).devices();
  }

  /** Only a whole level counts: one of two supplies may well be off. */
  private List<DeviceCheck> judge(
      NodeName node, List<FenceDevice> devices, List<DeviceCheck> first) {
    Level level = level(node, devices);
    List<DeviceCheck> checks = first;
    if (all(first, PowerState.OFF) && speaks.test(node)) {
      // Once more, for the node may have been switched on in between.
      int number = first.getFirst().level();
      checks =
          ask(node, List.of(devices)).stream()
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
    return levels.stream().filter(devices -> !wrong.contains(level(node, devices))).toList();
  }

  /**
   * Whether a level reads the node as off for the sustained time. It is asked only if it has read
   * that node as on in a quarter of the time limit: an interrupted login may hold a session that
   * the fence needs. Blocks.
   */
  boolean isOff(Target target, List<FenceDevice> devices, Duration sustained, Duration within) {
    Duration took = proven.get(level(target.node(), devices));
    boolean settles = devices.stream().anyMatch(device -> device.settle().compareTo(within) >= 0);
    if (took == null || took.multipliedBy(4).compareTo(within) > 0 || settles) {
      return false;
    }
    PowerState power = Fencer.readSustained(target, devices, sustained, Deadline.after(within));
    LOG.info("{} misses heartbeats; its power is {}", target.node(), power);
    return power == PowerState.OFF;
  }

  /** The power of a node by the first level that switches power and answers. Blocks. */
  Power power(NodeName node, List<List<FenceDevice>> levels) {
    Target target = new Target(node, Incarnation.UNKNOWN);
    for (List<FenceDevice> devices : levels) {
      Duration limit =
          devices.stream().map(FenceDevice::settle).reduce(CHECK_TIMEOUT, Duration::plus);
      PowerState power =
          devices.stream().allMatch(this::switchesPower)
              ? Fencer.readSustained(target, devices, SUSTAINED, Deadline.after(limit))
              : PowerState.UNKNOWN;
      if (power != PowerState.UNKNOWN) {
        return power == PowerState.ON ? Power.ON : Power.OFF;
      }
    }
    return Power.UNKNOWN;
  }
}
