package ha.vm.job;

import ha.api.StatusProblem;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.vm.VmPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A VM differs from its configuration. */
public record VmNotApplied(ResourceId vm, Optional<Long> failedJob, String cause)
    implements ProblemKind {
  @Override
  public Message message() {
    return Message.of(
            "the configuration of the VM "
                + vm
                + " is not applied"
                + failedJob
                    .map(id -> ", because job " + id + " did not finish: " + cause)
                    .orElse(" yet"))
        .next(
            failedJob.isPresent()
                ? "the cluster does not repeat the job"
                : "the cluster starts a job when both nodes and the VM's volume are ready")
        .fixes(Fix.hactl("vm", "apply", vm).after("to retry now, run"));
  }

  /** The VMs that differ from their configuration while no job is working on them. */
  public static List<StatusProblem> find(ClusterRecord record, Definitions definitions) {
    VmJobs jobs = new VmJobs(record);
    List<StatusProblem> problems = new ArrayList<>();
    for (ResourceId vm : VmPlanner.unapplied(definitions, record)) {
      if (jobs.active(vm).isEmpty()) {
        Optional<Job> failed = jobs.failed(vm, Objects.requireNonNull(definitions.vms().get(vm)));
        problems.add(
            StatusProblem.of(
                Problem.Severity.WARNING,
                Optional.of(vm),
                Optional.empty(),
                new VmNotApplied(vm, failed.map(Job::id), failed.map(Job::cause).orElse(""))));
      }
    }
    return problems;
  }
}
