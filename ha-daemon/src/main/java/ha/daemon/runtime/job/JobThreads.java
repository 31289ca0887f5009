package ha.daemon.runtime.job;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.daemon.runtime.host.NodeHost;
import ha.jobs.runtime.JobEnvironment;
import ha.jobs.runtime.NodeSteps;
import ha.model.backup.CronTimes;
import ha.model.job.Job;
import ha.model.job.JobStep;
import ha.policy.options.QuartzCron;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The job engine's I/O in a real daemon. Each step has its own thread. */
final class JobThreads implements JobEnvironment {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  private final DaemonApi api;
  private final NodeHost host;
  private final NodeSteps steps;
  private final Map<Job.StepId, Thread> threads = new ConcurrentHashMap<>();

  JobThreads(DaemonApi api, NodeHost host, NodeSteps steps) {
    this.api = api;
    this.host = host;
    this.steps = steps;
  }

  @Override
  public Instant now() {
    return Instant.now();
  }

  @Override
  public CronTimes cronTimes() {
    return new QuartzCron();
  }

  @Override
  public void start(JobRequest request, Consumer<JobAnswer> accepted, Consumer<ApiError> refused) {
    try {
      host.requireSupported(request.request());
      accepted.accept(steps.types().start(request, api));
    } catch (Refusal e) {
      refused.accept(e.error());
    }
  }

  @Override
  public void report(StepReport report, Consumer<Optional<StepVerdict>> answered) {
    var _ =
        api.send(Endpoints.REPORT_STEP, report)
            .thenAccept(reply ->
                reply.deliver(
                    StepReply.class,
                    ok -> answered.accept(Optional.of(ok.verdict())),
                    _ -> answered.accept(Optional.empty())));
  }

  @Override
  public void run(Job job, Consumer<StepOutcome> reached) {
    Thread thread =
        Thread.ofPlatform().daemon().name("job-" + job.id()).unstarted(() -> runStep(job, reached));
    threads.put(job.stepId(), thread);
    thread.start();
  }

  private void runStep(Job job, Consumer<StepOutcome> reached) {
    LOG.info("job {}: {}", job.id(), job.step().map(JobStep::text).orElse(""));
    StepOutcome outcome;
    try {
      outcome = steps.run(job, percent -> reached.accept(new StepOutcome.StepProgress(percent)));
    } catch (RuntimeException e) {
      LOG.error("Bug: a step of job {} failed with an exception", job.id(), e);
      outcome = new StepOutcome.StepFailed("internal error: " + e);
    }
    if (outcome instanceof StepOutcome.StepFailed failed) {
      LOG.warn("job {} failed on this node: {}", job.id(), failed.cause());
    }
    threads.remove(job.stepId());
    reached.accept(outcome);
  }

  @Override
  public void interrupt(Job.StepId step) {
    Optional.ofNullable(threads.get(step)).ifPresent(Thread::interrupt);
  }

  void interruptAll() {
    threads.values().forEach(Thread::interrupt);
  }
}
