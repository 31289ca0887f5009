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
import ha.daemon.core.NodeCore;
import ha.daemon.runtime.agent.AgentAdapter;
import ha.daemon.runtime.host.InstalledVersion;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's {@link JobWorker}. One thread owns the worker, and each step has another thread.
 * The core thread only hands over the cluster state.
 */
public final class JobAdapter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration POLL = Duration.ofMillis(250);
  private static final Duration SCHEDULE_RETRY = Duration.ofMinutes(10);

  private final NodeName self;
  private final StorageHost host;
  private final Function<ApiCall, CompletableFuture<ApiReply>> api;
  private final JobRequests requests;
  private final VolumeReconciler reconciler;
  private final VmReconciler vms;
  private final BackupHost backups;
  private final BackupScheduler backupScheduler;
  private final RestoreTestScheduler testScheduler;
  private final SnapshotWatch snapshots;
  private final ImageWatch images;
  private final ExecutorService owner =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().daemon().name("jobs").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  // Used by the owner thread.
  private final JobWorker worker;
  private final Map<Job.StepId, Thread> steps = new ConcurrentHashMap<>();
  private final Map<ResourceId, MonoTime> scheduleAttempts = new HashMap<>();
  private List<Job> jobs = List.of();
  private boolean leader;

  // Used by the core thread.
  private List<Job> handedOver = List.of();
  private boolean active;
  private MonoTime nextPoll = MonoClock.SYSTEM.now();
  private MonoTime nextScheduleCheck = nextPoll;

  public JobAdapter(NodeConfig config, Function<ApiCall, CompletableFuture<ApiReply>> api) {
    this.self = config.node();
    this.api = api;
    // With the agents' journal, the next daemon kills the tools that this one leaves running.
    AgentSettings settings = AgentAdapter.settings(config);
    this.host =
        new LocalStorageHost(
            settings.commands(),
            InstalledVersion.home().resolve("drbd").resolve(DrbdConfigFile.HANDLER).toString());
    BackupCalls backupCalls = new BackupCalls(config, settings.commands(), api);
    this.backups = backupCalls.host();
    this.requests = new JobRequests(self, host, backupCalls, api);
    this.backupScheduler = new BackupScheduler(request -> requests.start(request, "had@" + self));
    this.testScheduler =
        new RestoreTestScheduler(request -> requests.start(request, "had@" + self));
    this.vms =
        new VmReconciler(
            request -> requests.start(request, "had@" + self), Thread::startVirtualThread);
    this.images =
        new ImageWatch(
            self,
            host.images(),
            Thread.ofPlatform().daemon().name("images")::start,
            request -> requests.start(request, "had@" + self));
    this.worker = new JobWorker(self);
    this.reconciler =
        new VolumeReconciler(
            self,
            host,
            pass -> Thread.ofPlatform().daemon().name("drbd-settings").start(pass),
            this::retryStart);
    this.snapshots =
        new SnapshotWatch(
            self,
            new SnapshotKeeper(host, self, MonoClock.SYSTEM),
            pass -> Thread.ofPlatform().daemon().name("snapshots").start(pass),
            this::reportLost);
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

  /** Called by the core thread on each tick. Wakes no thread if there are no jobs or volumes. */
  public void loopIsAlive(NodeCore core, MonoTime now) {
    ClusterRecord current = core.controller().record();
    boolean leads = core.controller().isLeading();
    core.controller().definitions().ifPresent(requests::use);
    reconciler.tick(
        core.mayAct(now) ? core.controller().definitions() : Optional.empty(), current, now);
    snapshots.tick(current, SnapshotWatch.mayDelete(core, self, now), now);
    if (core.mayAct(now) && SnapshotKeeper.isRecent(current, self, core.incarnation())) {
      core.controller().definitions().ifPresent(all -> images.tick(all, current, now));
    }
    if (!current.jobs().equals(handedOver) || (active && !now.before(nextPoll))) {
      handedOver = current.jobs();
      active = handedOver.stream().anyMatch(job -> job.state().isActive());
      nextPoll = now.plus(POLL);
      List<Job> runnable = RunnableJobs.on(self, current, core.controller().operations());
      post(() -> {
        jobs = runnable;
        leader = leads;
      });
    }
    if (leads) {
      core.controller().definitions().ifPresent(all -> vms.tick(all, current, now));
      core.controller().definitions().ifPresent(all -> backupScheduler.tick(all, current, now));
      core.controller().definitions().ifPresent(all -> testScheduler.tick(all, current, now));
    }
    if (leads && !current.volumes().isEmpty() && !now.before(nextScheduleCheck)) {
      nextScheduleCheck = now.plus(Duration.ofMinutes(1));
      owner.execute(() -> startDueVerification(current, now));
    }
  }

  private void post(Runnable change) {
    owner.execute(() -> {
      change.run();
      worker.poll(jobs, leader, MonoClock.SYSTEM.now()).forEach(this::carryOut);
    });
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
        .ifPresent(name -> Thread.startVirtualThread(() -> verify(name)));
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
    reconciler.stop();
    owner.shutdownNow();
    steps.values().forEach(Thread::interrupt);
    snapshots.stop();
  }
}
