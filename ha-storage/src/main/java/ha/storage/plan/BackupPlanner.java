package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.backup.BackupError;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest.BackupRequest;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RunBackup;
import ha.api.job.VolumeRequest.TrackBackups;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.BackupDetail;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.PruneDetail;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.storage.job.JobContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the jobs that store and delete backups. */
record BackupPlanner(JobContext context, Preflight preflight, JobDraft draft) {
  /** The subject of steps that concern no volume. */
  private static final ResourceId REPOSITORY = new ResourceId("repository");

  private static final JobStep WAIT =
      new JobStep(JobAction.WAIT_FOR_REPOSITORY, REPOSITORY, List.of());

  Optional<JobPlan> plan(BackupRequest request) throws Refusal {
    SnapshotSteps.requireFormat(context);
    BackupSettings settings =
        context.definitions().backup().orElseThrow(BackupError::notConfigured);
    return switch (request) {
      case TrackBackups _ -> {
        draft.entries.addAll(coverage().updates(context.at()));
        yield Optional.empty();
      }
      case RunBackup run when run.automatic() -> scheduled(subject(run), settings);
      case RunBackup run -> Optional.of(backUp(subject(run), settings));
      case PruneBackups prune -> Optional.of(prune(prune, settings));
    };
  }

  private BackupSubject subject(RunBackup run) throws Refusal {
    return coverage().subjects().stream()
        .filter(subject -> subject.kind() == run.kind() && subject.name().equals(run.name()))
        .findFirst()
        .orElseThrow(() ->
            new Refusal(
                Kind.NOT_FOUND,
                run.kind() == SubjectKind.CLUSTER
                    ? RequestError.NO_SUCH_NODE
                    : VolumeError.NO_SUCH_VM,
                run.kind() == SubjectKind.CLUSTER
                    ? "there is no server '" + run.name() + "'"
                    : "'%s' is neither a VM in the section 'vms' nor a volume with a file system"
                        .formatted(run.name()),
                Fix.hactl("vm", "list"),
                Fix.hactl("volume", "list")));
  }

  /** A refusal is recorded as a failed backup, unless it will soon be over. */
  private Optional<JobPlan> scheduled(BackupSubject subject, BackupSettings settings)
      throws Refusal {
    try {
      return Optional.of(backUp(subject, settings));
    } catch (Refusal e) {
      if (!context.settled() || e.error().is(VolumeError.VOLUME_BUSY)) {
        throw e;
      }
      BackupStatus status = coverage().statusOrNew(subject, settings.repository(), context.at());
      draft.entries.add(
          LedgerEntry.BackupChanged.to(
              context.at(), status.failed(context.at(), 0, e.error().message(), false)));
      draft.warnings.add(e.error().message());
      return Optional.empty();
    }
  }

  private JobPlan backUp(BackupSubject subject, BackupSettings settings) throws Refusal {
    String cluster = context.definitions().cluster().name();
    if (subject.kind() == SubjectKind.CLUSTER) {
      List<NodeName> node = List.of(new NodeName(subject.name()));
      var _ = preflight.host(node.getFirst());
      List<JobStep> steps =
          List.of(
              WAIT,
              new JobStep(JobAction.CHECK_REPOSITORY, REPOSITORY, node),
              new JobStep(JobAction.STORE_CLUSTER_FILES, REPOSITORY, node));
      return plan(JobKind.BACK_UP, List.of(), steps, List.of(), steps.size())
          .with(new BackupDetail(cluster, subject, settings, Optional.empty()));
    }
    ManagedVolume volume =
        new KnownVolumes(preflight)
            .idle(
                coverage()
                    .volume(subject)
                    .orElseThrow(() ->
                        JobPlanner.notReady(
                            subject.text() + " has no managed volume", Fix.hactl("volume", "list")))
                    .name());
    SnapshotSteps snapshot = SnapshotSteps.temporary(preflight, volume);
    List<NodeName> node = List.of(snapshot.node());
    List<JobStep> steps = new ArrayList<>();
    steps.add(WAIT);
    // The guest is not frozen for a backup that cannot be stored.
    steps.add(new JobStep(JobAction.CHECK_REPOSITORY, volume.name(), node));
    steps.addAll(snapshot.take());
    JobStep store = new JobStep(JobAction.STORE_DISK, volume.name(), node);
    volume.numbers().forEach(n -> steps.add(volume.numbers().size() > 1 ? store.onDisk(n) : store));
    steps.add(new JobStep(JobAction.STORE_MANIFEST, volume.name(), node));
    steps.add(snapshot.delete());
    return plan(JobKind.BACK_UP, List.of(volume), steps, snapshot.rollback(), steps.size() - 1)
        .with(new BackupDetail(cluster, subject, settings, Optional.of(snapshot.spec())));
  }

  /** The node that stored the latest backup is preferred, because it can reach the repository. */
  private JobPlan prune(PruneBackups request, BackupSettings settings) throws Refusal {
    NodeName node =
        Stream.concat(
                context.record().jobs().reversed().stream()
                    .filter(job -> BackupDetail.stored(job).isPresent())
                    .flatMap(job -> job.plan().steps().getLast().nodes().stream()),
                preflight.servers().stream())
            .filter(
                one -> context.members().contains(one) && !context.inMaintenance().contains(one))
            .findFirst()
            .orElseThrow(() ->
                new Refusal(
                    Kind.REFUSED,
                    VolumeError.VOLUME_NODE_UNAVAILABLE,
                    "every server is offline or in maintenance mode",
                    Fix.hactl("status")));
    List<JobStep> steps =
        List.of(
            WAIT,
            new JobStep(JobAction.DELETE_BACKUPS, REPOSITORY, List.of(node)),
            new JobStep(JobAction.PRUNE_REPOSITORY, REPOSITORY, List.of(node)));
    List<BackupStatus> statuses =
        coverage().subjects().stream()
            .map(subject -> coverage().statusOrNew(subject, settings.repository(), context.at()))
            .toList();
    return plan(JobKind.PRUNE_BACKUPS, List.of(), steps, List.of(), 1)
        .with(new PruneDetail(settings, statuses, request.remove(), request.automatic()));
  }

  private static JobPlan plan(
      JobKind kind,
      List<ManagedVolume> volumes,
      List<JobStep> steps,
      List<JobStep> rollback,
      int pointOfNoReturn) {
    return new JobPlan(
        kind,
        volumes,
        steps,
        rollback,
        pointOfNoReturn,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(context.definitions(), context.record());
  }
}
