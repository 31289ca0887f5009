package ha.vm.reboot;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;

import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.jobs.JobLeader;
import ha.jobs.MovePlanner;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.DrillDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.ledger.LedgerEntry;
import ha.vm.VmCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs patch day or a drill on two servers. The owner's VM {@code web} runs on alice. */
public final class ServerJobFixture implements MovePlanner {
  public final VmCluster cluster =
      new VmCluster(
          TestLeader.YAML.replaceAll("192.168.9.(.)", "192.168.8.$1, $0")
              + "vms:\n  web: {disks: {root: {size: 1G}}}\n");
  public final TestLeader leader = cluster.leader;
  public final List<MovePlanner.ClusterFault> faults = leader.faults;
  public boolean hasSpare = true;
  public boolean checking;
  public boolean settled = true;
  private long id;

  /** Reused until the configuration changes, because a drill has about 70 steps. */
  private JobContext base = leader.context();

  public ServerJobFixture() throws Refusal {
    cluster.create(WEB);
  }

  public void turnRehearsalsOff() {
    leader.configure(leader.yaml().replace("cluster: {", "cluster: {rehearsal: off, "));
  }

  public static VolumeRequest drill(boolean powerOff, boolean acceptRisk) {
    return new VolumeRequest.RunDrill(
        StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        Optional.of(ALICE),
        powerOff,
        acceptRisk,
        true);
  }

  public JobAnswer start(VolumeRequest request) throws Refusal {
    JobAnswer answer = cluster.submit(request);
    id = answer.job().orElseThrow().id();
    return answer;
  }

  public Job job() {
    return leader.record.job(id).orElseThrow();
  }

  public JobAction action() {
    return job().step().orElseThrow().action();
  }

  public DrillDetail detail() {
    return job().plan().detail(DrillDetail.class).orElseThrow();
  }

  /** Creates and starts another VM with a job of its own. */
  public Job startCreation(ResourceId vm) throws Refusal {
    leader.configure(leader.yaml() + "  " + vm + ": {disks: {root: {size: 1G}}}\n");
    return cluster
        .submit(new VolumeRequest.ApplyVm(vm, Optional.empty(), false))
        .job()
        .orElseThrow();
  }

  public void setReplicaOfBob(String disk) {
    leader.agentReports(
        BOB,
        "drbd-web-disk",
        Optional.of(
            "resource=web-disk role=Secondary disk="
                + disk
                + " peer=peer,Connected,Primary,UpToDate"));
  }

  /**
   * Runs the job until it ends, must wait, or reaches one of the steps. Returns the steps passed.
   */
  public List<JobAction> run(JobAction... until) {
    List<JobAction> passed = new ArrayList<>();
    while (job().state().isActive() && !List.of(until).contains(action())) {
      JobAction action = action();
      if (!tryStep()) {
        break;
      }
      passed.add(action);
    }
    return passed;
  }

  /** False if the step must wait. A step on a node succeeds without doing anything. */
  public boolean tryStep() {
    boolean isTest =
        job()
            .plan()
            .detail(DrillDetail.class)
            .flatMap(drill -> drill.next(job().result()))
            .filter(test -> test.action() == action())
            .isPresent();
    var passed =
        new DrillDetail.DrillResult(
            Duration.ZERO,
            false,
            Optional.empty(),
            Optional.of(new DrillDetail.GuestPosition(1, 100)));
    return report(new StepOutcome.StepDone(isTest ? JobResult.of(passed) : JobResult.NONE))
        == StepVerdict.OVER;
  }

  public StepVerdict report(StepOutcome outcome) {
    if (!base.yaml().equals(leader.yaml())) {
      base = leader.context();
    }
    var context =
        new JobContext(
            leader.now,
            base.definitions(),
            leader.record,
            leader.members,
            base.inMaintenance(),
            base.off(),
            settled,
            base.state(),
            leader.replicas(),
            base.configuration(),
            base.format(),
            base.types(),
            this);
    var decision =
        new JobLeader(context)
            .report(
                new StepReport(job().stepId(), outcome),
                job().waitingFor().stream().findFirst().orElse(ALICE));
    for (LedgerEntry entry : decision.entries()) {
      leader.record = leader.record.apply(leader.record.position(), entry);
    }
    return decision.answer().verdict();
  }

  public void passAnHour() {
    leader.now = leader.now.plus(Duration.ofHours(1));
  }

  @Override
  public boolean hasPendingChecks() {
    return checking;
  }

  @Override
  public boolean isEvacuating() {
    return leader.evacuating;
  }

  @Override
  public void requireSpare(NodeName node) throws Refusal {
    if (!hasSpare) {
      throw MovePlanner.notRedundant("no server could take over");
    }
  }

  @Override
  public NodeDeparture departure(NodeName node) {
    return new NodeDeparture(Map.of(), List.of());
  }

  @Override
  public Map<ResourceId, NodeName> checked(Map<ResourceId, NodeName> targets) {
    return targets;
  }

  @Override
  public List<MovePlanner.ClusterFault> faults() {
    return faults;
  }
}
