package ha.jobs.runtime;

import ha.api.job.JobMessages.StepReport;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.jobs.JobTypes;
import ha.jobs.JobWorker;
import ha.jobs.JobWorker.WorkerEffect;
import ha.model.NodeName;
import ha.model.job.Job;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs one node's {@link JobWorker} and all schedules. One task owns the worker. */
public final class JobRunner {
  private static final Duration POLL = Duration.ofMillis(250);

  private final NodeName self;
  private final JobTypes types;
  private final DaemonTasks tasks;
  private final JobEnvironment environment;
  private final JobWorker worker;
  private final PeriodicTask owner;
  private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();

  public JobRunner(NodeName self, JobTypes types, DaemonTasks tasks, JobEnvironment environment) {
    this.self = self;
    this.types = types;
    this.tasks = tasks;
    this.environment = environment;
    worker = new JobWorker(self);
    owner = tasks.onRequest("jobs", Urgency.URGENT, this::poll);
    types.schedules().forEach(schedule -> new ScheduleRunner(schedule, tasks, environment).start());
    tasks.onChange(this::changed);
  }

  /** Begins no further step. */
  public void stop() {
    owner.cancel();
  }

  private void changed(CoreSnapshot before, CoreSnapshot after) {

    List<Job> jobs = after.record().jobs();
    if (jobs.equals(before.record().jobs())) {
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
      List<Job> jobs = types.runnableOn(self, state.record(), state.operations());
      worker.poll(jobs, state.leading(), tasks.now()).forEach(this::carryOut);
    } while (!changes.isEmpty() && !Thread.currentThread().isInterrupted());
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
