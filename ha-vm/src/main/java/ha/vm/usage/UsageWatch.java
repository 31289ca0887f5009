package ha.vm.usage;

import ha.agents.guest.ConfiguredVm;
import ha.api.UsageMessages.GroupSpace;
import ha.api.UsageMessages.MeasuredLoad;
import ha.api.UsageMessages.NodeUsage;
import ha.api.UsageMessages.OfNodeHistory;
import ha.api.UsageMessages.UsageHistory;
import ha.api.UsageMessages.UsagePeriod;
import ha.api.UsageMessages.UsagePoint;
import ha.api.UsageMessages.VmUsage;
import ha.host.VmCounters;
import ha.host.libvirt.LibvirtDriver;
import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.host.view.VmSample;
import ha.host.xen.XenDriver;
import ha.host.xen.XenInfo;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.Position;
import ha.model.system.PrivateFiles;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the load of this server and its VMs from the monitors' readings, and records it.
 * Thread-safe.
 */
public final class UsageWatch {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(10);

  /** For the facts that need a process. */
  private static final Duration QUERY_INTERVAL = Duration.ofMinutes(5);

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);

  private final NodeName self;
  private final StorageHost host;
  private final UsageFiles files;
  private final UsageMarks marks;
  private final GuestAddresses addresses;

  /** The key of the server is empty. Each meter belongs to one task. */
  private final LoadMeter<Optional<ResourceId>> currentMeter = new LoadMeter<>();

  private final LoadMeter<Optional<ResourceId>> historyMeter = new LoadMeter<>();
  private volatile Map<Optional<ResourceId>, MeasuredLoad> loads = Map.of();
  private volatile List<GroupSpace> groups = List.of();
  private volatile XenInfo xen = XenInfo.UNKNOWN;
  private volatile Optional<Position> marked = Optional.empty();

  private volatile Runnable onDetailsRequested = () -> {};
  private volatile Optional<MonoTime> requestedUntil = Optional.empty();
  private Optional<Definitions> scanned = Optional.empty();
  private boolean anyVm;
  private volatile Supplier<GraphKeys> currentKeys = () -> new GraphKeys(Map.of());

  public UsageWatch(NodeName self, StorageHost host, Path directory, GuestAddresses addresses) {
    this.self = self;
    this.host = host;
    this.addresses = addresses;
    files = new UsageFiles(directory);
    marks = new UsageMarks(directory.resolve("marks.json"));
  }

  public void schedule(DaemonTasks tasks) {
    var _ =
        tasks.repeatWhile("load", SAMPLE_INTERVAL, Urgency.URGENT, this::isNeeded, this::sample);
    var _ =
        tasks.repeatWhile(
            "load-history", UsagePeriod.HOUR.step, Urgency.URGENT, this::isNeeded, this::store);
    PeriodicTask space =
        tasks.repeatWhile(
            "free-space", QUERY_INTERVAL, Urgency.DEFERRABLE, this::isNeeded, this::query);
    PeriodicTask onRequest =
        tasks.onRequest("first-free-space", Urgency.DEFERRABLE, () -> queryWithoutVms(tasks));
    onDetailsRequested = onRequest::runSoon;
    currentKeys = () -> keys(tasks.latest());
    tasks.onChange((before, after) -> {
      if (after.record().activeJobs().count() < before.record().activeJobs().count()) {
        space.runSoon();
      }
      if (after.definitions().isEmpty() || !isNeeded(after)) {
        loads = Map.of();
        if (!isRequestedQueryCurrent(tasks)) {
          groups = List.of();
        }
      }
    });
  }

  /** A cluster without VMs runs LVM only while somebody asks whether the first one would fit. */
  private void queryWithoutVms(DaemonTasks tasks) throws InterruptedException {
    CoreSnapshot state = tasks.latest();
    if (state.definitions().isPresent() && !isNeeded(state) && !isRequestedQueryCurrent(tasks)) {
      requestedUntil = Optional.of(tasks.now().plus(Duration.ofMinutes(1)));
      query(state);
    }
  }

  private boolean isRequestedQueryCurrent(DaemonTasks tasks) {
    return requestedUntil.filter(tasks.now()::before).isPresent();
  }

  public NodeUsage usage(boolean findAddresses) {
    Map<Optional<ResourceId>, MeasuredLoad> now = loads;
    List<ResourceId> running = now.keySet().stream().flatMap(Optional::stream).sorted().toList();
    if (findAddresses) {
      addresses.refresh(running);
      onDetailsRequested.run();
    }
    ServerCounters server = server();
    return new NodeUsage(
        self,
        server.sample().counters().cpus(),
        server.memoryBytes(),
        now.getOrDefault(Optional.empty(), MeasuredLoad.UNKNOWN),
        groups,
        running.stream()
            .map(vm ->
                new VmUsage(
                    vm, now.getOrDefault(Optional.of(vm), MeasuredLoad.UNKNOWN), addresses.of(vm)))
            .toList());
  }

  /** Reads files. */
  UsageHistory history(OfNodeHistory query) throws IOException {
    Instant now = Instant.now();
    GraphKeys keys = currentKeys.get();
    List<UsagePoint> points = files.read(query.vm().map(keys::key), query.period(), now);
    return new UsageHistory(
        query.period().step,
        // The file may not be converted yet.
        points.isEmpty() ? files.read(query.vm(), query.period(), now) : points,
        marks.of(keys).reversed().stream()
            .filter(mark ->
                query.vm().map(mark.vm()::equals).orElse(true)
                    && mark.at().plus(query.period().length()).isAfter(now))
            .toList(),
        List.of());
  }

  private static GraphKeys keys(CoreSnapshot state) {
    return state
        .definitions()
        .map(definitions -> GraphKeys.of(definitions, state.record()))
        .orElse(new GraphKeys(Map.of()));
  }

  private boolean isNeeded(CoreSnapshot state) {
    Definitions definitions = state.definitions().orElseThrow();
    return !definitions.witnesses().contains(self)
        && (!state.record().volumes().isEmpty() || hasVms(state));
  }

  /** The core thread must not scan all resources after each change. */
  private synchronized boolean hasVms(CoreSnapshot state) {
    if (!scanned.equals(state.definitions())) {
      scanned = state.definitions();
      anyVm = !vms(state).isEmpty();
    }
    return anyVm;
  }

  private static List<ConfiguredVm> vms(CoreSnapshot state) {
    return ConfiguredVm.all(state.definitions().orElseThrow());
  }

  private void sample(CoreSnapshot state) {
    loads = measure(currentMeter, state);
  }

  private void store(CoreSnapshot state) {
    GraphKeys keys = keys(state);
    try {
      PrivateFiles.makeDirectory(files.directory());
      files.moveToIds(keys);
      for (var load : measure(historyMeter, state).entrySet()) {
        if (loads.containsKey(load.getKey())) {
          files.add(load.getKey().map(keys::key), Instant.now(), load.getValue());
        }
      }
      Optional<Position> position = Optional.of(state.record().position());
      if (state.recent() && !position.equals(marked)) {
        files.keepOnly(List.copyOf(keys.byName().values()));
        marks.update(state.record(), keys, Instant.now());
        marked = position;
      }
    } catch (IOException e) {
      LOG.debug("cannot record the load: {}", e.toString()); // The status reports a full disk.
    }
  }

  private Map<Optional<ResourceId>, MeasuredLoad> measure(
      LoadMeter<Optional<ResourceId>> meter, CoreSnapshot state) {
    Map<String, VmSample> domains = host.view().xenSamples();
    Map<Optional<ResourceId>, VmSample> samples =
        new HashMap<>(Map.of(Optional.empty(), server().sample()));
    for (ConfiguredVm vm : vms(state)) {
      Optional<VmSample> sample =
          vm.isXen()
              ? Optional.ofNullable(domains.get(vm.domainName()))
              : host.view().lastLibvirtSample(new LibvirtDriver(vm.libvirtUri()), vm.domainName());
      sample.ifPresent(
          found -> samples.put(Optional.of(vm.name()), withCpus(found, vm.name(), state)));
    }
    Map<Optional<ResourceId>, MeasuredLoad> all =
        new HashMap<>(meter.update(samples, Instant.now()));
    MeasuredLoad sum =
        MeasuredLoad.of(index ->
            Optional.of(
                all.values().stream()
                    .mapToDouble(load -> load.values().get(index).orElse(0.0))
                    .sum()));
    all.computeIfPresent(
        Optional.empty(),
        (_, own) ->
            new MeasuredLoad(
                own.cpu(),
                own.memory(),
                sum.diskRead(),
                sum.diskWrite(),
                sum.networkIn(),
                sum.networkOut()));
    return all;
  }

  /** The query omits the number of CPUs on an overloaded host. */
  private static VmSample withCpus(VmSample sample, ResourceId vm, CoreSnapshot state) {
    VmCounters read = sample.counters();
    Optional<Long> cpus =
        read.cpus().or(() -> state.record().vm(vm).map(typed -> (long) typed.spec().cpus()));
    return new VmSample(
        new VmCounters(
            cpus,
            read.cpuMillis(),
            read.memoryBytes(),
            read.readBytes(),
            read.writtenBytes(),
            read.receivedBytes(),
            read.sentBytes()),
        sample.at());
  }

  private ServerCounters server() {
    List<VmSample> domains = List.copyOf(host.view().xenSamples().values());
    return domains.isEmpty()
        ? ServerCounters.ofLinux(textOf("/proc/stat"), textOf("/proc/meminfo"), Instant.now())
        : ServerCounters.ofXen(xen, domains);
  }

  private String textOf(String path) {
    try {
      return host.read(path).orElse("");
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  private void query(CoreSnapshot state) throws InterruptedException {
    StorageTools tools = new StorageTools(host);
    try {
      if (xen.cpus().isEmpty() && vms(state).stream().anyMatch(ConfiguredVm::isXen)) {
        xen = tools.query(QUERY_TIMEOUT, XenDriver.XL.info());
      }
      groups =
          host.hasProgram(LvmDriver.PROGRAM)
              ? byGroup(tools.query(QUERY_TIMEOUT, LvmDriver.physicalVolumes()))
              : List.of();
    } catch (IOException e) {
      groups = List.of();
    }
  }

  private static List<GroupSpace> byGroup(List<LvmRow> disks) {
    Map<String, GroupSpace> all = new TreeMap<>();
    for (LvmRow disk : disks) {
      all.merge(
          disk.group(),
          new GroupSpace(
              disk.group(), disk.diskFreeBytes() + disk.diskUsedBytes(), disk.groupFreeBytes()),
          (one, other) -> new GroupSpace(one.name(), one.bytes() + other.bytes(), one.freeBytes()));
    }
    all.remove("");
    return List.copyOf(all.values());
  }
}
