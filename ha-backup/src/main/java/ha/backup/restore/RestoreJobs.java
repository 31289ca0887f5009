package ha.backup.restore;

import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.TestRestore;
import ha.backup.BackupJobs;
import ha.backup.RepositoryRecords;
import ha.jobs.JobPriority;
import ha.jobs.JobSchedule;
import ha.jobs.JobType;
import ha.jobs.LockScope;
import ha.model.backup.StoredBackup;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.RestoreDetail;
import ha.vm.plan.VmJobTypes;
import ha.vm.snapshot.OverwriteRecords;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The job types that read backups. */
public final class RestoreJobs {
  /** One test runs at a time. */
  static final LockScope TEST =
      new LockScope.Refusing(
          _ -> List.of("test"),
          job -> LockScope.busy(VolumeError.RESTORE_TEST_RUNNING, job, "running"));

  private static final JobSchedule TESTS =
      new JobSchedule(
          "restore-tests",
          Duration.ofMinutes(1),
          Duration.ZERO,
          JobSchedule.PerCheck.ONE_REQUEST,
          (definitions, _) -> definitions.backup().isPresent(),
          RestoreJobs::dueTest);

  public static final List<JobType<?>> TYPES =
      List.of(
          // Its kind is that of a job that creates a VM or a volume.
          restore(RestoreAsNew.class, RestoreRequests::asNew)
              .storedAs(plan ->
                  plan.detail(RestoreDetail.class).isPresent() && plan.kind() != JobKind.RESTORE),
          restore(RestoreInPlace.class, RestoreRequests::inPlace)
              .storedAs(JobKind.RESTORE)
              .handledBy(OverwriteRecords.HANDLERS),
          BackupJobs.onRepository(
                  JobType.of(TestRestore.class, RestoreRequests::new, RestoreRequests::test))
              .storedAs(JobKind.TEST_RESTORE)
              .reads(BackupJobs.REPOSITORY)
              .changes(TEST)
              .queriesHostsIf(_ -> false)
              .handledBy(RestoreTestRunner.HANDLERS)
              .withPriority(JobPriority.MAINTENANCE)
              .whenEnded(end -> RestoreTests.result(end.context(), end.job()))
              .whenEnded(RepositoryRecords::ofReader)
              .dueBy(TESTS));

  private RestoreJobs() {}

  private static <R extends VolumeRequest> JobType<R> restore(
      Class<R> request, JobType.Planning<RestoreRequests, R, JobPlan> planner) {
    return BackupJobs.onRepository(
            VmJobTypes.onVm(JobType.of(request, RestoreRequests::new, planner)))
        .reads(BackupJobs.REPOSITORY)
        .whenEnded(RepositoryRecords::ofReader)
        .handledBy(RestoreRunner.HANDLERS);
  }

  private static List<JobSchedule.DueRequest> dueTest(JobSchedule.ScheduleInput state) {
    Optional<StoredBackup> due =
        new RestoreTests(state.record()).due(state.definitions(), state.times(), state.now());
    return due.stream()
        .map(backup ->
            new JobSchedule.DueRequest(
                new TestRestore(backup.subject(), backup.id(), Optional.empty(), Optional.empty()),
                "restore test schedule",
                "scheduled restore test of " + backup.subject().name()))
        .toList();
  }
}
