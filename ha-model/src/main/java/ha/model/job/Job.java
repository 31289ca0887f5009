package ha.model.job;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.message.Code;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A job and its progress.
 *
 * @param changed when the current step began, or when the job ended
 * @param position the index of the current step, in the plan's steps or in its rollback
 * @param waitingFor the nodes that have not finished the current step; empty for a leader's step
 * @param percent the progress within the current step, if the step reports it
 * @param failures the reason for a rollback or an end, and then that for a failed rollback
 */
public record Job(
    long id,
    JobPlan plan,
    String author,
    Instant started,
    Instant changed,
    JobState state,
    int position,
    List<NodeName> waitingFor,
    Optional<Integer> percent,
    Optional<String> canceledBy,
    List<StepFailure> failures,
    JobResult result) {

  /** The start of the author of a daemon's own requests. The node's name follows. */
  public static final String DAEMON = "had@";

  /** Takes the place of the user in {@link #canceledBy}. */
  public static final String GAVE_WAY = "a more urgent job";

  public Job {
    waitingFor = List.copyOf(waitingFor);
    failures = List.copyOf(failures);
  }

  /**
   * A step that failed.
   *
   * @param node absent for a leader's step
   * @param code present if a program must recognize the cause
   */
  public record StepFailure(
      JobAction action,
      Optional<NodeName> node,
      String cause,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Code> code) {
    public StepFailure(JobAction action, Optional<NodeName> node, String cause) {
      this(action, node, cause, Optional.empty());
    }

    public String text() {
      return node.map(name -> "on " + name + ": ").orElse("") + cause;
    }
  }

  /** Identifies one step of one job. */
  public record StepId(long job, JobState state, int position) {}

  /** Such as "job 7 (volume create web)". */
  public String label() {
    return "job " + id + " (" + plan.title() + ")";
  }

  /** For a job whose detail records its progress. */
  public Job with(JobDetail detail) {
    return new Job(
        id,
        plan.with(detail),
        author,
        started,
        changed,
        state,
        position,
        waitingFor,
        percent,
        canceledBy,
        failures,
        result);
  }

  /** True if the job is active, and its current step has this action. */
  public boolean isAt(JobAction action) {
    return step().filter(step -> step.action() == action).isPresent();
  }

  /** True if the job is running, and has yet to finish a step with this action. */
  public boolean hasAhead(JobAction action) {
    return state == JobState.RUNNING
        && plan.steps().stream().skip(position).anyMatch(step -> step.action() == action);
  }

  public StepId stepId() {
    return new StepId(id, state, position);
  }

  /** The steps that {@link #position} refers to. */
  public List<JobStep> currentSteps() {
    return state == JobState.ROLLING_BACK ? plan.rollback() : plan.steps();
  }

  /** Empty if the job has ended. */
  public Optional<JobStep> step() {
    List<JobStep> steps = currentSteps();
    return state.isActive() && position >= 0 && position < steps.size()
        ? Optional.of(steps.get(position))
        : Optional.empty();
  }

  /** True if the job does not go on to another step, because it has failed or was canceled. */
  public boolean stopsAfterStep() {
    return state == JobState.RUNNING && (canceledBy.isPresent() || !failures.isEmpty());
  }

  /** True if a daemon has requested the job, and no person waits for it. */
  @JsonIgnore
  public boolean isAutomatic() {
    return author.startsWith(DAEMON);
  }

  /** True if the job was canceled for a more urgent one. Its schedule requests it again. */
  public boolean gaveWay() {
    return canceledBy.equals(Optional.of(GAVE_WAY));
  }

  /** Why the job did not finish; empty if it did, or still can. */
  public String cause() {
    return Stream.concat(
            canceledBy.map(user -> "canceled by " + user).stream(),
            failures.stream().map(StepFailure::text))
        .collect(Collectors.joining("; "));
  }

  /**
   * True if a rollback or a restore has marked its volume as half written, and has not finished.
   */
  public boolean hasBegunOverwrite() {
    List<JobAction> done = plan.steps().stream().limit(position).map(JobStep::action).toList();
    return state != JobState.ROLLING_BACK
        && done.contains(JobAction.BEGIN_OVERWRITE)
        && !done.contains(JobAction.END_OVERWRITE);
  }

  /** True if the job has ended without recording the settings that it was to give a VM. */
  public boolean leftVmUnchanged() {
    return !state.isActive()
        && state != JobState.DONE
        && plan.target().flatMap(VmTarget::spec).isPresent()
        && (state == JobState.ROLLED_BACK
            || plan.steps().stream()
                .limit(position)
                .noneMatch(step -> step.action() == JobAction.RECORD_VM));
  }
}
