package ha.daemon.runtime.fence;

import static java.util.Objects.requireNonNull;

import ha.core.identity.DeviceFault;
import ha.core.identity.DeviceFault.Kind;
import ha.core.identity.LevelEvidence;
import ha.core.identity.PowerLevel;
import ha.fencing.Fencer;
import ha.fencing.FencerSettings;
import ha.fencing.NodeDeviceChecks.DeviceCheck;
import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.fencing.ipmi.MachineUuid;
import ha.membership.agreement.AgreementEvent.PeerPowerChecked.Power;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.UnreliableFenceAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads power states from fence devices and decides whether to trust them. A level that controls
 * another, powered-off server would confirm every fence while the node keeps running. Thread-safe.
 */
final class PowerReadings {
  private static final Logger LOG = LoggerFactory.getLogger(PowerReadings.class);
  private static final Duration SUSTAINED = FencerSettings.DEFAULT.sustained();
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

  /** A BMC that does not answer this request must not keep a fence waiting. */
  private static final Duration GUID_TIMEOUT = Duration.ofSeconds(1);

  private final Fencer fencer;
  private final Predicate<NodeName> speaks;
  private final DeviceIdentities identities;
  private final Optional<Definitions> defined;
  private final Map<DeviceId, BmcDevice> bmcs;

  /** The levels that have reported their node as on, with their fastest response time. */
  private final Map<Level, Duration> proven;

  /** Identified by device parameters, so that unrelated configuration changes do not affect it. */
  private record Level(NodeName node, List<Device> devices) {}

  private record Device(String agent, Map<String, String> parameters) {}

  /**
   * @param speaks waits briefly and returns whether a new packet from the node arrived
   */
  PowerReadings(Fencer fencer, Predicate<NodeName> speaks, DeviceIdentities identities) {
    this(fencer, speaks, identities, Optional.empty(), Map.of(), new ConcurrentHashMap<>());
  }

  private PowerReadings(
      Fencer fencer,
      Predicate<NodeName> speaks,
      DeviceIdentities identities,
      Optional<Definitions> defined,
      Map<DeviceId, BmcDevice> bmcs,
      Map<Level, Duration> proven) {
    this.fencer = fencer;
    this.speaks = speaks;
    this.identities = identities;
    this.defined = defined;
    this.bmcs = bmcs;
    this.proven = proven;
  }

  /**
   * Returns an instance for a new configuration that shares this one's state.
   *
   * @param withGuid the devices that can report a system GUID
   */
  PowerReadings of(Definitions definitions, Map<DeviceId, BmcDevice> withGuid) {
    identities.use(definitions);
    return new PowerReadings(
        fencer, speaks, identities, Optional.of(definitions), withGuid, proven);
  }

  private Device device(FenceDevice built) {
    FenceDeviceDefinition definition =
        requireNonNull(defined.orElseThrow().fenceDevices().get(built.id()));
    return new Device(definition.agent(), definition.parameters());
  }

  private Level level(NodeName node, List<FenceDevice> devices) {
    return new Level(node, devices.stream().map(this::device).toList());
  }

  /** A test agent reads a file, and reports off until that file is written. */
  private boolean switchesPower(FenceDevice built) {
    return !built.unfences() && !UnreliableFenceAgent.isForTests(device(built).agent);
  }

  /** Checks all fence devices of a node. Blocks. */
  List<DeviceCheck> check(NodeName node, List<List<FenceDevice>> levels) {
    List<DeviceCheck> found = ask(node, levels);
    List<DeviceCheck> judged = new ArrayList<>();
    for (int i = 0; i < levels.size(); i++) {
      int number = i + 1;
      List<DeviceCheck> checks = found.stream().filter(one -> one.level() == number).toList();
      List<FenceDevice> devices = levels.get(i);
      judged.addAll(judge(node, devices, checks));
    }
    return judged;
  }

  private List<DeviceCheck> ask(NodeName node, List<List<FenceDevice>> levels) {
    return fencer.check(node, levels, Deadline.after(CHECK_TIMEOUT)).devices();
  }

  private Optional<PowerLevel> powerLevel(NodeName node, List<FenceDevice> devices) {
    List<DeviceId> ids = devices.stream().map(FenceDevice::id).toList();
    return defined.flatMap(definitions -> PowerLevel.of(definitions, node, ids));
  }

  private List<DeviceCheck> judge(
      NodeName node, List<FenceDevice> devices, List<DeviceCheck> first) {
    Optional<PowerLevel> power = powerLevel(node, devices);
    List<DeviceCheck> checks = power.map(level -> learn(level, devices, first)).orElse(first);
    power.filter(_ -> all(checks, PowerState.OFF)).ifPresent(level -> acquit(level, devices));
    Optional<String> objection = objection(node, devices);
    if (objection.isPresent()) {
      proven.remove(level(node, devices));
    } else if (all(checks, PowerState.ON) && devices.stream().allMatch(this::switchesPower)) {
      Duration took = checks.stream().map(DeviceCheck::took).reduce(Duration.ZERO, Durations::max);
      proven.merge(level(node, devices), took, Durations::min);
    }
    return objection
        .map(why -> checks.stream().map(one -> refused(one, why)).toList())
        .orElse(checks);
  }

  /** Updates the evidence, and returns the checks on which it is based. */
  private List<DeviceCheck> learn(
      PowerLevel level, List<FenceDevice> devices, List<DeviceCheck> first) {
    EvidenceStore store = identities.store();
    NodeName node = level.node();
    List<DeviceCheck> checks = first;
    if (all(only(level, first), PowerState.OFF) && speaks.test(node)) {
      // Read again, because the node may have been powered on in between.
      int number = first.getFirst().level();
      checks =
          ask(node, List.of(devices)).stream()
              .map(one -> new DeviceCheck(number, one.device(), one.result(), one.took()))
              .toList();
      if (all(only(level, checks), PowerState.OFF)) {
        store.update(level, evidence -> evidence.failed(DeviceFault.of(Kind.READS_OFF, node)));
      }
    }
    List<DeviceCheck> power = only(level, checks);
    identities.read(level, all(power, PowerState.OFF));
    if (power.stream().anyMatch(one -> one.result().power() == PowerState.ON)) {
      store.update(level, evidence -> evidence.without(Kind.READS_OFF));
    }
    compareGuids(level, power);
    // An agent that cannot read the power only proves that it works.
    boolean on = power.stream().allMatch(one -> one.result().success() && !one.result().off());
    if (on && store.get(level).needsCheck() && speaks.test(node)) {
      store.update(level, LevelEvidence::seenOn);
    }
    return checks;
  }

  private void compareGuids(PowerLevel level, List<DeviceCheck> checks) {
    if (!identities.uuids().isEmpty()) {
      identities.compare(
          level,
          checks.stream()
              .filter(one -> one.result().success())
              .flatMap(one -> Optional.ofNullable(bmcs.get(one.device())).stream())
              .flatMap(bmc -> bmc.systemGuid(Deadline.after(GUID_TIMEOUT)).stream())
              .flatMap(guid -> MachineUuid.of(HexFormat.of().formatHex(guid)).stream())
              .toList());
    }
  }

  private static List<DeviceCheck> only(PowerLevel level, List<DeviceCheck> checks) {
    return checks.stream().filter(one -> level.devices().contains(one.device())).toList();
  }

  private static boolean all(List<DeviceCheck> checks, PowerState power) {
    return checks.stream().allMatch(one -> one.result().power() == power);
  }

  /** A device that fails for a reason of its own reports that reason first. */
  private static DeviceCheck refused(DeviceCheck check, String why) {
    FenceResult own = check.result();
    FenceResult result =
        own.success()
            ? FenceResult.failed(Cause.BAD_CONFIGURATION, why)
            : FenceResult.failed(own.cause(), own.detail() + "; " + why);
    return new DeviceCheck(check.level(), check.device(), result, check.took());
  }

  /** Why a level must not be used to fence the node; empty if it may. */
  Optional<String> objection(NodeName node, List<FenceDevice> devices) {
    return powerLevel(node, devices)
        .flatMap(l -> identities.store().get(l).objection(l))
        .or(() ->
            identities
                .watchdogObjection(node)
                .filter(_ ->
                    devices.stream()
                        .anyMatch(one -> DeviceTrait.SELF_FENCING.appliesTo(device(one).agent()))));
  }

  /** Selects the fencing levels that are trusted to fence the node. */
  List<List<FenceDevice>> believed(NodeName node, List<List<FenceDevice>> levels) {
    return levels.stream().filter(devices -> objection(node, devices).isEmpty()).toList();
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
    PowerState power =
        Fencer.readSustained(target, devices, sustained, Deadline.after(within)).power();
    LOG.info("heartbeats from {} are missing; its power state is {}", target.node(), power);
    return power == PowerState.OFF;
  }

  /** A device that keeps reporting off while a node runs is not that node's BMC. */
  private void acquit(PowerLevel level, List<FenceDevice> devices) {
    DeviceFault.Kind kind = DeviceFault.Kind.STOPPED_SENDER;
    boolean suspected =
        identities
            .store()
            .get(level)
            .fault()
            .filter(fault -> fault.kind() == kind && identities.isSelf(fault.other()))
            .isPresent();
    // Checks, because the plain readings of a suspected device are refused.
    BooleanSupplier off = () -> all(ask(level.node(), List.of(devices)), PowerState.OFF);
    if (suspected && IntStream.range(0, 2).allMatch(_ -> off.getAsBoolean())) {
      identities.store().update(level, evidence -> evidence.without(kind));
    }
  }

  /** The power of a node by the first level that switches power and answers. Blocks. */
  Power power(NodeName node, List<List<FenceDevice>> levels) {
    Target target = new Target(node, Incarnation.UNKNOWN);
    Power found = Power.UNKNOWN;
    for (List<FenceDevice> devices : levels) {
      if (!devices.stream().allMatch(this::switchesPower)) {
        continue;
      }
      Duration limit =
          devices.stream().map(FenceDevice::settle).reduce(CHECK_TIMEOUT, Duration::plus);
      FenceResult result = Fencer.readSustained(target, devices, SUSTAINED, Deadline.after(limit));
      if (result.power() != PowerState.UNKNOWN) {
        return result.off() ? Power.OFF : Power.ON;
      }
      LOG.info("the power state of {} cannot be read: {}", node, result);
      found = result.cause().lasting() || result.cause() == Cause.BUSY ? Power.REFUSED : found;
    }
    return found;
  }

  /** Whether this node's own fence device, or anything else on its network, answers. Blocks. */
  private boolean reachesNetwork(NodeName self, List<List<FenceDevice>> own) {
    return own.isEmpty()
        || NetworkPresence.isConnected(defined.orElseThrow(), self)
        || ask(self, own).stream().anyMatch(check -> check.result().success());
  }

  /** Like {@link #power}, but tells a silent device from a silent network. Blocks. */
  Power powerSeenFrom(
      NodeName self, NodeName node, Function<NodeName, List<List<FenceDevice>>> levels) {
    Power power = power(node, levels.apply(node));
    return power == Power.UNKNOWN && !reachesNetwork(self, levels.apply(self))
        ? Power.NO_NETWORK
        : power;
  }
}
