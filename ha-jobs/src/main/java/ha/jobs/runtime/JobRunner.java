package ha.jobs.runtime;

import ha.api.job.JobMessages.StepReport;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.jobs.JobTypes;
import ha.jobs.JobWorker;
import ha.jobs.JobWorker.WorkerEffect;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.job.Job;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs one node's {@link JobWorker} and all schedules. One task owns the worker. */
public final class JobRunner {
  private static final Duration POLL = Duration.ofMillis(250);

  /** Keeps a step that has given way out of the gaps between the operations of one failover. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  private final NodeName self;
  private final JobTypes types;
  private final DaemonTasks tasks;
  private final JobEnvironment environment;
  private final JobWorker worker;
  private final PeriodicTask owner;
  private final Map<Job.StepId, MonoTime> pausedUntil = new HashMap<>();
  private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();

  public JobRunner(NodeName self, JobTypes types, DaemonTasks tasks, JobEnvironment environment) {
    this.self = self;
    this.types = types;
    this.tasks = tasks;
    this.environment = environment;
    worker = new JobWorker(self);
    owner = tasks.onRequest("jobs", Urgency.URGENT, this::poll);
    types
        .schedules()
        .forEach(schedule -> new ScheduleRunner(schedule, types, tasks, environment).start());
    tasks.onChange(this::changed);
  }

  /** Begins no further step. */
  public void stop() {
    owner.cancel();
  }

  private void changed(CoreSnapshot before, CoreSnapshot after) {

    List<Job> jobs = after.record().jobs();
    if (jobs.equals(before.record().jobs())) {
      // A step may have to give way to an operation, which can be over before the next poll.
      if (!after.operations().equals(before.operations())
          && after.record().activeJobs().findAny().isPresent()) {
        owner.runSoon();
      }
      return;
    }
    if (jobs.stream().anyMatch(job -> job.state().isActive())) {
      owner.repeatEvery(POLL);
    } else {
      owner.stopRepeating();
    }
    owner.runSoon();
  }

  private void post(Runnable change) {
    changes.add(change);
    owner.runSoon();
  }

  private void poll() {
    do {
      Optional.ofNullable(changes.poll()).ifPresent(Runnable::run);
      CoreSnapshot state = tasks.latest();
      worker.poll(runnable(state), state.leading(), tasks.now()).forEach(this::carryOut);
    } while (!changes.isEmpty() && !Thread.currentThread().isInterrupted());
  }

  private List<Job> runnable(CoreSnapshot state) {
    List<Job> jobs = types.runnableOn(self, state.record(), state.operations());
    pausedUntil.values().removeIf(end -> end.before(tasks.now()));
    state
        .record()
        .activeJobs()
        .filter(job -> !jobs.contains(job))
        .forEach(job -> pausedUntil.put(job.stepId(), tasks.now().plus(PAUSE)));
    return jobs.stream().filter(job -> !pausedUntil.containsKey(job.stepId())).toList();
  }

  private void carryOut(WorkerEffect effect) {
    switch (effect) {
      case WorkerEffect.SendReport(StepReport report) ->
          environment.report(
              report, verdict -> post(() -> worker.answered(report, verdict, tasks.now())));
      case WorkerEffect.RunStep(Job job) ->
          environment.run(
              job, outcome -> post(() -> worker.reached(job.stepId(), outcome, tasks.now())));
      case WorkerEffect.InterruptStep(Job.StepId step) -> environment.interrupt(step);
    }
  }
}
