package ha.simulation.world;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.core.api.config.JobFeatures;
import ha.core.call.ApiCall;
import ha.daemon.runtime.loop.CoreSnapshots;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.TaskScheduler;
import ha.jobs.runtime.JobEnvironment;
import ha.jobs.runtime.JobRunner;
import ha.model.backup.CronTimes;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.policy.options.QuartzCron;
import ha.simulation.cluster.VolumeWorkload;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs a daemon's real job engine and schedules in virtual time. The steps only take time. */
final class SimulatedJobs implements JobEnvironment {
  private final World world;
  private final SimulatedDaemon daemon;
  private final Machine machine;
  private final TaskScheduler scheduler;
  private final DaemonTasks tasks;
  private final Map<Job.StepId, Consumer<StepOutcome>> running = new HashMap<>();

  SimulatedJobs(World world, SimulatedDaemon daemon) {
    this.world = world;
    this.daemon = daemon;
    machine = daemon.machine();
    scheduler = new TaskScheduler(machine::mono, Runnable::run);
    tasks = new DaemonTasks(scheduler, machine::mono, _ -> daemon.core().mayAct(machine.mono()));
    var _ = new JobRunner(machine.name(), JobFeatures.ALL, tasks, this);
  }

  void poll() {
    CoreSnapshot state = CoreSnapshots.of(daemon.core(), machine.name(), false, machine.mono());
    world.storage().snapshots().keep(machine.name(), state);
    tasks.publish(state);
    scheduler.runDue();
  }

  @Override
  public Instant now() {
    return machine.wall();
  }

  @Override
  public CronTimes cronTimes() {
    return new QuartzCron();
  }

  @Override
  public void start(JobRequest request, Consumer<JobAnswer> accepted, Consumer<ApiError> refused) {
    if (!world.storage().acceptsScheduledJobs) {
      refused.accept(ApiError.of(VolumeError.VOLUME_BUSY, "the test starts all jobs"));
      return;
    }
    var group =
        new HostInventory.VolumeGroup("ha", 50L << 30, 4 << 20, true, false, new TreeMap<>());
    List<HostInventory> hosts =
        world.machines().stream()
            .filter(host -> host.daemon().isPresent())
            .map(host ->
                VolumeWorkload.inventory(
                    host.name(), "10.0.1." + (host.index() + 1), List.of(group)))
            .toList();
    call(
        Endpoints.SUBMIT_JOB,
        new JobSubmission(request, hosts, new TreeMap<>()),
        accepted,
        refused);
  }

  @Override
  public void report(StepReport report, Consumer<Optional<StepVerdict>> answered) {
    call(
        Endpoints.REPORT_STEP,
        report,
        reply -> answered.accept(Optional.of(reply.verdict())),
        _ -> answered.accept(Optional.empty()));
  }

  private <Q extends Record, A> void call(
      Endpoint<Q, A> endpoint, Q request, Consumer<A> answer, Consumer<ApiError> error) {
    ApiCall call = ApiCall.to(endpoint, Json.text(request), Job.DAEMON + machine);
    // Outside the task, because the scheduler would only log a failure of the core or of an oracle.
    daemon.later(
        Duration.ZERO,
        () -> daemon.call(call, reply -> reply.deliver(endpoint.answer(), answer, error)));
  }

  @Override
  public void run(Job job, Consumer<StepOutcome> reached) {
    running.put(job.stepId(), reached);
    Duration time = world.storage().begin(daemon, job).dividedBy(world.jobSpeed());
    daemon.later(time.dividedBy(2), () -> reached.accept(new StepOutcome.StepProgress(50)));
    daemon.later(time, () -> end(job.stepId(), () -> world.storage().finish(daemon, job)));
  }

  @Override
  public void interrupt(Job.StepId step) {
    end(step, StepOutcome.StepInterrupted::new);
  }

  private void end(Job.StepId step, Supplier<StepOutcome> outcome) {
    Consumer<StepOutcome> reached = running.remove(step);
    if (reached != null) {
      world.storage().ended(daemon);
      reached.accept(outcome.get());
    }
  }
}
