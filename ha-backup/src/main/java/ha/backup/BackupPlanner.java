package ha.backup;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VolumeError;
import ha.api.backup.BackupError;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RunBackup;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.PlanBuilder;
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
import ha.storage.plan.KnownVolumes;
import ha.storage.plan.Preflight;
import ha.vm.snapshot.SnapshotSteps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the jobs that store and delete backups. */
public record BackupPlanner(JobContext context, Preflight preflight, JobDraft draft) {
  /** Each stored step names a subject. This is the one for steps that concern no volume. */
  private static final ResourceId REPOSITORY = new ResourceId("repository");

  BackupPlanner(JobDraft draft) {
    this(draft.context(), new Preflight(draft), draft);
  }

  void track() throws Refusal {
    BackupSettings _ = settings();
    draft.entries.addAll(coverage().updates(context.at()));
  }

  Optional<JobPlan> run(RunBackup run) throws Refusal {
    BackupSettings settings = settings();
    return run.automatic()
        ? scheduled(subject(run), settings)
        : Optional.of(backUp(subject(run), settings));
  }

  private BackupSettings settings() throws Refusal {
    return context.definitions().backup().orElseThrow(BackupError::notConfigured);
  }

  private static PlanBuilder queued() {
    return new PlanBuilder(REPOSITORY).byLeader(JobAction.WAIT_FOR_REPOSITORY);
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
      return queued()
          .on(node, JobAction.CHECK_REPOSITORY, JobAction.STORE_CLUSTER_FILES)
          .undoneBy(List.of())
          .plan(JobKind.BACK_UP, List.of())
          .with(new BackupDetail(cluster, subject, settings, Optional.empty()));
    }
    ManagedVolume volume =
        new KnownVolumes(preflight)
            .idle(
                coverage()
                    .volume(subject)
                    .orElseThrow(() ->
                        Preflight.notReady(
                            subject.text() + " has no managed volume", Fix.hactl("volume", "list")))
                    .name());
    SnapshotSteps snapshot = SnapshotSteps.temporary(preflight, volume);
    List<NodeName> node = List.of(snapshot.node());
    PlanBuilder steps = queued();
    // The guest is not frozen for a backup that cannot be stored.
    steps.add(new JobStep(JobAction.CHECK_REPOSITORY, volume.name(), node));
    steps.add(snapshot.take());
    JobStep store = new JobStep(JobAction.STORE_DISK, volume.name(), node);
    volume.numbers().forEach(n -> steps.add(volume.numbers().size() > 1 ? store.onDisk(n) : store));
    steps.add(new JobStep(JobAction.STORE_MANIFEST, volume.name(), node));
    return steps
        .undoneBy(snapshot.rollback())
        .add(snapshot.delete())
        .plan(JobKind.BACK_UP, List.of(volume))
        .with(new BackupDetail(cluster, subject, settings, Optional.of(snapshot.spec())));
  }

  /** The node that stored the latest backup is preferred, because it can reach the repository. */
  JobPlan prune(PruneBackups request) throws Refusal {
    BackupSettings settings = settings();
    NodeName node =
        Stream.concat(
                context.record().jobs().reversed().stream()
                    .filter(job -> BackupDetail.stored(job).isPresent())
                    .flatMap(job -> job.plan().steps().getLast().nodes().stream()),
                context.definitions().servers().stream())
            .filter(
                one -> context.members().contains(one) && !context.inMaintenance().contains(one))
            .findFirst()
            .orElseThrow(() ->
                new Refusal(
                    VolumeError.VOLUME_NODE_UNAVAILABLE,
                    "every server is offline or in maintenance mode",
                    Fix.hactl("status")));

    List<BackupStatus> statuses =
        coverage().subjects().stream()
            .map(subject -> coverage().statusOrNew(subject, settings.repository(), context.at()))
            .toList();
    return queued()
        .undoneBy(List.of())
        .on(List.of(node), JobAction.DELETE_BACKUPS, JobAction.PRUNE_REPOSITORY)
        .plan(JobKind.PRUNE_BACKUPS, List.of())
        .with(new PruneDetail(settings, statuses, request.remove(), request.automatic()));
  }

  private BackupCoverage coverage() {
    return new BackupCoverage(context.definitions(), context.record());
  }
}
