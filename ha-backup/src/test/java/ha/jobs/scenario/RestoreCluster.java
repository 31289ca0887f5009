package ha.jobs.scenario;

import static ha.jobs.scenario.TestLeader.ALICE;
import static ha.jobs.scenario.TestLeader.BOB;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VmHost.HypervisorFacts;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster with a backup repository, whose nodes finish every step without doing anything. */
final class RestoreCluster {
  static final ResourceId WEB = new ResourceId("web");
  static final String ID = "b".repeat(64);
  private static final long GIB = 1L << 30;

  final TestLeader leader = new TestLeader();
  String bridge = "br0";
  String machineType = "pc-q35-7.2";
  List<FirmwarePackage> firmwarePackages = List.of(FirmwarePackage.values());
  Optional<Long> isoBytes = Optional.empty();
  List<String> cpuModels = List.of("EPYC", "qemu64");

  RestoreCluster(String yaml) {
    leader.singleReplicas = true;
    leader.configure(yaml);
  }

  VmRecord create(ResourceId name) throws Refusal {
    submit(new ApplyVm(name, Optional.empty(), false));
    finish();
    return vm(name);
  }

  VmRecord vm(ResourceId name) {
    return leader.record.vm(name).orElseThrow();
  }

  ManagedVolume volume(ResourceId vm) {
    return leader.record.volume(vm(vm).volume()).orElseThrow();
  }

  /** A backup of the VM as it is now. Each image is somewhat larger than its nominal size. */
  BackupManifest backUp(ResourceId name) {
    return manifest(Optional.of(vm(name)), volume(name), files(volume(name)));
  }

  static List<BackupFile> files(ManagedVolume volume) {
    return volume.numbers().stream()
        .map(n -> new BackupFile(n + ".raw", Optional.of(n), ID, imageBytes(volume.disk(n)), ID, 0))
        .toList();
  }

  private static long imageBytes(ManagedVolume disk) {
    return disk.bytes() + (disk.hasExactSize() ? 0 : 4096);
  }

  BackupManifest manifest(Optional<VmRecord> vm, ManagedVolume volume, List<BackupFile> files) {
    return new BackupManifest(
        BackupManifest.FORMAT,
        "test",
        vm.map(BackupSubject::of).orElseGet(() -> BackupSubject.of(volume)),
        leader.now,
        BOB,
        true,
        vm,
        Optional.of(volume),
        files,
        List.of());
  }

  static RestoreAsNew asNew(String name, BackupManifest manifest, String... setting) {
    TreeMap<String, String> settings = new TreeMap<>();
    if (setting.length > 0) {
      settings.put(setting[0], setting[1]);
    }
    return new RestoreAsNew(
        new ResourceId(name),
        ID,
        manifest,
        StorageTarget.DEFAULT,
        settings,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  JobAnswer submit(VolumeRequest request) throws Refusal {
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
                    12 * GIB,
                    0,
                    List.of(),
                    Optional.empty(),
                    firmwarePackages)),
            List.of(bridge),
            Optional.empty(),
            isoBytes);
    return leader.submit(
        request,
        false,
        List.of(
            CreateVmTest.host(ALICE, "192.168.9.1", host),
            CreateVmTest.host(BOB, "192.168.9.2", host)));
  }

  Job finish() {
    runUntil(JobAction.MEASURE_DISK);
    return leader.job();
  }

  void runUntil(JobAction end) {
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
          "resource=%s role=%s disk=UpToDate peer=peer,Connected,Unknown,UpToDate"
              .formatted(volume.name(), node.equals(ALICE) ? "Primary" : "Secondary");
      leader.attributesOf(node).set("drbd-" + volume.name(), Optional.of(state));
    }
    leader.states.put(List.of(user, ALICE), State.STARTED);
  }

  void report(StepOutcome outcome) {
    Job job = leader.job();
    leader.report(job.stepId(), job.waitingFor().stream().findFirst().orElse(ALICE), outcome);
  }

  void stop(ResourceId vm) {
    leader.commit(
        List.of(new LedgerEntry.OverrideSet(leader.now, LeaderStep.stopOf(vm), "root", "")));
    leader.states.keySet().removeIf(key -> key.contains(vm));
  }
}
