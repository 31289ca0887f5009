package ha.simulation.year;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupStatus;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.simulation.oracle.Violation;
import ha.storage.plan.VolumeJobs;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the safety rules S14 to S19 against the true state of the repository and the replicas. */
final class YearOracle {
  /** After a fault, the next regular round must have made up for it. */
  private static final Duration RECOVERY = Duration.ofDays(2);

  private static final Duration START_OF_ROUND = Duration.ofHours(2);

  /** The hour by which the nightly round has ended. One server alone needs 14 hours for it. */
  private static final int END_OF_ROUND = 20;

  /** One day, the longest grace period of an alert, and a round. */
  private static final Duration MAX_SILENT_AGE = Duration.ofHours(24 + 24 + 18);

  /** The whole repository is read in 30 nights. Faults can prevent some of them. */
  private static final Duration MAX_HIDDEN_DAMAGE = Duration.ofDays(45);

  /** Two monthly runs, because a server failure ends a verification. */
  private static final Duration MAX_VERIFY_AGE = Duration.ofDays(75);

  /** The retention keeps 20 backups, and nothing expires during a repair. */
  private static final int MAX_BACKUPS = 45;

  final List<Violation> violations = new ArrayList<>();

  private final ReferenceCluster cluster;
  private final ModelRepository repository;
  private final Map<ResourceId, Instant> verified = new HashMap<>();
  private final Set<String> usedVolumes = new HashSet<>();
  private Optional<ResourceId> expendable = Optional.empty();
  private Instant lastFault = ReferenceCluster.START;
  private Instant lastIntact = ReferenceCluster.START;

  YearOracle(ReferenceCluster cluster, ModelRepository repository) {
    this.cluster = cluster;
    this.repository = repository;
  }

  void report(String rule, String text) {
    violations.add(
        new Violation(rule, text, Duration.between(ReferenceCluster.START, cluster.now)));
  }

  /** A fault or a person's request may have delayed the backups until now. */
  void disturbed() {
    lastFault = cluster.now;
  }

  void verified(ResourceId volume) {
    verified.put(volume, cluster.now);
  }

  /** The VM whose data the owner's current command may destroy. */
  void mayDestroy(Optional<ResourceId> vm) {
    expendable = vm.map(ReferenceCluster::volumeOf);
  }

  void stepBegins(Job job) {
    JobStep step = job.step().orElseThrow();
    switch (step.action()) {
      case PROTECT -> usedVolumes.add(job.plan().volume(step).id());
      case ZERO,
          CREATE_METADATA,
          COPY_IMAGE,
          FILL_FROM_BACKUP,
          WRITE_BACKUP,
          WRITE_SNAPSHOT,
          DELETE,
          DISCARD_LOGICAL_VOLUME -> {
        boolean requested = !job.isAutomatic() && expendable.equals(Optional.of(step.volume()));
        if (!requested && usedVolumes.contains(job.plan().volume(step).id())) {
          report("S14", job.label() + " destroys the data of " + step.volume());
        }
      }
      case JobAction _ -> {}
    }
  }

  void restoring(String backup) {
    if (!repository.has(backup)) {
      report("S19", "a backup has expired during its restore");
    }
  }

  void snapshotTaken(Job job, NodeName node) {
    if (cluster.stale.contains(node)) {
      report("S15", job.label() + " has taken its snapshot from the stale replica on " + node);
    }
  }

  void deleting(List<String> snapshots, boolean automatic) {
    if (repository.damageReported && snapshots.stream().anyMatch(repository::isRestorable)) {
      report("S19", "an intact backup expires although a job has found damaged data");
    }
    for (ResourceId vm : ReferenceCluster.VMS) {
      List<ModelRepository.ModelBackup> all = repository.of(vm.value());
      List<BackupManifest> left =
          all.stream()
              .filter(one -> !snapshots.contains(one.id()))
              .map(ModelRepository.ModelBackup::manifest)
              .toList();
      if (left.stream()
          .flatMap(manifest -> manifest.parts().stream())
          .anyMatch(file -> snapshots.contains(file.snapshot()))) {
        report("S19", "a backup of " + vm + " loses its base");
      }
      if (automatic
          && all.stream().anyMatch(one -> !one.manifest().hasOverlays())
          && left.stream().allMatch(BackupManifest::hasOverlays)) {
        report("S19", "the last full backup of " + vm + " expires");
      }
    }
  }

  /** An alert can begin and end between two daily checks. */
  void damageAlertRead() {
    lastIntact = cluster.now;
  }

  /** The uplink of the VM's server has failed. */
  void requireMovable(ResourceId vm) {
    cluster
        .context()
        .locks()
        .changer(VolumeJobs.LOCK, ReferenceCluster.volumeOf(vm))
        .filter(job -> !job.author().equals(ReferenceCluster.OWNER))
        .ifPresent(job -> report("S18", job.label() + " prevents the evacuation of " + vm));
  }

  /** Call this once an hour, unless a command of the owner is running. */
  void check() {
    if (cluster.record().volumes().stream().anyMatch(volume -> volume.halfWritten().isPresent())) {
      report("S19", "a job has left a volume half written");
    }
    if (!cluster.record().overrides().isEmpty()) {
      report("S16", "a job has set " + cluster.record().overrides());
    }
    if (cluster.now.atOffset(ZoneOffset.UTC).getHour() != END_OF_ROUND) {
      return;
    }
    List<StatusProblem> problems = cluster.problems();
    if (!repository.isDamaged()
        || (cluster.coverage().damage().isPresent() && !problems.isEmpty())) {
      lastIntact = cluster.now;
    } else if (isOlder(lastIntact, MAX_HIDDEN_DAMAGE)) {
      report(
          "S18",
          "damaged backups have raised no alert for " + MAX_HIDDEN_DAMAGE.toDays() + " days");
    }
    ReferenceCluster.VMS.forEach(vm -> check(vm, problems));
    for (BackupStatus status : cluster.coverage().statuses()) {
      if (status.last().filter(last -> !repository.has(last.id())).isPresent()
          && cluster
              .record()
              .activeJobs()
              .noneMatch(job -> job.plan().kind() == JobKind.PRUNE_BACKUPS)) {
        report("S17", "the last backup of " + status.subject().text() + " does not exist");
      }
    }
  }

  private void check(ResourceId vm, List<StatusProblem> problems) {
    List<ModelRepository.ModelBackup> backups = repository.of(vm.value());
    Instant newest = backups.isEmpty() ? ReferenceCluster.START : backups.getLast().made();
    if (isOlder(lastFault, RECOVERY)
        && newest.isBefore(cluster.now.truncatedTo(ChronoUnit.DAYS).plus(START_OF_ROUND))) {
      report("S18", vm + " has missed its nightly backup without a fault");
    }
    if (isOlder(newest, MAX_SILENT_AGE)
        && problems.stream().noneMatch(one -> one.resource().equals(Optional.of(vm)))) {
      report("S18", vm + " has neither a recent backup nor an alert");
    }
    if (backups.size() > MAX_BACKUPS) {
      report("S18", "the backups of " + vm + " do not expire");
    }
    if (isOlder(
        verified.getOrDefault(ReferenceCluster.volumeOf(vm), ReferenceCluster.START),
        MAX_VERIFY_AGE)) {
      report("S18", "the replicas of " + vm + " are no longer compared");
    }
  }

  private boolean isOlder(Instant then, Duration age) {
    return then.plus(age).isBefore(cluster.now);
  }
}
