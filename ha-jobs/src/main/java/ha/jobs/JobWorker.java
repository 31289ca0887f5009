package ha.jobs;

import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.job.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One node's part of the job runner. For each step of this node, it asks the leader whether the
 * step is still current, has it run, and reports the outcome until the leader has recorded it. The
 * local copy of the cluster state is only a hint, because it may be outdated. Not thread-safe.
 */
public final class JobWorker {
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(3);

  /** What the caller must do. */
  public sealed interface WorkerEffect {
    /** Send this to the leader, and pass the result to {@link #answered}. */
    public record SendReport(StepReport report) implements WorkerEffect {}

    /** Run the job's current step, and pass the result to {@link #reached}. */
    public record RunStep(Job job) implements WorkerEffect {}

    /** Interrupt the step. It must still end with a call of {@link #reached}. */
    public record InterruptStep(Job.StepId step) implements WorkerEffect {}
  }

  private enum Phase {
    ASKING,
    PERMITTED,
    RUNNING,
    REPORTING,
    OVER
  }

  private static final class Task {
    final Job job;
    Phase phase = Phase.ASKING;
    Optional<StepOutcome> unsent = Optional.of(new StepOutcome.StepReady());
    Optional<StepOutcome> inFlight = Optional.empty();
    boolean interrupted;
    MonoTime notBefore;

    Task(Job job, MonoTime now) {
      this.job = job;
      this.notBefore = now;
    }
  }

  private final NodeName self;

  /** By job: a node runs the steps of one job one after the other. */
  private final Map<Long, Task> tasks = new TreeMap<>();

  private Optional<MonoTime> lastWatch = Optional.empty();

  public JobWorker(NodeName self) {
    this.self = self;
  }

  /** Call this regularly, and after each of the other methods. */
  public List<WorkerEffect> poll(List<Job> jobs, boolean leader, MonoTime now) {
    Map<Job.StepId, Job> mine = new LinkedHashMap<>();
    for (Job job : jobs) {
      job.step()
          .filter(step -> step.nodes().isEmpty() ? leader : job.waitingFor().contains(self))
          .ifPresent(_ -> mine.put(job.stepId(), job));
    }
    tasks
        .values()
        .removeIf(task -> task.phase != Phase.RUNNING && !mine.containsKey(task.job.stepId()));
    mine.values().forEach(job -> tasks.computeIfAbsent(job.id(), _ -> new Task(job, now)));
    List<WorkerEffect> effects = new ArrayList<>();
    for (Task task : tasks.values()) {
      advance(task, Optional.ofNullable(mine.get(task.job.stepId())), now, effects);
    }
    if (leader && lastWatch.filter(last -> now.before(last.plus(PROGRESS_INTERVAL))).isEmpty()) {
      lastWatch = Optional.of(now);
      jobs.stream()
          .filter(this::mayLoseNode)
          .forEach(job ->
              effects.add(
                  new WorkerEffect.SendReport(
                      new StepReport(job.stepId(), new StepOutcome.StepWatched()))));
    }
    return effects;
  }

  /** A node that is off cannot report, so the leader has to check for it. */
  private boolean mayLoseNode(Job job) {
    return job.step().filter(step -> !step.action().waitsForOfflineNode()).isPresent()
        && job.waitingFor().stream().anyMatch(node -> !node.equals(self));
  }

  private static void advance(
      Task task, Optional<Job> current, MonoTime now, List<WorkerEffect> effects) {
    if (task.phase == Phase.PERMITTED) {
      task.phase = Phase.RUNNING;
      effects.add(new WorkerEffect.RunStep(task.job));
    }
    boolean unwanted = current.map(Job::stopsAfterStep).orElse(true);
    if (task.phase == Phase.RUNNING
        && unwanted
        && !task.interrupted
        && task.job.step().orElseThrow().action().isInterruptible()) {
      task.interrupted = true;
      effects.add(new WorkerEffect.InterruptStep(task.job.stepId()));
    }
    if (task.unsent.isPresent() && task.inFlight.isEmpty() && !now.before(task.notBefore)) {
      task.inFlight = task.unsent;
      effects.add(
          new WorkerEffect.SendReport(new StepReport(task.job.stepId(), task.unsent.get())));
    }
  }

  /** The running step has made progress or has ended. */
  public void reached(Job.StepId step, StepOutcome outcome, MonoTime now) {
    task(step)
        .filter(task -> task.phase == Phase.RUNNING)
        .ifPresent(task -> {
          task.unsent = Optional.of(outcome);
          if (!(outcome instanceof StepOutcome.StepProgress)) {
            task.phase = Phase.REPORTING;
            task.notBefore = now;
          }
        });
  }

  /** The verdict is absent if the report or its answer was lost. */
  public void answered(StepReport report, Optional<StepVerdict> verdict, MonoTime now) {
    Task task =
        task(report.step())
            .filter(t -> t.inFlight.equals(Optional.of(report.outcome())))
            .orElse(null);
    if (task == null) {
      return;
    }
    task.inFlight = Optional.empty();
    if (!task.unsent.equals(Optional.of(report.outcome()))) {
      return; // A newer outcome is waiting to be sent.
    }
    if (verdict.isEmpty() || verdict.get() == StepVerdict.ASK_AGAIN) {
      task.notBefore = now.plus(RETRY);
      if (verdict.isPresent() && report.outcome() instanceof StepOutcome.StepInterrupted) {
        tasks.remove(task.job.id()); // The job still needs the step.
      }
      return;
    }
    task.unsent = Optional.empty();
    task.notBefore = now.plus(PROGRESS_INTERVAL);
    if (task.phase != Phase.RUNNING) {
      task.phase =
          task.phase == Phase.ASKING && verdict.get() == StepVerdict.PROCEED
              ? Phase.PERMITTED
              : Phase.OVER;
    }
  }

  private Optional<Task> task(Job.StepId step) {
    return Optional.ofNullable(tasks.get(step.job()))
        .filter(task -> task.job.stepId().equals(step));
  }
}
