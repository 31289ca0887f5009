package ha.vm.plan;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AttributeSink;
import ha.api.ResourceStatus.State;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ConvertVm;
import ha.jobs.TestLeader;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.storage.host.DiskFile;
import ha.storage.host.HostInspector;
import ha.storage.host.WaitClock;
import ha.storage.simulated.SimulatedFileSystem;
import ha.storage.simulated.SimulatedHost;
import ha.vm.feature.VmFeature;
import ha.vm.host.NodeInventory;
import ha.vm.image.ImageFiles;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedXen;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Two simulated hosts that share a file system, and run the real steps of jobs. */
public final class FileCluster {
  public static final ResourceId WEB = new ResourceId("web");
  public static final ResourceId MOUNT = new ResourceId("images");
  public static final long MIB = 1 << 20;
  public static final String YAML =
      TestLeader.YAML
          + """
            images:
              agent: filesystem
              with: {device: /dev/sdc, directory: /srv/xen, type: %s}
              clone: {interleave: true}
          """;

  public final TestLeader leader = new TestLeader(VmFeature.JOBS);
  public final SimulatedFileSystem files;
  public final Map<NodeName, SimulatedHost> hosts = new TreeMap<>();
  public final Map<NodeName, List<SimulatedDomain>> guests = new TreeMap<>();

  public FileCluster(String type, long bytes) {
    files = new SimulatedFileSystem("/srv/xen", type, bytes);
    leader.configure(YAML.formatted(type));
    for (NodeName node : leader.members) {
      SimulatedHost host = new SimulatedHost();
      host.mount(Optional.of(files));
      host.lvm.addGroup("vg0", "/dev/sdb", 10L << 30);
      host.install(_ -> "512\n", "lsblk");
      host.write("/proc/xen/capabilities", "control_d");
      host.install(_ -> "", "modprobe");
      host.write("/proc/sys/kernel/hostname", node.value());
      host.write("/sys/class/net/xenbr0/bridge/stp_state", "");
      guests.put(node, SimulatedXen.installOn(host).domains);
      hosts.put(node, host);
      leader.states.put(List.of(MOUNT, node), State.STARTED);
    }
  }

  public SimulatedHost host(NodeName node) {
    return requireNonNull(hosts.get(node));
  }

  public List<SimulatedDomain> guestsOn(NodeName node) {
    return requireNonNull(guests.get(node));
  }

  /** Adds a VM with these lines in its entry, and creates it. */
  public void create(String name, String entry) throws Exception {
    configure(name, entry);
    done(new ApplyVm(new ResourceId(name), Optional.empty(), false));
  }

  public void configure(String name, String entry) {
    String yaml = leader.yaml();
    leader.configure(
        yaml
            + (yaml.contains("\nvms:") ? "" : "vms:\n")
            + "  %s: {hypervisor: xen, file-system: images, %s}\n".formatted(name, entry));
  }

  public ManagedVolume volume(ResourceId vm) {
    return leader.record.volume(leader.record.vm(vm).orElseThrow().volume()).orElseThrow();
  }

  public JobAnswer submit(VolumeRequest request) throws Exception {
    List<HostInventory> inventories = new ArrayList<>();
    VmHost xen =
        new VmHost(
            HypervisorType.XEN,
            List.of(),
            Optional.empty(),
            Optional.of(
                new VmHost.HypervisorFacts(
                    List.of(),
                    "",
                    List.of(),
                    64L << 30,
                    64L << 30,
                    0,
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty())),
            List.of("xenbr0"),
            Optional.empty(),
            Optional.empty());
    var query =
        new InventoryQuery(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            request instanceof ConvertVm convert
                ? XenConversion.query(leader.context().definitions(), convert.name())
                : Optional.empty());
    for (NodeName node : leader.members) {
      List<String> addresses =
          List.of(node.equals(TestLeader.ALICE) ? "192.168.9.1" : "192.168.9.2");
      HostInventory found =
          new HostInspector(host(node)).inventory(node, addresses, query, Optional.of(xen));
      inventories.add(
          new NodeInventory(host(node), ImageFiles.LOCAL)
              .inventory(node, addresses, query)
              .xenGuest()
              .map(found::with)
              .orElse(found));
    }
    return leader.submit(request, false, inventories);
  }

  public void done(VolumeRequest request) throws Exception {
    submit(request);
    Job job = runUntil(JobAction.MEASURE_DISK);
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
  }

  /** The steps that ask the hypervisor or the other host are not run. */
  public Job runUntil(JobAction end) {
    for (int i = 0;
        i < 200 && leader.job().step().filter(step -> step.action() != end).isPresent();
        i++) {
      Job job = leader.job();
      JobStep step = job.step().orElseThrow();
      NodeName node = job.waitingFor().stream().findFirst().orElse(TestLeader.ALICE);
      switch (step.action()) {
        case WAIT_UNTIL_VM_STARTED -> start(step.vm(), TestLeader.BOB);
        case STOP_VM, STOP_USER -> stop(job.plan().vmName().orElseThrow());
        case JobAction _ -> {}
      }
      boolean skipped =
          step.nodes().isEmpty()
              || step.action().name().matches(".*SSH.*|VALIDATE_VM|UPDATE_GUEST");
      StepOutcome outcome =
          skipped
              ? new StepOutcome.StepDone(JobResult.NONE)
              : withoutWaiting(() -> leader.runStep(node, job, host(node)));
      leader.report(job.stepId(), node, outcome);
    }
    return leader.job();
  }

  AttributeSink attributes(NodeName node) {
    return new AttributeSink() {
      @Override
      public void set(String name, Optional<String> value) {
        leader.setAttribute(node, name, value);
      }

      @Override
      public void promotionScore(ResourceId resource, Optional<Score> score) {}
    };
  }

  static <T> T withoutWaiting(Supplier<T> step) {
    AtomicLong nanos = new AtomicLong();
    WaitClock clock =
        new WaitClock(
            () -> new MonoTime(nanos.get()), _ -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()));
    return ScopedValue.where(WaitClock.SIMULATED, clock).call(step::get);
  }

  public SimulatedDomain start(ResourceId vm, NodeName node) {
    stop(vm);
    SimulatedDomain guest = new SimulatedDomain(7 + guestsOn(node).size(), vm.value());
    guestsOn(node).add(guest);
    leader.states.put(List.of(vm, node), State.STARTED);
    return guest;
  }

  public void stop(ResourceId vm) {
    guests.values().forEach(all -> all.removeIf(guest -> guest.name.equals(vm.value())));
    leader.states.keySet().removeIf(key -> key.contains(vm));
  }

  public void write(String path, long value) throws IOException {
    try (DiskFile file = host(TestLeader.BOB).open(path, true)) {
      file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, value), MIB);
    }
  }

  public long read(String path) throws IOException {
    try (DiskFile file = host(TestLeader.BOB).open(path, false)) {
      ByteBuffer value = ByteBuffer.allocate(Long.BYTES);
      file.read(value, MIB);
      return value.getLong(0);
    }
  }
}
