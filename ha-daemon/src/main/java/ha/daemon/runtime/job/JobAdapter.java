package ha.daemon.runtime.job;

import ha.agents.AgentSettings;
import ha.agents.command.MonoClock;
import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReply;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.runtime.agent.AgentAdapter;
import ha.daemon.runtime.host.InstalledVersion;
import ha.daemon.runtime.loop.CoreSnapshot;
import ha.daemon.runtime.loop.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.host.view.HostView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.NodeConfig;
import ha.storage.backup.BackupHost;
import ha.storage.host.DrbdConfigFile;
import ha.storage.host.ImageFiles;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageHost;
import ha.storage.job.JobWorker;
import ha.storage.job.JobWorker.WorkerEffect;
import ha.storage.job.RunnableJobs;
import ha.storage.run.NodeSteps;
import ha.storage.snapshot.SnapshotKeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's {@link JobWorker}. One task owns the worker, and each step has its own thread.
 */
public final class JobAdapter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration SCHEDULE_RETRY = Duration.ofMinutes(10);

  private final NodeName self;
  private final StorageHost host;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final JobRequests requests;
  private final BackupHost backups;
  private final SnapshotWatch snapshots;
  private final DaemonTasks tasks;
  private final PeriodicTask owner;
  private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();
  private final JobWorker worker;
  private final Map<Job.StepId, Thread> steps = new ConcurrentHashMap<>();
  private final Map<ResourceId, MonoTime> scheduleAttempts = new HashMap<>();

  public JobAdapter(
      NodeConfig config,
      DaemonTasks tasks,
      HostView view,
      Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = config.node();
    this.api = api;
    // With the agents' journal, the next daemon kills the tools that this one leaves running.
    AgentSettings settings = AgentAdapter.settings(config);
    this.host =
        new LocalStorageHost(
            settings.commands(),
            InstalledVersion.home().resolve("drbd").resolve(DrbdConfigFile.HANDLER).toString(),
            ImageFiles.LOCAL,
            view);
    BackupCalls backupCalls = new BackupCalls(config, settings.commands(), api);
    this.backups = backupCalls.host();
    this.requests = new JobRequests(self, host, backupCalls, api);
    this.tasks = tasks;
    this.worker = new JobWorker(self);
    this.owner = tasks.onRequest("jobs", Urgency.URGENT, this::poll);
    this.snapshots =
        new SnapshotWatch(
            self, new SnapshotKeeper(host, self, MonoClock.SYSTEM), tasks, this::reportLost);
    Function<JobRequest, ApiReply> start = request -> requests.start(request, "had@" + self);
    new BackupScheduler(start).schedule(tasks);
    new RestoreTestScheduler(start).schedule(tasks);
    new VmReconciler(start).schedule(tasks);
    new ImageWatch(self, host.images(), start).schedule(tasks);
    new VolumeReconciler(self, host, tasks, this::retryStart).schedule();
    tasks.repeatWhile(
        "verify-schedule",
        Duration.ofMinutes(1),
        Urgency.DEFERRABLE,
        state -> state.leading() && !state.record().volumes().isEmpty(),
        state -> startDueVerification(state.record(), tasks.now()));
    tasks.onChange(this::changed);
  }

  private void reportLost(VolumeRequest.ReportLostSnapshot lost) {
    JobRequest request = new JobRequest(lost, false, "");
    var _ =
        api.apply(
            ApiCall.to(
                Endpoints.SUBMIT_JOB,
                Json.text(new JobSubmission(request, List.of(), new TreeMap<>())),
                "had@" + self));
  }

  /** The replica may have failed to start while its DRBD file was missing. */
  private void retryStart(ResourceId volume) {
    Order cleanup =
        new Order.CleanupOrder(
            Optional.of(volume), Optional.of(self), "the missing DRBD file was written");
    var _ =
        api.apply(ApiCall.to(Endpoints.ORDER, Json.text(new OrderRequest(cleanup)), "had@" + self));
  }

  public JobRequests requests() {
    return requests;
  }

  private void changed(CoreSnapshot before, CoreSnapshot after) {
    after.definitions().ifPresent(requests::use);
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
      List<Job> jobs = RunnableJobs.on(self, state.record(), state.operations());
      worker.poll(jobs, state.leading(), tasks.now()).forEach(this::carryOut);
    } while (!changes.isEmpty() && !Thread.currentThread().isInterrupted());
  }

  private void carryOut(WorkerEffect effect) {
    switch (effect) {
      case WorkerEffect.SendReport(StepReport report) -> {
        var _ =
            api.apply(ApiCall.to(Endpoints.REPORT_STEP, Json.text(report), "had@" + self))
                .thenAccept(reply ->
                    post(() -> worker.answered(report, verdict(reply), MonoClock.SYSTEM.now())));
      }
      case WorkerEffect.RunStep(Job job) -> {
        Thread thread =
            Thread.ofPlatform().daemon().name("job-" + job.id()).unstarted(() -> run(job));
        steps.put(job.stepId(), thread);
        thread.start();
      }
      case WorkerEffect.InterruptStep(Job.StepId step) ->
          Optional.ofNullable(steps.get(step)).ifPresent(Thread::interrupt);
    }
  }

  private static Optional<StepVerdict> verdict(ApiReply reply) {
    return Optional.of(reply)
        .filter(ApiReply::succeeded)
        .map(ok -> ok.read(StepReply.class).verdict());
  }

  private void run(Job job) {
    Consumer<StepOutcome> report =
        outcome -> post(() -> worker.reached(job.stepId(), outcome, MonoClock.SYSTEM.now()));
    LOG.info("job {}: {}", job.id(), job.step().map(JobStep::text).orElse(""));
    StepOutcome outcome;
    try {
      outcome =
          NodeSteps.run(
              host,
              Optional.of(backups),
              self,
              job,
              percent -> report.accept(new StepOutcome.StepProgress(percent)));
    } catch (RuntimeException e) {
      LOG.error("Bug: a step of job {} failed with an exception", job.id(), e);
      outcome = new StepOutcome.StepFailed("internal error: " + e);
    }
    if (outcome instanceof StepOutcome.StepFailed failed) {
      LOG.warn("job {} failed on this node: {}", job.id(), failed.cause());
    }
    steps.remove(job.stepId());
    report.accept(outcome);
  }

  /** One at a time, because a verification reads the whole disk. */
  private void startDueVerification(ClusterRecord current, MonoTime now) {
    scheduleAttempts.values().removeIf(at -> at.plus(SCHEDULE_RETRY).before(now));
    if (current.jobs().stream()
        .anyMatch(job -> job.state().isActive() && job.plan().kind() == JobPlan.JobKind.VERIFY)) {
      return;
    }
    current.volumes().stream()
        .filter(volume ->
            volume
                .verify()
                .schedule()
                .filter(due -> due.next().isBefore(Instant.now()))
                .isPresent())
        .filter(volume -> !volume.isSingle())
        .map(ManagedVolume::name)
        .filter(name -> scheduleAttempts.putIfAbsent(name, now) == null)
        .findFirst()
        .ifPresent(this::verify);
  }

  private void verify(ResourceId volume) {
    JobRequest request =
        new JobRequest(new VolumeRequest.VerifyVolume(volume), false, "scheduled verification");
    ApiReply reply = requests.start(request, "had@" + self);
    if (!reply.succeeded()) {
      LOG.warn(
          "the scheduled verification of {} is postponed: {}",
          volume,
          reply.read(ApiError.class).message());
    }
  }

  /** The next daemon repeats an interrupted step. */
  @Override
  public void close() {
    owner.cancel();
    steps.values().forEach(Thread::interrupt);
    snapshots.stop();
  }
}
