package ha.jobs;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobCancel;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The leader's part of the job runner. It keeps no state, so any later leader can continue a job.
 * The caller must commit a decision only if the jobs have not changed since {@code context}.
 */
public record JobLeader(JobContext context) {

  public JobDecision<StepReply> report(StepReport report, NodeName from) {
    Job job =
        context
            .record()
            .job(report.step().job())
            .filter(j -> j.stepId().equals(report.step()))
            .orElse(null);
    JobStep step = job == null ? null : job.step().orElse(null);
    if (job != null && step != null && report.outcome() instanceof StepOutcome.StepWatched) {
      return withoutOfflineNode(job, step);
    }
    if (job == null
        || step == null
        || !(step.nodes().isEmpty() || job.waitingFor().contains(from))) {
      return reply(StepVerdict.OVER);
    }
    JobUpdate update = new JobUpdate(job, context.at());
    Optional<NodeName> node = Optional.of(from).filter(_ -> !step.nodes().isEmpty());
    if (node.isEmpty() || report.outcome() instanceof StepOutcome.StepReady) {
      if (job.stopsAfterStep()) {
        return changed(List.of(), update.finishedOn(node), StepVerdict.OVER);
      }
      if (node.isPresent() ? context.inMaintenance().contains(from) : isInMaintenance(job)) {
        return reply(StepVerdict.ASK_AGAIN);
      }
      if (context.record().waitsForLock(job.id()) || context.locks().holdsBack(job)) {
        return reply(StepVerdict.ASK_AGAIN);
      }
    }
    if (node.isEmpty()) {
      return leaderStep(job, step, update);
    }
    return switch (report.outcome()) {
      case StepOutcome.StepReady _ -> reply(StepVerdict.PROCEED);
      case StepOutcome.StepProgress progress when from.equals(job.waitingFor().getFirst()) ->
          changed(List.of(), update.progressed(progress.percent()), StepVerdict.PROCEED);
      case StepOutcome.StepProgress _ -> reply(StepVerdict.PROCEED);
      case StepOutcome.StepDone done ->
          changed(List.of(), update.done(node, done.result()), StepVerdict.OVER);
      case StepOutcome.StepFailed failed ->
          changed(List.of(), update.failed(node, failed.cause(), failed.code()), StepVerdict.OVER);
      case StepOutcome.StepInterrupted _ when job.stopsAfterStep() ->
          changed(List.of(), update.finishedOn(node), StepVerdict.OVER);
      case StepOutcome.StepInterrupted _, StepOutcome.StepWatched _ -> reply(StepVerdict.ASK_AGAIN);
    };
  }

  private JobDecision<StepReply> withoutOfflineNode(Job job, JobStep step) {
    // A daemon that has left its resources running, as for an upgrade, repeats the step.
    Optional<NodeName> off = job.waitingFor().stream().filter(context::isConfirmedOff).findFirst();
    if (off.isEmpty() || step.action().waitsForOfflineNode()) {
      return reply(StepVerdict.ASK_AGAIN);
    }
    JobUpdate update = new JobUpdate(job, context.at());
    return changed(
        List.of(),
        step.action().skipsOfflineNode()
            ? update.finishedOn(off)
            : update.failed(off, "the node was fenced, or its daemon has stopped"),
        StepVerdict.ASK_AGAIN);
  }

  private boolean isInMaintenance(Job job) {
    return context.inMaintenance().containsAll(context.members())
        || job.plan().volumes().stream()
            .flatMap(volume -> volume.nodes().stream())
            .anyMatch(context.inMaintenance()::contains);
  }

  /** The step's own entries and the job's new position are committed together. */
  private JobDecision<StepReply> leaderStep(Job job, JobStep step, JobUpdate update) {
    try {
      return ((LeaderHandlers<?>) context.types().handlers(step.action()))
          .run(step.action(), new LeaderStep(context, job))
          .map(entries ->
              changed(entries, update.done(Optional.empty(), JobResult.NONE), StepVerdict.OVER))
          .orElseGet(() -> reply(StepVerdict.ASK_AGAIN));
    } catch (Refusal e) {
      return changed(
          List.of(), update.failed(Optional.empty(), e.error().message()), StepVerdict.OVER);
    }
  }

  public JobDecision<Job> cancel(JobCancel request, String user) throws Refusal {
    Job job =
        context
            .record()
            .job(request.id())
            .orElseThrow(() ->
                new Refusal(
                    VolumeError.NO_SUCH_JOB, "there is no job " + request.id(), Fix.hactl("jobs")));
    JobStep step =
        job.step()
            .orElseThrow(
                () -> notCancelable(job, "it has already ended as '" + job.state().text() + "'"));
    JobUpdate update = new JobUpdate(job, context.at());
    if (request.force()) {
      if (step.nodes().isEmpty() || !context.off().containsAll(job.waitingFor())) {
        throw notCancelable(
            job, "--force is only for a job that waits for nodes that are shut down or fenced");
      }
      return recorded(update.abandoned(user));
    }
    Optional<String> obstacle = obstacleToCancel(job);
    if (obstacle.isPresent()) {
      throw notCancelable(job, obstacle.get());
    }
    return recorded(update.canceled(user));
  }

  static Optional<String> obstacleToCancel(Job job) {
    if (job.state() == JobState.ROLLING_BACK) {
      return Optional.of("it is already rolling back");
    }
    return job.step()
        .filter(step ->
            job.position() >= job.plan().pointOfNoReturn() && !step.action().isInterruptible())
        .map(step -> "its current step can be neither undone nor interrupted: " + step.text());
  }

  private static Refusal notCancelable(Job job, String why) {
    return new Refusal(
        VolumeError.JOB_NOT_CANCELABLE,
        "job " + job.id() + " cannot be canceled: " + why,
        Fix.hactl("jobs", "show", job.id()));
  }

  private JobDecision<Job> recorded(Job job) {
    return recorded(List.of(), job);
  }

  /** {@code first} are the entries of the job's last step, which its end must see. */
  private JobDecision<Job> recorded(List<LedgerEntry> first, Job job) {
    List<LedgerEntry> entries = new ArrayList<>(first);
    if (!job.state().isActive()) {
      LeaderStep end = new LeaderStep(context.after(first), job);
      // The plans of format 5 have neither part, and lift their overrides in a rollback step.
      if (job.state() != JobState.DONE
          && (job.plan().target().isPresent() || job.plan().detail().isPresent())) {
        entries.addAll(end.liftOwnOverrides());
      }
      context
          .types()
          .owners(job.plan())
          .flatMap(type -> type.whenEnded.stream())
          .forEach(part -> entries.addAll(part.apply(end)));
    }
    entries.add(new LedgerEntry.JobChanged(context.at(), job, ""));
    return new JobDecision<>(entries, job);
  }

  private JobDecision<StepReply> changed(List<LedgerEntry> first, Job job, StepVerdict verdict) {
    return new JobDecision<>(recorded(first, job).entries(), new StepReply(verdict));
  }

  private static JobDecision<StepReply> reply(StepVerdict verdict) {
    return new JobDecision<>(List.of(), new StepReply(verdict));
  }
}
