package ha.simulation.world;

import ha.api.Endpoints;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.controller.Controller;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.storage.job.JobWorker;
import ha.storage.job.JobWorker.WorkerEffect;
import ha.storage.job.RunnableJobs;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** One daemon's job runner: the real worker, and steps that only take time. */
final class SimulatedJobs {
  private final World world;
  private final SimulatedDaemon daemon;
  private final JobWorker worker;
  private final Set<Job.StepId> running = new HashSet<>();

  SimulatedJobs(World world, SimulatedDaemon daemon) {
    this.world = world;
    this.daemon = daemon;
    this.worker = new JobWorker(daemon.machine().name());
  }

  void poll() {
    Controller controller = daemon.core().controller();
    if (!controller.record().jobs().isEmpty()) {
      world.storage().snapshots().keep(daemon);
      List<Job> jobs =
          RunnableJobs.on(daemon.machine().name(), controller.record(), controller.operations());
      worker.poll(jobs, controller.isLeading(), daemon.machine().mono()).forEach(this::carryOut);
    }
  }

  private void carryOut(WorkerEffect effect) {
    switch (effect) {
      case WorkerEffect.SendReport(StepReport report) ->
          daemon.call(
              ApiCall.to(Endpoints.REPORT_STEP, Json.text(report), "had@" + daemon.machine()),
              reply ->
                  worker.answered(
                      report,
                      Optional.of(reply)
                          .filter(ApiReply::succeeded)
                          .map(ok -> ok.read(StepReply.class).verdict()),
                      daemon.machine().mono()));
      case WorkerEffect.RunStep(Job job) -> {
        running.add(job.stepId());
        Duration time = world.storage().begin(daemon, job).dividedBy(world.jobSpeed());
        daemon.later(
            time.dividedBy(2),
            () ->
                worker.reached(
                    job.stepId(), new StepOutcome.StepProgress(50), daemon.machine().mono()));
        daemon.later(time, () -> end(job.stepId(), () -> world.storage().finish(daemon, job)));
      }
      case WorkerEffect.InterruptStep(Job.StepId step) ->
          end(step, StepOutcome.StepInterrupted::new);
    }
  }

  private void end(Job.StepId step, Supplier<StepOutcome> outcome) {
    if (running.remove(step)) {
      world.storage().ended(daemon);
      worker.reached(step, outcome.get(), daemon.machine().mono());
    }
  }
}
