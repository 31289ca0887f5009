package ha.storage.plan;

import ha.api.ApiError;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.BenchVolumes;
import ha.api.job.VolumeRequest.CreateVolume;
import ha.api.job.VolumeRequest.GrowVolume;
import ha.api.job.VolumeRequest.RemoveVolume;
import ha.api.job.VolumeRequest.RepairVolume;
import ha.api.job.VolumeRequest.ReplaceDisk;
import ha.api.job.VolumeRequest.ScheduleVerify;
import ha.api.job.VolumeRequest.VerifyVolume;
import ha.jobs.JobSchedule;
import ha.jobs.JobType;
import ha.jobs.LockScope;
import ha.model.Formats;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.volume.ManagedVolume;
import ha.storage.host.FioBenchmark;
import ha.storage.host.ReplicaSteps;
import ha.storage.job.VolumeLeaderSteps;
import java.time.Duration;
import java.util.List;

/** The job types for volumes. */
public final class VolumeJobs {
  /** One job at a time works on a volume. */
  public static final LockScope LOCK =
      new LockScope.Refusing(
          job -> job.plan().volumes().stream().map(ManagedVolume::name).toList(),
          job -> LockScope.busy(VolumeError.VOLUME_BUSY, job, "working on this volume"));

  private static final JobSchedule VERIFICATIONS =
      new JobSchedule(
          "verify-schedule",
          Duration.ofMinutes(1),
          Duration.ofMinutes(10),
          JobSchedule.PerCheck.ONE_REQUEST,
          (_, record) -> !record.volumes().isEmpty(),
          VolumeJobs::dueVerifications);

  public static final List<JobType<?>> TYPES =
      List.of(
          job(CreateVolume.class, JobKind.CREATE, VolumeRequests::create),
          job(GrowVolume.class, JobKind.GROW, VolumeRequests::grow),
          job(VerifyVolume.class, JobKind.VERIFY, VolumeRequests::verify).dueBy(VERIFICATIONS),
          job(RepairVolume.class, JobKind.REPAIR, VolumeRequests::repair)
              .since(
                  Formats.REPLICA_SAFETY, ApiError.upgradeRequired("a volume cannot be repaired")),
          job(ReplaceDisk.class, JobKind.REPLACE_DISK, VolumeRequests::replaceDisk),
          job(RemoveVolume.class, JobKind.REMOVE, VolumeRequests::remove),
          job(BenchVolumes.class, JobKind.BENCH, VolumeRequests::bench)
              .handledBy(FioBenchmark.HANDLERS),
          JobType.withoutJob(ScheduleVerify.class, VolumeRequests::new, VolumeRequests::schedule)
              .queriesHostsIf(_ -> false));

  private VolumeJobs() {}

  /** Gives a job type the lock and the steps of volumes. */
  public static <R extends VolumeRequest> JobType<R> onVolumes(JobType<R> type) {
    return type.changes(LOCK).handledBy(VolumeLeaderSteps.HANDLERS, ReplicaSteps.HANDLERS);
  }

  private static <R extends VolumeRequest> JobType<R> job(
      Class<R> request, JobKind kind, JobType.Planning<VolumeRequests, R, JobPlan> planner) {
    return onVolumes(JobType.of(request, VolumeRequests::new, planner).storedAs(kind));
  }

  /** One at a time, because a verification reads the whole disk. */
  private static List<JobSchedule.DueRequest> dueVerifications(JobSchedule.ScheduleInput state) {
    if (state.record().activeJobs().anyMatch(job -> job.plan().kind() == JobKind.VERIFY)) {
      return List.of();
    }
    return state.record().volumes().stream()
        .filter(volume ->
            volume.verify().schedule().filter(due -> due.next().isBefore(state.now())).isPresent())
        .filter(volume -> !volume.isSingle())
        .map(ManagedVolume::name)
        .map(name ->
            new JobSchedule.DueRequest(
                new VerifyVolume(name),
                "scheduled verification",
                "scheduled verification of " + name))
        .toList();
  }
}
