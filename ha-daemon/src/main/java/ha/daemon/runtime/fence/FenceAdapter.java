package ha.daemon.runtime.fence;

import ha.agents.executor.Alarm;
import ha.core.NodeCore;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerEvent.FenceProgress.Failed;
import ha.core.controller.event.ControllerEvent.FenceProgress.OnEnded;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.event.FenceOutcomes;
import ha.core.controller.leader.UnfencedAttribute;
import ha.core.identity.PowerLevel;
import ha.daemon.blackbox.BlackBox;
import ha.daemon.secret.FenceDevices;
import ha.daemon.secret.PasswordFallbackDevice;
import ha.fencing.FenceHandle;
import ha.fencing.FenceOutcome;
import ha.fencing.FenceProgress;
import ha.fencing.FenceRequest;
import ha.fencing.FenceTopology;
import ha.fencing.Fencer;
import ha.fencing.FencerSettings;
import ha.fencing.NodeDeviceChecks;
import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactories;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.fencing.disk.DiskDeviceFactory;
import ha.fencing.disk.DiskRuntime;
import ha.fencing.disk.FenceSignatures;
import ha.fencing.ipmi.IpmiWarmUp;
import ha.fencing.ipmi.MachineUuid;
import ha.fencing.redfish.RedfishWarmUp;
import ha.fencing.watchdog.WatchdogDeviceFactory;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementView;
import ha.model.DeviceId;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.OptionNames;
import ha.model.detection.ActiveTimeouts;
import ha.model.plan.PlannedAction.FenceMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the core's fence requests on the configured devices, and checks those devices. */
public final class FenceAdapter implements FenceDevices, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FenceAdapter.class);
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration UNFENCE_AGAIN = Duration.ofSeconds(5);

  private static final Path PRODUCT_UUID = Path.of("/sys/class/dmi/id/product_uuid");

  private final Alarm alarm = new Alarm("fence-check");
  private final FenceCheckRounds rounds;
  private final Fencer fencer;
  private final DeviceIdentities identities;
  private final SwapCheck swaps;
  private final PowerOffGuard guard;
  private final Path directory;
  private final NodeName self;
  private final Incarnation first;
  private final Consumer<CoreEvent> loop;
  private final Map<Long, FenceHandle> handles = new ConcurrentHashMap<>();
  private volatile Predicate<NodeName> speaks = _ -> false;
  private volatile Incarnation unfencing = Incarnation.UNKNOWN;
  private volatile SortedMap<NodeName, CoreEffect.WatchdogInfo> watched = new TreeMap<>();
  private volatile Devices devices;
  private volatile DiskRuntime disks = DiskRuntime.system(FenceSignatures.NONE);
  private volatile Map<DeviceId, BmcDevice> bmcs = Map.of();
  private volatile Supplier<MemberRole> cluster = () -> MemberRole.UNKNOWN;

  /** The usable devices, the errors of the others, and their configuration. */
  private record Devices(
      Map<DeviceId, FenceDevice> built,
      Map<DeviceId, String> broken,
      Optional<Definitions> definitions,
      PowerReadings readings,
      PowerOffGuard guard) {
    /** How long one attempt may last. */
    Duration timeout() {
      return definitions
          .flatMap(d -> d.clusterOption(OptionNames.Cluster.FENCE_TIMEOUT))
          .flatMap(Durations::read)
          .orElse(DEFAULT_TIMEOUT);
    }

    /** Devices of a node that cannot be used at all. */
    List<NodeDeviceChecks.DeviceCheck> unusable(NodeName node) {
      List<NodeDeviceChecks.DeviceCheck> found = new ArrayList<>();
      List<List<DeviceId>> levels =
          definitions.map(d -> FenceTopology.levels(d, node)).orElse(List.of());
      for (int i = 0; i < levels.size(); i++) {
        for (DeviceId id : levels.get(i)) {
          String why = broken.get(id);
          if (why != null) {
            FenceResult result = FenceResult.failed(Cause.BAD_CONFIGURATION, why);
            found.add(new NodeDeviceChecks.DeviceCheck(i + 1, id, result, Duration.ZERO));
          }
        }
      }
      return found;
    }

    List<List<FenceDevice>> levels(NodeName node) {
      List<List<FenceDevice>> levels = new ArrayList<>();
      definitions.ifPresent(d ->
          FenceTopology.levels(d, node)
              .forEach(ids -> {
                // A level with a device that cannot be used can never be complete.
                if (built.keySet().containsAll(ids)) {
                  levels.add(guard.around(d, node, ids.stream().map(built::get).toList()));
                }
              }));
      return levels;
    }

    /** The power devices of a node's first level that has any, without their guard. */
    List<FenceDevice> power(NodeName node) {
      return definitions.stream()
          .flatMap(d -> PowerLevel.of(d, node).stream())
          .map(PowerLevel::devices)
          .filter(built.keySet()::containsAll)
          .findFirst()
          .map(ids -> ids.stream().map(built::get).toList())
          .orElse(List.of());
    }
  }

  /**
   * @param directory the base of relative file names in device parameters
   * @param first the incarnation that this daemon started with
   */
  public FenceAdapter(Path directory, NodeName self, Incarnation first, Consumer<CoreEvent> loop) {
    this(directory, self, first, systemUuid(), loop);
  }

  public FenceAdapter(
      Path directory,
      NodeName self,
      Incarnation first,
      Optional<MachineUuid> uuid,
      Consumer<CoreEvent> loop) {
    this.directory = directory;
    this.self = self;
    this.first = first;
    this.loop = loop;
    this.rounds = new FenceCheckRounds(self, alarm::set, this::check, InstantSource.system(), loop);
    this.fencer = new Fencer(FencerSettings.DEFAULT, rounds::attempted);
    this.identities = new DeviceIdentities(self, uuid, rounds, loop);
    Predicate<NodeName> online = node -> speaks.test(node);
    this.swaps = new SwapCheck(self, identities.store(), this::power, online);
    this.guard = new PowerOffGuard(identities.store(), swaps, online);
    PowerReadings readings = new PowerReadings(fencer, online, identities);
    this.devices = new Devices(Map.of(), Map.of(), Optional.empty(), readings, guard);
  }

  private static Optional<MachineUuid> systemUuid() {
    try {
      return MachineUuid.of(Files.readString(PRODUCT_UUID));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private List<FenceDevice> power(NodeName node) {
    return devices.power(node);
  }

  /**
   * Keeps the evidence about devices across restarts. Call this before the first {@link
   * #configure}.
   */
  public void persistIn(Path stateDirectory, BlackBox blackBox) {
    identities.store().open(stateDirectory.resolve("fence-evidence"));
    blackBox.lastExit().ifPresent(identities::after);
    guard.recordIn(blackBox);
  }

  /** Called by the loop's thread with each tick. */
  public void onTick(NodeCore core, MonoTime now) {
    observe(() -> MemberRole.of(core, now), () -> heard(core), now);
  }

  /**
   * @param state also queried when the loop's thread starts a fence
   */
  public void observe(Supplier<MemberRole> state, Supplier<Set<NodeName>> heard, MonoTime now) {
    cluster = state;
    identities.tick(state.get(), heard, now);
  }

  private static Set<NodeName> heard(NodeCore core) {
    Set<NodeName> heard = new HashSet<>();
    for (AgreementView.PeerView peer : core.agreement().view().peers()) {
      if (peer.heard()) {
        heard.add(peer.node());
      }
    }
    return heard;
  }

  /**
   * Fences an in-process simulated BMC once. The first handshake in a cold JVM takes seconds on a
   * busy host, and fencing is often needed when the host is busy.
   */
  public static void warmUp() {
    Thread.ofVirtual()
        .name("warm-up")
        .start(() -> LOG.debug("warmed up: {}", IpmiWarmUp.warmUp(Duration.ofSeconds(30))));
  }

  /** Updates the set of nodes whose watchdogs can be relied on. */
  public void updateWatchdogs(CoreEffect.WatchdogsChanged known) {
    watched = known.nodes();
    rounds.soon();
  }

  private Optional<Duration> resetWithin(Target target) {
    return Optional.ofNullable(watched.get(target.node()))
        .filter(w ->
            target.incarnation().equals(Incarnation.UNKNOWN)
                || target.incarnation().equals(w.incarnation()))
        .map(CoreEffect.WatchdogInfo::resetWithin);
  }

  public Map<DeviceId, BmcDevice> bmcs() {
    return bmcs;
  }

  public boolean isFencing() {
    return !handles.isEmpty();
  }

  public SwapCheck swaps() {
    return swaps;
  }

  public FenceCheckRounds deviceChecks() {
    return rounds;
  }

  @Override
  public Optional<Definitions> definitions() {
    return devices.definitions();
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public DeviceBuild build(FenceDeviceDefinition definition) {
    return definitions()
        .map(d -> factories(d).build(definition, directory))
        .orElseGet(() -> new DeviceBuild.Rejected(List.of("the cluster has no configuration")));
  }

  private DeviceFactories factories(Definitions definitions) {
    return DeviceFactories.load(
        new WatchdogDeviceFactory(this::resetWithin, ActiveTimeouts.longestLease(definitions)),
        new DiskDeviceFactory(self, first, ActiveTimeouts.longestLease(definitions), disks));
  }

  /** Call this before {@link #configure}. */
  public void signWith(FenceSignatures signatures) {
    disks = DiskRuntime.system(signatures);
  }

  /** Rebuilds the devices for a configuration. */
  public void configure(Definitions definitions) {
    DeviceFactories factories = factories(definitions);
    Map<DeviceId, FenceDevice> built = new TreeMap<>();
    Map<DeviceId, String> broken = new TreeMap<>();
    Map<DeviceId, BmcDevice> bmcs = new TreeMap<>();
    definitions
        .fenceDevices()
        .forEach((id, definition) -> {
          switch (factories.build(definition, directory)) {
            case DeviceBuild.Built b -> {
              b.warnings().forEach(LOG::warn);
              if (b.device() instanceof BmcDevice bmc) {
                bmcs.put(id, bmc);
              }
              if (definition.isRedfish()) {
                RedfishWarmUp.start();
              }
              built.put(
                  id,
                  PasswordFallbackDevice.around(b.device(), definition, directory, this::build));
            }
            case DeviceBuild.Rejected r -> {
              r.problems().forEach(LOG::error);
              broken.put(id, String.join("; ", r.problems()));
            }
          }
        });
    Optional<List<PowerLevel>> own = devices.definitions().map(d -> PowerLevel.of(d, self));
    PowerReadings readings = devices.readings().of(definitions, bmcs);
    devices = new Devices(built, broken, Optional.of(definitions), readings, guard);
    this.bmcs = bmcs;
    if (!own.equals(Optional.of(PowerLevel.of(definitions, self)))) {
      swaps.reset();
    }
    unfencing = Incarnation.UNKNOWN;
    rounds.use(definitions);
    identities.checkAwaited();
  }

  public void fence(CoreEffect.Fence order) {
    identities.store().observe(cluster.get());
    Devices present = devices;
    List<List<FenceDevice>> usable =
        present.levels(order.node()).stream()
            .filter(level -> order.mayUse(level, present.definitions().orElseThrow()))
            .toList();
    List<List<FenceDevice>> levels = present.readings().believed(order.node(), usable);
    if (levels.isEmpty()) {
      String why =
          usable.isEmpty()
              ? identities
                  .watchdogObjection(order.node())
                  .orElse("no usable fence device is defined for " + order.node() + "; define one")
              : present.readings().objection(order.node(), usable.getFirst()).orElse("");
      String confirm = "hactl fence confirm " + order.node() + " --reason \"...\"";
      post(
          order.request(),
          order.mode() == FenceMode.ON
              ? new OnEnded(false, why)
              : new Failed(
                  "",
                  why + "; if " + order.node() + " is definitely powered off, run: " + confirm));
      return;
    }
    FenceRequest request =
        new FenceRequest(
            order.node(),
            order.incarnation(),
            order.mode(),
            levels,
            order.delay(),
            order.turns(),
            present.timeout().plus(order.delay()),
            order.reason());
    Progress progress = new Progress(order.request());
    handles.put(order.request(), fencer.fence(request, progress));
    if (progress.over) {
      handles.remove(order.request());
    }
  }

  /** Unfences this node, if its devices require that, after it has joined as this incarnation. */
  public void joined(Incarnation incarnation) {
    if (!incarnation.equals(unfencing)) {
      unfencing = incarnation;
      Thread.ofVirtual().name("unfence").start(() -> unfence(incarnation));
    }
  }

  private void unfence(Incarnation incarnation) {
    try {
      while (incarnation.equals(unfencing) && !unfenced(incarnation)) {
        Thread.sleep(UNFENCE_AGAIN);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean unfenced(Incarnation incarnation) {
    Devices present = devices;
    List<DeviceId> ids =
        present.definitions().map(d -> FenceTopology.unfencing(d, self)).orElse(List.of());
    for (DeviceId id : ids) {
      FenceDevice device = present.built().get(id);
      FenceResult result =
          device == null
              ? FenceResult.failed(Cause.BAD_CONFIGURATION, "the fence device cannot be used")
              : device.on(new Target(self, incarnation), Deadline.after(device.timeout()));
      if (result.cause() != Cause.ON_CONFIRMED) {
        LOG.warn("no resource starts on this node until {} has unfenced the node: {}", id, result);
        return false;
      }
    }
    if (!ids.isEmpty()) {
      LOG.info("unfenced by {}", ids);
      loop.accept(
          new CoreEvent.AttributeSet(
              UnfencedAttribute.ATTRIBUTE, Optional.of(UnfencedAttribute.write(incarnation))));
    }
    return true;
  }

  /** Checks all fence devices of a node. Empty if it has none. Blocks. */
  private Optional<NodeDeviceChecks> check(NodeName node) {
    Devices present = devices;
    List<List<FenceDevice>> levels = present.levels(node);
    List<NodeDeviceChecks.DeviceCheck> all = new ArrayList<>(present.unusable(node));
    if (!present.power(node).isEmpty()) {
      swaps.probe();
    }
    all.addAll(present.readings().check(node, levels));
    return all.isEmpty() ? Optional.empty() : Optional.of(new NodeDeviceChecks(node, all));
  }

  /**
   * Logs in to the BMCs of a node. Other devices need a process, and wait for their round. Blocks.
   */
  public void watchBmcs(NodeName node) {
    Target target = new Target(node, Incarnation.UNKNOWN);
    for (FenceDevice device : power(node)) {
      if (bmcs.containsKey(device.id()) && !isFencing()) {
        rounds.watch(
            node, device.id(), () -> device.monitor(target, Deadline.after(WATCH_TIMEOUT)));
      }
    }
  }

  /** The links are open: see {@link PowerReadings#PowerReadings}. */
  public void setPeerProbe(Predicate<NodeName> links) {
    speaks = links;
  }

  public void readPower(AgreementEffect.ReadPower asked) {
    Target target = new Target(asked.node(), asked.incarnation());
    Devices present = devices;
    Thread.ofVirtual()
        .name("read-power")
        .start(() -> {
          List<List<FenceDevice>> levels = present.levels(asked.node());
          if (!levels.isEmpty()
              && present
                  .readings()
                  .isOff(target, levels.getFirst(), asked.sustained(), asked.within())) {
            loop.accept(
                new CoreEvent.ForAgreement(
                    new AgreementEvent.PowerIsOff(asked.node(), asked.incarnation())));
          }
        });
  }

  public void checkPeer(AgreementEffect.CheckPeerPower asked) {
    Devices present = devices;
    NodeName node = asked.node();
    Thread.ofVirtual()
        .name("read-power")
        .start(() -> {
          var power = present.readings().powerSeenFrom(self, node, present::levels);
          loop.accept(new CoreEvent.ForAgreement(new AgreementEvent.PeerPowerChecked(node, power)));
        });
  }

  public void cancel(CoreEffect.CancelFence order) {
    FenceHandle handle = handles.get(order.request());
    if (handle != null) {
      boolean inTime = handle.cancel(order.back());
      LOG.info("fencing canceled{}: {}", inTime ? "" : " too late", order.reason());
    }
  }

  public void abort(CoreEffect.AbortFence order) {
    FenceHandle handle = handles.get(order.request());
    if (handle != null) {
      handle.abort(order.why());
    }
  }

  private void post(long request, ControllerEvent.FenceProgress progress) {
    loop.accept(new CoreEvent.FenceProgressed(request, progress));
  }

  @Override
  public void close() {
    alarm.close();
    unfencing = Incarnation.UNKNOWN;
    fencer.close();
    identities.close();
  }

  /** Forwards the fencer's progress to the core. */
  private final class Progress implements FenceProgress {
    private final long request;
    private volatile boolean over;

    Progress(long request) {
      this.request = request;
    }

    @Override
    public void offConfirmed(FenceOutcome soFar) {
      post(request, FenceOutcomes.offConfirmed(soFar));
    }

    @Override
    public void finished(FenceOutcome outcome) {
      over = true;
      handles.remove(request);
      post(request, FenceOutcomes.finished(outcome));
    }
  }
}
