package ha.vm.drill;

import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.Queries;
import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.BackupMessages;
import ha.api.job.VolumeRequest;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.event.NodeEvents;
import ha.model.job.BackupDetail;
import ha.model.job.DrillDetail;
import ha.model.job.DrillDetail.DrillResult;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.reboot.RebootSteps;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Runs one test on the server that it does not disturb. */
final class DrillTests {
  private static final Duration RECOVERY = Duration.ofMinutes(10);
  private static final Duration PERSON = Duration.ofMinutes(20);
  private static final Duration ANSWER = Duration.ofMinutes(2);

  /** The progress with which a test announces that it is watching the guest. */
  private static final int WATCHING = 50;

  static final NodeHandlers<DrillTests> HANDLERS =
      new NodeHandlers<DrillTests>(DrillTests::new)
          .reporting(JobAction.DRILL_CHECK_FENCING, DrillTests::checkFencing)
          .reporting(JobAction.DRILL_MIGRATE, s -> s.watching(s::migrate))
          .reporting(JobAction.DRILL_RESTORE, s -> s.watching(s::backUpAndRestore))
          .on(JobAction.DRILL_ARM_CRASH, DrillTests::armCrash)
          .reporting(JobAction.DRILL_CRASH, s -> s.watching(s::awaitNewDaemon))
          .reporting(JobAction.DRILL_FENCE, s -> s.watching(s::fence))
          .reporting(JobAction.DRILL_CABLE, s -> s.watching(s::awaitCable))
          .reporting(JobAction.DRILL_POWER, s -> s.watching(s::awaitPowerLoss))
          .reporting(JobAction.DRILL_VERIFY, s -> s.watching(s::restart));

  private final NodeStep run;
  private final DrillClient cluster;
  private final DrillDetail.DrillTest test;
  private final ResourceId vm;
  private final RecordAudit audit;
  private final ClusterRecord before;

  private DrillTests(NodeStep run) {
    this.run = run;
    cluster = new DrillClient(run);
    test = cluster.drill().next(run.job().result()).orElseThrow();
    vm = cluster.drill().vm();
    before = cluster.record();
    audit =
        new RecordAudit(
            run.job().result().findings(DrillResult.class).reversed().stream()
                .findFirst()
                .flatMap(DrillResult::position));
  }

  private JobResult watching(StorageTools.StorageTask fault)
      throws IOException, InterruptedException {
    if (run.job().percent().isPresent()) {
      // Each power-off was confirmed only once.
      throw new IOException("the daemon has restarted during the test");
    }
    Optional<DrillHost.DrillPrediction> prediction = prediction();
    try (var _ = cluster.host().listen(cluster.drill().bridge(), this::receive)) {
      awaitRecord(
          ANSWER,
          "no record of the test VM on %s arrives here; check that the bridge %s of both servers is on the same network"
              .formatted(test.node(), cluster.drill().bridge()));
      if (audit.result(Optional.empty()).restarted()) {
        throw new IOException("the test VM has restarted between two tests; run: hactl history");
      }
      run.progress().accept(WATCHING);
      StorageTools.await(() -> current().flatMap(Job::percent).isPresent());
      fault.run();
      awaitRecord(RECOVERY, "the test VM no longer writes");
    } catch (IOException e) {
      var _ = audit.result(Optional.empty()); // A lost record is the more important failure.
      throw e;
    }
    DrillResult result = audit.result(prediction.map(DrillHost.DrillPrediction::text));
    if (result.restarted()
        && prediction
            .map(DrillHost.DrillPrediction::keepsRunning)
            .orElse(test.action() == JobAction.DRILL_MIGRATE)) {
      throw new IOException(
          "the test VM should have kept running, but it was restarted after "
              + Durations.rounded(result.interruption()));
    }
    return JobResult.of(result);
  }

  private void receive(byte[] packet) {
    new DrillGuest(cluster.drill().id())
        .read(packet)
        .ifPresent(record -> audit.accept(record, cluster.host().now()));
  }

  private Optional<DrillHost.DrillPrediction> prediction() throws IOException {
    try {
      return cluster.host().predict(test);
    } catch (Refusal e) {
      throw new IOException(e.error().message(), e);
    }
  }

  private JobResult checkFencing() throws IOException, InterruptedException {
    List<FenceChecks.Check> old = fenceChecks().checks();
    if (old.isEmpty()) {
      throw new IOException(test.node() + " has no fence device");
    }
    cluster.order(new Order.FenceTestOrder(test.node(), cluster.reason()));
    await(
        ANSWER,
        "the fence devices were not checked",
        () -> Collections.disjoint(old, fenceChecks().checks()));
    FenceChecks now = fenceChecks();
    for (FenceChecks.Check check : now.checks()) {
      if (check.state() != NodeStatus.CheckState.OK && check.by().equals(run.self())) {
        throw new IOException(
            "the fence device %s does not work: %s".formatted(check.device(), check.detail()));
      }
    }
    return JobResult.of(audit.result(Optional.empty()));
  }

  private FenceChecks fenceChecks() throws IOException, InterruptedException {
    return cluster.ask(Endpoints.FENCE_CHECKS, new Queries.OfNode(test.node()));
  }

  private void migrate() throws IOException, InterruptedException {
    cluster.order(
        new Order.MigrateOrder(vm, Optional.of(run.self()), Optional.empty(), cluster.reason()));
    await(
        RECOVERY,
        "the test VM has not migrated",
        () -> {
          for (ClusterRecord.FailureFact failure : cluster.record().failures()) {
            if (failure.resource().equals(vm) && !before.failures().contains(failure)) {
              throw new IOException(
                  "%s failed on %s: %s"
                      .formatted(failure.operation(), failure.node(), failure.exitReason()));
            }
          }
          return cluster.record().operation(vm).isEmpty()
              && cluster
                  .status()
                  .resource(vm)
                  .flatMap(ResourceStatus::activeNode)
                  .equals(Optional.of(run.self()));
        });
  }

  private void backUpAndRestore() throws IOException, InterruptedException {
    audit.markBackup();
    Job backup =
        cluster.complete(
            new VolumeRequest.RunBackup(BackupSubject.SubjectKind.VM, vm.value(), false));
    String id = BackupDetail.stored(backup).orElseThrow().id();
    BackupManifest manifest =
        cluster.ask(Endpoints.BACKUP_MANIFEST, new BackupMessages.BackupQuery(id)).manifest();
    cluster.complete(
        new VolumeRequest.RestoreInPlace(
            vm, id, manifest, before.vm(vm).orElseThrow().volumeId(), true));
    awaitRestart();
  }

  /** Ends this daemon without any cleanup, as soon as the other server watches the guest. */
  private void armCrash() throws IOException, InterruptedException {
    RebootSteps.requireService(new StorageTools(run.service(StorageHost.class)));
    int next = run.job().position() + 1;
    Thread.ofPlatform()
        .daemon()
        .name("drill-crash")
        .start(() -> {
          for (Optional<Job> job = current();
              job.filter(one -> one.position() <= next).isPresent();
              job = current()) {
            if (job.get().position() == next && job.get().percent().isPresent()) {
              // The other server must first learn that its progress is recorded.
              LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
              cluster.host().crash();
              return;
            }
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
          }
        });
  }

  /** Empty once the drill has failed or was canceled. */
  private Optional<Job> current() {
    return cluster
        .record()
        .job(run.job().id())
        .filter(job -> job.state() == JobState.RUNNING && !job.stopsAfterStep());
  }

  private void awaitNewDaemon() throws IOException, InterruptedException {
    await(
        RECOVERY,
        "the daemon on " + test.node() + " has not restarted",
        () -> {
          NodeFact node = cluster.record().node(test.node());
          return (node.standing() == Standing.FENCED
                  || !node.incarnation().equals(before.node(test.node()).incarnation()))
              && cluster.status().settled();
        });
  }

  private void fence() throws IOException, InterruptedException {
    String reason = OperatorOverride.FenceWanted.TEST + test.node() + ": " + cluster.reason();
    cluster.order(new Order.FenceOrder(test.node(), FenceMode.REBOOT, reason, Optional.of(true)));
    String request =
        new OperatorOverride.FenceWanted(
                test.node(), Optional.empty(), FenceMode.REBOOT, Optional.empty())
            .key();
    try {
      await(
          RECOVERY,
          "the test VM has not failed over",
          () -> {
            Optional<HistoryEvent> failed =
                cluster.record().history().stream()
                    .filter(event ->
                        event.position().index() > before.position().index()
                            && event.is(NodeEvents.FenceFailed.class))
                    .findFirst();
            if (failed.isPresent()) {
              throw new IOException(failed.get().text());
            }
            return audit.hasRestarted();
          });
    } catch (IOException | InterruptedException e) {
      withdraw(request, e);
      throw e;
    }
  }

  /** The server must not be powered off later, when its device works again. */
  private void withdraw(String request, Exception cause) throws InterruptedException {
    try {
      cluster.order(new Order.CancelOrder(request, cluster.reason()));
    } catch (IOException e) {
      cause.addSuppressed(e); // The fence is already complete, or can no longer be stopped.
    }
  }

  private void awaitCable() throws IOException, InterruptedException {
    StorageTools.Check down =
        () ->
            cluster.status().nodes().stream()
                .filter(node -> cluster.drill().nodes().contains(node.name()))
                .flatMap(node -> node.links().stream())
                .anyMatch(link ->
                    link.number() == test.link().orElseThrow()
                        && link.state() == NodeStatus.LinkState.DOWN);
    await(PERSON, "the link did not go down", down);
    await(PERSON, "the link did not come up again", () -> !down.passes());
  }

  private void awaitPowerLoss() throws IOException, InterruptedException {
    await(PERSON.plus(RECOVERY), "the test VM has not failed over", audit::hasRestarted);
  }

  private void restart() throws IOException, InterruptedException {
    cluster.order(new Order.RestartOrder(vm, cluster.reason()));
    awaitRestart();
  }

  private void awaitRestart() throws IOException, InterruptedException {
    await(RECOVERY, "the test VM has not started again", audit::hasRestarted);
  }

  private void awaitRecord(Duration limit, String failure)
      throws IOException, InterruptedException {
    MonoTime start = cluster.host().now();
    await(limit, failure, () -> audit.hasWrittenAfter(start));
  }

  /** Adds the cluster's most serious error, which is usually the cause. */
  private void await(Duration limit, String failure, StorageTools.Check check)
      throws IOException, InterruptedException {
    MonoTime end = cluster.host().now().plus(limit);
    while (!check.passes()) {
      if (end.before(cluster.host().now())) {
        throw new IOException(
            failure
                + cluster.status().errors().stream()
                    .findFirst()
                    .map(error -> ": " + error.text())
                    .orElse(""));
      }
      cluster.host().sleep(Duration.ofSeconds(1));
    }
  }
}
