package ha.daemon.runtime.storage;

import ha.agents.AttributeSink;
import ha.agents.command.CommandJournal;
import ha.agents.command.MonoClock;
import ha.agents.guest.DiskLocator;
import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.Replica;
import ha.core.controller.plan.EffectiveConfig;
import ha.core.controller.state.HostProblem;
import ha.daemon.runtime.host.HostMonitor;
import ha.daemon.runtime.host.InstalledVersion;
import ha.daemon.runtime.host.NodeHost;
import ha.host.drbd.DrbdDriver;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.host.view.HostView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.job.JobPlan.JobKind;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.DrbdFencingReport;
import ha.model.ownership.VmDiskReport;
import ha.model.ownership.VmDiskSource;
import ha.model.yaml.NodeConfig;
import ha.storage.guard.GuestDeviceHiding;
import ha.storage.guard.GuestDevices;
import ha.storage.guard.ManualVolumes;
import ha.storage.host.DrbdConfigFile;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs the tasks that locate the disks of VMs, hide them from the host, and give manual DRBD
 * volumes their fencing policy. Each has its own task, because a file system or a tool may hang.
 */
public final class StorageAdapter {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private static final Duration AFTER_CHANGE = Duration.ofSeconds(3);

  /** A build takes up to a minute of CPU time. */
  private static final Duration INITRAMFS_RETRY = Duration.ofMinutes(15);

  /** Only the daemon with this directory is the host's own. Others, as in tests, share the host. */
  private static final Path HOST_RUN_DIRECTORY = Path.of("/run/had");

  private static final Set<JobKind> REBOOTING = Set.of(JobKind.PATCH, JobKind.DRILL);
  private static final int MAX_LENGTH = 300;

  private final NodeName self;
  private final Path root;
  private final DaemonTasks tasks;
  private final HostMonitor monitor;
  private final AttributeSink attributes;
  private final DiskLocator locator;
  private final ManualVolumes manual;
  private final GuestDeviceHiding hiding;
  private final PeriodicTask initramfs;

  /** The first revision in which this daemon has seen a VM or a DRBD resource. */
  private volatile long usedSince = Long.MAX_VALUE;

  private volatile MonoTime nextBuild;
  private volatile Optional<GuestDevices> hidden = Optional.empty();

  /** By the VM's name. A definition in a file is unreadable while another server has its mount. */
  private final Map<ResourceId, List<String>> paths = new TreeMap<>();

  private final Map<ResourceId, String> unfenced = new TreeMap<>();

  public StorageAdapter(
      NodeConfig config,
      NodeHost server,
      DaemonTasks tasks,
      HostMonitor monitor,
      AttributeSink attributes) {
    self = config.node();
    root = server.root();
    this.tasks = tasks;
    nextBuild = tasks.now();
    this.monitor = monitor;
    this.attributes = attributes;
    Path handler = InstalledVersion.home().resolve("drbd").resolve(DrbdConfigFile.HANDLER);
    StorageHost host =
        server.storage(
            server.commands(CommandJournal.none()),
            handler.toString(),
            new HostView(MonoClock.SYSTEM));
    locator = new DiskLocator(root);
    manual = new ManualVolumes(host, root);
    hiding = new GuestDeviceHiding(host, root);
    initramfs = tasks.onRequest("initramfs", Urgency.DEFERRABLE, this::updateInitramfs);
    tasks.onChange(this::noteUse);
    VmDiskWatch disks = new VmDiskWatch(self, locator, attributes);
    schedule(
        "vm-disks",
        state -> {
          if (state.format() >= VmDiskReport.FORMAT) {
            disks.run(state.definitions().orElseThrow(), state.record());
          }
        });
    schedule("drbd-fencing", this::ensureFencing);
    // A second daemon, as in a demo or a test, has neither of the usual paths.
    boolean installed =
        config.runDirectory().equals(HOST_RUN_DIRECTORY)
            || config.file().startsWith(Path.of(NodeConfig.USUAL_FILE).getParent());
    if (installed && !host.isSimulated()) {
      schedule("guest-devices", this::hide);
    }
  }

  /** The tasks are urgent, because the next start or failover needs their results. */
  private void schedule(String name, DaemonTasks.StateWork work) {
    PeriodicTask task = tasks.repeatWhile(name, INTERVAL, Urgency.URGENT, this::isNeeded, work);
    tasks.onChange((before, after) -> {
      if (after.definitions().isEmpty() || !isNeeded(after)) {
        return;
      }
      if (before.revision() != after.revision()) {
        task.runSoon();
      } else if (!before.record().position().equals(after.record().position())) {
        task.runAfter(AFTER_CHANGE);
      }
    });
  }

  /** The tasks continue after the last VM is gone, because they then remove their results. */
  private boolean isNeeded(CoreSnapshot state) {
    return state.recent()
        && state.revision() >= usedSince
        && !state.definitions().orElseThrow().witnesses().contains(self);
  }

  /** Called by the core thread, before the listeners of the tasks. */
  private void noteUse(CoreSnapshot before, CoreSnapshot after) {
    if (after.revision() < usedSince
        && (before.revision() != after.revision() || before.definitions().isEmpty())
        && after.definitions().stream()
            .flatMap(definitions -> definitions.primitives().stream())
            .anyMatch(
                one -> DrbdVolumes.isOne(one) || one.agent().has(AgentTrait.VIRTUAL_MACHINE))) {
      usedSince = after.revision();
    }
  }

  /** Adds this node's answers about storage to those of its agents. */
  public NodeLacks answer(NodeNeeds needs, Function<NodeNeeds, List<NodeLacks.Lack>> agents) {
    SortedMap<ResourceId, List<DiskLocation>> disks = new ConcurrentSkipListMap<>();
    List<String> lacking = new CopyOnWriteArrayList<>();
    Runnable storage =
        () -> {
          needs
              .vms()
              .forEach(vm -> locator.locate(vm).ifPresent(found -> disks.put(vm.vm(), found)));
          try {
            for (String resource : needs.drbdResources()) {
              if (manual.lacksFencing(resource)) {
                lacking.add(resource);
              }
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    CompletableFuture<Boolean> done =
        CompletableFuture.runAsync(
                storage, Thread.ofPlatform().daemon().name("storage-check")::start)
            .thenApply(_ -> true)
            .completeOnTimeout(false, needs.timeLimit().toMillis(), TimeUnit.MILLISECONDS);
    List<NodeLacks.Lack> lacks = agents.apply(needs);
    var _ = done.join();
    return new NodeLacks(self, lacks, new TreeMap<>(disks), lacking);
  }

  private void ensureFencing(CoreSnapshot state) throws InterruptedException {
    Definitions definitions = state.definitions().orElseThrow();
    Map<ResourceId, String> causes = new TreeMap<>();
    for (Primitive volume : DrbdFencingReport.manualVolumes(definitions, state.record())) {
      Definitions effective = EffectiveConfig.apply(definitions, state.record(), Instant.now());
      try {
        manual.ensureFencing(
            DrbdVolumes.name(volume).orElseThrow(),
            Replica.of(state.record().attributes(), volume.id(), self).isPresent(),
            !state.isUnmanaged(volume.id(), self, effective));
      } catch (IOException e) {
        causes.put(
            volume.id(), shortened(DrbdDriver.withoutQuotedInput(String.valueOf(e.getMessage()))));
      }
    }
    for (ResourceId volume : List.copyOf(unfenced.keySet())) {
      if (!causes.containsKey(volume)) {
        unfenced.remove(volume);
        attributes.set(DrbdFencingReport.attribute(volume), Optional.empty());
      }
    }
    causes.forEach((volume, cause) -> {
      if (!cause.equals(unfenced.put(volume, cause))) {
        attributes.set(DrbdFencingReport.attribute(volume), Optional.of(cause));
      }
    });
  }

  private void hide(CoreSnapshot state) throws InterruptedException {
    if (state.inMaintenance(self)) {
      return;
    }
    List<VmDiskSource> sources = VmDiskSource.all(state.definitions().orElseThrow());
    paths.keySet().retainAll(sources.stream().map(VmDiskSource::vm).toList());
    for (VmDiskSource source : sources) {
      locator.definition(source).ifPresent(vm -> paths.put(source.vm(), vm.writablePaths(root)));
    }
    GuestDevices devices =
        GuestDevices.of(
            state, self, paths.values().stream().flatMap(List::stream).toList(), manual, locator);
    try {
      hiding.update(devices);
      hidden = Optional.of(devices);
      report("guest-devices", Optional.empty());
      // Several new disks then need only one update.
      initramfs.runAfter(Duration.ofSeconds(20));
    } catch (IOException e) {
      report(
          "guest-devices",
          Optional.of("cannot hide the disks of guests from LVM and udev: " + e.getMessage()));
    }
  }

  private void updateInitramfs() throws InterruptedException {
    GuestDevices devices = hidden.orElse(null);
    // Patch day and the drill reboot this server, and patch day needs the package manager.
    if (devices == null
        || tasks.now().before(nextBuild)
        || tasks
            .current()
            .filter(state -> state.recent() && !state.inMaintenance(self))
            .filter(state ->
                state.record().activeJobs().noneMatch(job -> REBOOTING.contains(job.plan().kind())))
            .isEmpty()) {
      return;
    }
    try {
      hiding.updateInitramfs(devices);
      report("initramfs", Optional.empty());
    } catch (IOException e) {
      nextBuild = tasks.now().plus(INITRAMFS_RETRY);
      report(
          "initramfs",
          Optional.of("cannot add the udev rules of guests to the initramfs: " + e.getMessage()));
    }
  }

  private void report(String task, Optional<String> problem) {
    monitor.reportRepair(
        task,
        problem.map(text ->
            new HostProblem(shortened(text), "the node retries", "fix the cause on " + self)));
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_LENGTH));
  }
}
