package ha.vm;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VmHost.HypervisorFacts;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.jobs.JobTypes;
import ha.jobs.LeaderStep;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.HypervisorType;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.vm.feature.VmFeature;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster whose nodes finish every step without doing anything. */
public class VmCluster {
  public static final ResourceId WEB = new ResourceId("web");
  private static final long GIB = 1L << 30;

  public final TestLeader leader;
  public long freeMemory = 12 * GIB;
  public long freeBytes = 500 * GIB;
  public String bridge = "br0";
  public String machineType = "pc-q35-7.2";
  public List<FirmwarePackage> firmwarePackages = List.of(FirmwarePackage.values());
  public Optional<UefiFirmware> otherFirmware = Optional.empty();
  public Optional<List<String>> running = Optional.of(List.of());
  public Optional<Long> isoBytes = Optional.empty();
  public List<String> cpuModels = List.of("EPYC", "qemu64");

  public VmCluster(String yaml) {
    this(VmFeature.JOBS, yaml);
  }

  protected VmCluster(JobTypes types, String yaml) {
    leader = new TestLeader(types);
    leader.configure(yaml);
  }

  public VmRecord create(ResourceId name) throws Refusal {
    submit(new ApplyVm(name, Optional.empty(), false));
    finish();
    return vm(name);
  }

  public VmRecord vm(ResourceId name) {
    return leader.record.vm(name).orElseThrow();
  }

  public ManagedVolume volume(ResourceId vm) {
    return leader.record.volume(vm(vm).volume()).orElseThrow();
  }

  public JobAnswer submit(VolumeRequest request) throws Refusal {
    return submit(request, false);
  }

  public JobAnswer submit(VolumeRequest request, boolean dryRun) throws Refusal {
    VmHost host =
        new VmHost(
            request.vmQuery().flatMap(VmHost.VmQuery::hypervisor).orElse(HypervisorType.KVM),
            List.of(),
            Optional.empty(),
            Optional.of(
                new HypervisorFacts(
                    List.of(),
                    machineType,
                    cpuModels,
                    16 * GIB,
                    freeMemory,
                    0,
                    List.of(),
                    Optional.empty(),
                    firmwarePackages,
                    otherFirmware)),
            List.of(bridge),
            Optional.empty(),
            isoBytes,
            new TreeMap<>(),
            running,
            List.of());
    return leader.submit(
        request,
        dryRun,
        List.of(
            host(ALICE, "192.168.9.1", host, freeBytes),
            host(BOB, "192.168.9.2", host, freeBytes)));
  }

  public Job finish() {
    runUntil(JobAction.MEASURE_DISK);
    return leader.job();
  }

  public void runUntil(JobAction end) {
    for (int i = 0;
        i < 200 && leader.job().step().filter(s -> s.action() != end).isPresent();
        i++) {
      JobStep step = leader.job().step().orElseThrow();
      switch (step.action()) {
        case WAIT_UNTIL_VM_STARTED -> started(step.volume(), volume(step.volume()));
        case WAIT_UNTIL_STARTED -> {
          ManagedVolume volume = leader.job().plan().volume(step);
          started(volume.mountResource(), volume);
        }
        case STOP_VM, STOP_USER -> leader.states.values().removeIf(State.STARTED::equals);
        case JobAction _ -> {}
      }
      report(new StepOutcome.StepDone(JobResult.NONE));
    }
  }

  private void started(ResourceId user, ManagedVolume volume) {
    for (NodeName node : volume.nodes()) {
      String state =
          "resource=%s role=%s disk=UpToDate peer=peer,Connected,%s,UpToDate"
              .formatted(
                  volume.name(),
                  node.equals(ALICE) ? "Primary" : "Secondary",
                  node.equals(ALICE) ? "Secondary" : "Primary");
      leader.agentReports(node, "drbd-" + volume.name(), Optional.of(state));
    }
    leader.states.put(List.of(user, ALICE), State.STARTED);
  }

  public void report(StepOutcome outcome) {
    Job job = leader.job();
    leader.report(job.stepId(), job.waitingFor().stream().findFirst().orElse(ALICE), outcome);
  }

  public void stop(ResourceId vm) {
    leader.commit(
        List.of(new LedgerEntry.OverrideSet(leader.now, LeaderStep.stopOf(vm), "root", "")));
    leader.states.keySet().removeIf(key -> key.contains(vm));
  }

  public static HostInventory host(NodeName node, String address, VmHost vm) {
    return host(node, address, vm, 500 * GIB);
  }

  public static HostInventory host(NodeName node, String address, VmHost vm, long freeBytes) {
    var group =
        new HostInventory.VolumeGroup("vg0", freeBytes, 4 << 20, false, false, new TreeMap<>());
    return new HostInventory(
        node,
        node.value(),
        List.of(address),
        List.of(),
        List.of(group),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        false,
        Optional.empty(),
        new TreeMap<>(),
        Optional.of(vm),
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty());
  }
}
