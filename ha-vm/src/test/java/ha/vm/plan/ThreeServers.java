package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.vm.VmCluster;
import ha.vm.feature.VmFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster of three servers that finish every step without doing anything. */
final class ThreeServers {
  static final long GIB = 1L << 30;
  static final NodeName CAROL = new NodeName("carol");
  static final String YAML =
      TestLeader.YAML.replace(
          "fence-devices:\n",
          """
            carol: {links: [192.168.9.3], fence: [carol-bmc]}
          fence-devices:
            carol-bmc: {agent: ipmi, address: 10.0.9.3, user: ha, password-file: secrets/bmc}
          """);

  final TestLeader leader = new TestLeader(VmFeature.JOBS);
  final Map<NodeName, Long> freeBytes = new TreeMap<>();
  final Map<NodeName, Long> memory = new TreeMap<>();
  final Map<NodeName, String> bridges = new TreeMap<>();

  ThreeServers() {
    leader.members.add(CAROL);
    leader.configure(YAML);
  }

  JobAnswer submit(VolumeRequest request, boolean dryRun) throws Refusal {
    return leader.submit(request, dryRun, leader.members.stream().map(this::host).toList());
  }

  Job run(VolumeRequest request) throws Refusal {
    submit(request, false);
    return runUntil(JobAction.MEASURE_DISK);
  }

  /** Also plays the scheduler and the agents. */
  Job runUntil(JobAction end) {
    for (int i = 0; i < 100 && leader.job().state().isActive() && !leader.job().isAt(end); i++) {
      JobPlan plan = leader.job().plan();
      if (leader.job().isAt(JobAction.WAIT_UNTIL_VM_STARTED)
          || leader.job().isAt(JobAction.WAIT_UNTIL_SYNCED)) {
        ManagedVolume volume = plan.volumes().getFirst();
        runs(plan.vmName().orElseThrow(), volume.nodes().getFirst(), volume.nodes().getLast());
      } else if (leader.job().isAt(JobAction.RELEASE_REPLICA)) {
        runsAlone(plan.vmName().orElseThrow(), plan.volumes().getFirst().nodes().getFirst());
      }
      report(leader.job().isAt(JobAction.VERIFY) ? compared(0) : JobResult.NONE);
    }
    return leader.job();
  }

  static JobResult compared(long differentBytes) {
    return new JobResult(Optional.of(differentBytes), List.of(), List.of());
  }

  StepVerdict report(JobResult result) {
    Job job = leader.job();
    return leader.report(
        job.stepId(),
        job.waitingFor().stream().findFirst().orElse(ALICE),
        new StepOutcome.StepDone(result));
  }

  void runs(ResourceId vm, NodeName primary, NodeName secondary) {
    runsAlone(vm, primary);
    replica(vm, primary, "Primary", "Connected,Secondary,UpToDate");
    replica(vm, secondary, "Secondary", "Connected,Primary,UpToDate");
  }

  void runsAlone(ResourceId vm, NodeName primary) {
    for (NodeName node : List.of(ALICE, BOB, CAROL)) {
      leader.agentReports(node, "drbd-" + volume(vm).name(), Optional.empty());
      leader.states.remove(List.of(vm, node));
    }
    replica(vm, primary, "Primary", "Connecting,Unknown,Outdated");
    leader.states.put(List.of(vm, primary), ResourceStatus.State.STARTED);
  }

  private void replica(ResourceId vm, NodeName node, String role, String peer) {
    ResourceId name = volume(vm).name();
    leader.agentReports(
        node,
        "drbd-" + name,
        Optional.of("resource=%s role=%s disk=UpToDate peer=peer,%s".formatted(name, role, peer)));
  }

  ManagedVolume volume(ResourceId vm) {
    return leader.record.volume(leader.record.vm(vm).orElseThrow().volume()).orElseThrow();
  }

  private HostInventory host(NodeName node) {
    var facts =
        new VmHost.HypervisorFacts(
            List.of(),
            "pc-q35-7.2",
            List.of("qemu64"),
            memory.getOrDefault(node, 16 * GIB),
            12 * GIB,
            0,
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    return VmCluster.host(
        node,
        "192.168.9." + (List.of(ALICE, BOB, CAROL).indexOf(node) + 1),
        new VmHost(
            HypervisorType.KVM,
            List.of(),
            Optional.empty(),
            Optional.of(facts),
            List.of(bridges.getOrDefault(node, "br0")),
            Optional.empty(),
            Optional.of(GIB)),
        freeBytes.getOrDefault(node, 500 * GIB));
  }
}
