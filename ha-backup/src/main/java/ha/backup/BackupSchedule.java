package ha.backup;

import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.RunBackup;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.CronTimes;
import ha.model.definition.Definitions;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobPlan.JobKind;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.ClusterRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Decides which backups the leader requests. A time that was missed is made up for once. */
public record BackupSchedule(Definitions definitions, ClusterRecord record, CronTimes times) {
  /**
   * The requests that are due, the most urgent first. The caller stops at the first one that starts
   * a job, so that each job is planned from the current state of the replicas.
   */
  public List<VolumeRequest> due(Instant now) {
    BackupSettings settings = definitions.backup().orElse(null);
    if (settings == null) {
      return List.of();
    }
    BackupCoverage coverage = new BackupCoverage(definitions, record);
    List<VolumeRequest> requests = new ArrayList<>();
    if (!coverage.updates(now).isEmpty()) {
      requests.add(new VolumeRequest.TrackBackups());
    }
    List<Job> jobs = record.jobs().stream().filter(BackupSchedule::isOwn).toList();
    if (jobs.stream().anyMatch(job -> job.state().isActive())) {
      return requests;
    }
    Function<BackupStatus, Instant> next =
        status -> status.nextAttempt(settings, times).orElse(Instant.MAX);
    coverage.statuses().stream()
        .filter(status -> coverage.isIncluded(status.subject()))
        .filter(status -> !next.apply(status).isAfter(now))
        .sorted(Comparator.comparing(next))
        .map(BackupStatus::subject)
        .forEach(subject -> requests.add(new RunBackup(subject.kind(), subject.name(), true)));
    if (jobs.reversed().stream()
        .takeWhile(job -> job.plan().kind() == JobKind.BACK_UP)
        .anyMatch(job -> BackupDetail.stored(job).isPresent())) {
      requests.add(new VolumeRequest.PruneBackups(Optional.empty(), true));
    }
    return requests;
  }

  private static boolean isOwn(Job job) {
    return job.plan().kind() == JobKind.BACK_UP || job.plan().kind() == JobKind.PRUNE_BACKUPS;
  }
}
