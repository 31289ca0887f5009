package ha.vm.replace;

import ha.api.Refusal;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.ReplacementDetail;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.syntax.YamlEdit;
import ha.vm.job.VmJobs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** The leader's steps of a replacement after the power-off. None has a time limit. */
record ReplacementSteps(LeaderStep step, JobContext context, ReplacementDetail detail) {
  /** The probes of a new member should end before its configuration or its volumes change. */
  private static final Duration SETTLING = Duration.ofMinutes(2);

  static final LeaderHandlers<ReplacementSteps> HANDLERS =
      new LeaderHandlers<ReplacementSteps>(
              step -> new ReplacementSteps(step, step.context(), ReplacementDetail.of(step.job())))
          .on(JobAction.LIFT_MOVES, steps -> steps.step.liftOwnOverrides())
          .until(JobAction.WAIT_FOR_NEW_SERVER, ReplacementSteps::isMember)
          .when(JobAction.ACTIVATE_NEW_SERVER, ReplacementSteps::isReady, ReplacementSteps::vote)
          .until(JobAction.WAIT_FOR_NEW_REPLICAS, ReplacementSteps::isComplete);

  private boolean isMember() throws Refusal {
    requireConfigured();
    return context.members().contains(detail.server());
  }

  private void requireConfigured() throws Refusal {
    if (!context.definitions().servers().contains(detail.server())) {
      throw LeaderStep.failure(detail.server() + " was removed from the configuration");
    }
  }

  private boolean isReady() throws Refusal {
    if (!isMember()) {
      return detail.successor().isEmpty();
    }
    Instant joined = context.record().node(detail.server()).since();
    if (!context.settled()
        && Duration.between(joined, context.at()).abs().compareTo(SETTLING) < 0) {
      return false;
    }
    try {
      vote();
      return true;
    } catch (Refusal e) {
      return false; // A failed job would leave the server without a vote.
    }
  }

  /** A server with the old name has kept the old votes. */
  private List<LedgerEntry> vote() throws Refusal {
    if (detail.successor().isEmpty()
        || Objects.requireNonNull(context.definitions().nodes().get(detail.server())).votes() > 0) {
      return List.of();
    }
    try {
      YamlEdit edit = YamlEdit.of(context.yaml()).orElseThrow();
      return step.configure(edit.remove(List.of("nodes", detail.server().value(), "votes")).text());
    } catch (YamlEdit.UnsafeEdit e) {
      throw LeaderStep.failure("the votes of " + detail.server() + " cannot be changed");
    }
  }

  private boolean isComplete() throws Refusal {
    requireConfigured();
    return new ReplacementProgress(context.record(), step.job()).remaining().isEmpty()
        && (detail.successor().isEmpty() || areVmsApplied());
  }

  /** A new name changes the VMs that named the old server. The leader starts their jobs. */
  private boolean areVmsApplied() {
    VmJobs jobs = new VmJobs(context.record());
    return jobs.due(context.definitions()).isEmpty()
        && context
            .record()
            .activeJobs()
            .noneMatch(job -> job.isAutomatic() && job.plan().kind() == JobPlan.JobKind.CHANGE_VM);
  }
}
