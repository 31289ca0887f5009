package ha.vm.replace;

import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobSchedule;
import ha.model.ResourceId;
import ha.model.WallClock;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.ReplacementDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides which volumes of an active replacement need a job, and when. */
public record ReplacementProgress(ClusterRecord record, Job job) {
  static final JobSchedule SCHEDULE =
      new JobSchedule(
          "replacement",
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          JobSchedule.PerCheck.ONE_JOB,
          (_, record) -> copying(record).isPresent(),
          state -> copying(state.record()).map(one -> one.requests(state.now())).orElse(List.of()));

  /** A lasting failure must not displace all other jobs and events. */
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(15);

  /** True while a server may join in place of the old one. */
  public static boolean awaitsJoin(Job job) {
    return job.isAt(JobAction.WAIT_FOR_NEW_SERVER) || job.isAt(JobAction.ACTIVATE_NEW_SERVER);
  }

  /** Present while the new server gets its replicas. */
  static Optional<ReplacementProgress> copying(ClusterRecord record) {
    return ReplacementDetail.active(record.jobs())
        .filter(job -> job.isAt(JobAction.WAIT_FOR_NEW_REPLICAS) && !job.stopsAfterStep())
        .map(job -> new ReplacementProgress(record, job));
  }

  ReplacementDetail detail() {
    return ReplacementDetail.of(job);
  }

  /** Includes the volumes that were created or changed while the server was off. */
  List<ManagedVolume> remaining() {
    return record.volumes().stream()
        .filter(volume -> !detail().finished().contains(volume.name()))
        .filter(volume -> volume.isOldReplica() ? isLeftOver(volume) : needsReplica(volume))
        .toList();
  }

  private boolean needsReplica(ManagedVolume volume) {
    return volume.complete()
        && (volume.isSingle() ? volume.on(detail().server()).isEmpty() : isOnEitherServer(volume));
  }

  /** The job of an existing volume deletes the old replica on its new node. */
  private boolean isLeftOver(ManagedVolume old) {
    return isOnEitherServer(old)
        && (old.on(detail().server()).isEmpty() || record.volume(old.asOnDisk().name()).isEmpty());
  }

  private boolean isOnEitherServer(ManagedVolume volume) {
    return volume.on(detail().node()).isPresent() || volume.on(detail().server()).isPresent();
  }

  /** A job starts when the earlier ones copy data, so that it sees their group and used space. */
  List<ResourceId> due(Instant now) {
    if (record
        .activeJobs()
        .anyMatch(other ->
            other.plan().kind() == JobPlan.JobKind.REPLICATE
                && other.hasAhead(JobAction.WAIT_UNTIL_SYNCED)
                && !other.isAt(JobAction.WAIT_UNTIL_SYNCED))) {
      return List.of();
    }
    return remaining().stream()
        .map(ManagedVolume::name)
        .filter(name ->
            record
                .activeJobs()
                .noneMatch(other -> NewReplicaJobs.isPart(other.plan()) && other.plan().uses(name)))
        .filter(name -> !hasJustFailed(name, now))
        .toList();
  }

  private boolean hasJustFailed(ResourceId volume, Instant now) {
    return detail().obstacles().stream()
        .filter(obstacle -> obstacle.volume().equals(volume))
        .flatMap(obstacle -> obstacle.failed().stream())
        .anyMatch(at -> now.isBefore(at.plus(AFTER_FAILURE)) && !WallClock.isInFuture(at, now));
  }

  StorageTarget target() {
    SortedMap<String, String> disks = new TreeMap<>();
    detail().disk().ifPresent(disk -> disks.put(detail().server().value(), disk));
    return new StorageTarget(List.of(), Optional.empty(), disks, Optional.empty());
  }

  private List<JobSchedule.DueRequest> requests(Instant now) {
    return due(now).stream()
        .map(name ->
            new JobSchedule.DueRequest(
                new VolumeRequest.ContinueReplacement(name, target()),
                job.label(),
                "replication of " + name))
        .toList();
  }
}
