package ha.jobs;

import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.message.Code;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes a job. This class holds all rules for moving from one step to the next. */
public final class JobUpdate {
  private final Job job;
  private final Instant at;
  private final List<NodeName> waitingFor;
  private final List<Job.StepFailure> failures;
  private JobState state;
  private int position;
  private Instant changed;
  private Optional<Integer> percent;
  private Optional<String> canceledBy;
  private JobResult result;

  public JobUpdate(Job job, Instant at) {
    this.job = job;
    this.at = at;
    waitingFor = new ArrayList<>(job.waitingFor());
    failures = new ArrayList<>(job.failures());
    state = job.state();
    position = job.position();
    changed = job.changed();
    percent = job.percent();
    canceledBy = job.canceledBy();
    result = job.result();
  }

  /** A new job, at its first step. */
  public static Job start(long id, JobPlan plan, String author, Instant at) {
    List<NodeName> nodes = plan.steps().getFirst().nodes();
    return new Job(
        id,
        plan,
        author,
        at,
        at,
        JobState.RUNNING,
        0,
        nodes,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        JobResult.NONE);
  }

  /** For a leader's step that a request completes. */
  public Job completedByRequest() {
    return done(Optional.empty(), JobResult.NONE);
  }

  Job progressed(int value) {
    percent = Optional.of(Math.clamp(value, 0, 100));
    return build();
  }

  Job canceled(String user) {
    canceledBy = canceledBy.or(() -> Optional.of(user));
    return build();
  }

  /** Ends the job without waiting for its nodes, and without a rollback. */
  Job abandoned(String user) {
    canceledBy = Optional.of(user + " without a rollback");
    enter(JobState.CANCELED, position);
    return build();
  }

  /** {@code node} is absent for a leader's step. */
  Job done(Optional<NodeName> node, JobResult found) {
    result = result.plus(found);
    if (job.step().orElseThrow().action().needsOneNode()) {
      waitingFor.clear();
    }
    return finishedOn(node);
  }

  Job failed(Optional<NodeName> node, String cause) {
    return failed(node, cause, Optional.empty());
  }

  Job failed(Optional<NodeName> node, String cause, Optional<Code> code) {
    failures.add(new Job.StepFailure(job.step().orElseThrow().action(), node, cause, code));
    return finishedOn(node);
  }

  /** A job leaves a step only when no node can still be running it. */
  Job finishedOn(Optional<NodeName> node) {
    node.ifPresent(waitingFor::remove);
    if (waitingFor.isEmpty()) {
      leaveStep();
    }
    return build();
  }

  private void leaveStep() {
    boolean last = position + 1 == job.currentSteps().size();
    if (state == JobState.ROLLING_BACK) {
      boolean failed =
          !failures.isEmpty() && failures.getLast().action() == job.step().orElseThrow().action();
      if (failed || last) {
        enter(failed ? JobState.FAILED : JobState.ROLLED_BACK, position);
      } else {
        enter(state, position + 1);
      }
    } else if (failures.isEmpty() && canceledBy.isEmpty()) {
      enter(last ? JobState.DONE : state, last ? position : position + 1);
    } else if (position < job.plan().pointOfNoReturn()) {
      enter(job.plan().rollback().isEmpty() ? JobState.ROLLED_BACK : JobState.ROLLING_BACK, 0);
    } else {
      enter(failures.isEmpty() ? JobState.CANCELED : JobState.FAILED, position);
    }
  }

  private void enter(JobState next, int index) {
    state = next;
    position = index;
    changed = at;
    percent = Optional.empty();
    waitingFor.clear();
    build().step().ifPresent(step -> waitingFor.addAll(step.nodes()));
  }

  private Job build() {
    return new Job(
        job.id(),
        job.plan(),
        job.author(),
        job.started(),
        changed,
        state,
        position,
        waitingFor,
        percent,
        canceledBy,
        failures,
        result);
  }
}
