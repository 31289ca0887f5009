package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.VmErrors;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.api.job.VolumeRequest.SnapshotRequest;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.SnapshotDetail;
import ha.model.job.VmTarget;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.storage.job.JobContext;
import ha.storage.job.VmJobs;
import ha.storage.job.VolumeResources;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Plans the jobs of {@code hactl vm snapshot}. */
record SnapshotRequests(JobContext context, Preflight preflight, JobDraft draft) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,39}");

  /** Empty if the request needs no job. */
  Optional<JobPlan> plan(SnapshotRequest request) throws Refusal {
    SnapshotSteps.requireFormat(context);
    return switch (request) {
      case CreateSnapshot create -> Optional.of(create(create));
      case RollBackSnapshot rollback -> Optional.of(rollBack(rollback));
      case RemoveSnapshot remove -> Optional.of(remove(remove));
      case ReportLostSnapshot lost -> {
        recordLoss(lost);
        yield Optional.empty();
      }
    };
  }

  private JobPlan create(CreateSnapshot request) throws Refusal {
    ResourceId vm = request.name();
    String name = request.snapshot();
    if (!NAME.matcher(name).matches()) {
      throw Preflight.invalid(
          "the name of a snapshot has 1 to 40 letters, digits, dots, underscores or hyphens, and"
              + " starts with a letter or digit",
          "use a name such as before-upgrade");
    }
    ManagedVolume volume = idleVolume(configured(vm));
    if (volume.snapshot(name).isPresent()) {
      throw new Refusal(
          Kind.CONFLICT,
          VolumeError.SNAPSHOT_EXISTS,
          vm + " already has a snapshot named '" + name + "'",
          Fix.advice("choose another name"),
          Fix.hactl("vm", "snapshot", "remove", vm, name));
    }
    if (volume.snapshots().size() >= VolumeSnapshot.MAX_PER_VOLUME) {
      throw new Refusal(
          Kind.REFUSED,
          VolumeError.SNAPSHOT_LIMIT,
          "%s already has %d snapshots, and each one slows down its writes"
              .formatted(vm, volume.snapshots().size()),
          Fix.hactl("vm", "snapshot", "remove", vm, volume.snapshots().getFirst().name()));
    }
    SnapshotSteps snapshot = SnapshotSteps.named(preflight, volume, name);
    VmOptions.requireStorable(List.of(snapshot.spec()));
    if (snapshot.spec().nodes().size() < volume.nodes().size()) {
      draft.warnings.add(
          "The replicas are not in sync, so only " + snapshot.node() + " will have the snapshot.");
    }
    VmSteps job = new VmSteps(VmTarget.of(vm));
    job.steps.addAll(snapshot.take());
    job.steps.add(new JobStep(JobAction.RECORD_SNAPSHOT, volume.name(), List.of()));
    return plan(
        job.undoneBy(snapshot.rollback()),
        JobKind.CREATE_SNAPSHOT,
        "create",
        vm,
        volume,
        snapshot.spec());
  }

  private JobPlan rollBack(RollBackSnapshot request) throws Refusal {
    ResourceId name = request.name();
    VmRecord current = configured(name);
    ManagedVolume volume = idleVolume(current);
    SnapshotSpec snapshot = existing(name, volume, request.snapshot()).spec();
    if (request.id().filter(id -> !id.equals(snapshot.id())).isPresent()) {
      throw new Refusal(
          Kind.CONFLICT,
          VolumeError.NO_SUCH_SNAPSHOT,
          "the snapshot '" + request.snapshot() + "' was replaced after the confirmation",
          Fix.hactl("vm", "snapshot", "list", name));
    }
    if (snapshot.nodes().isEmpty()) {
      throw new Refusal(
          Kind.REFUSED,
          VolumeError.SNAPSHOT_UNUSABLE,
          "the snapshot '%s' of %s is no longer valid on any node"
              .formatted(request.snapshot(), name),
          Fix.hactl("vm", "snapshot", "remove", name, request.snapshot()));
    }
    new VolumeResources(context, volume).requireNoUsersExcept(List.of(name));
    OverwriteSteps overwrite = OverwriteSteps.of(preflight, volume, snapshot.nodes());
    List<NodeName> writer = List.of(overwrite.writer());
    Optional<VmRecord> restored =
        request.keepSettings()
            ? Optional.empty()
            : new SavedHardware(context, draft, volume)
                .restore(current, snapshot.vm().orElseThrow().spec());
    VmSteps job =
        new VmSteps(
            restored.map(vm -> VmTarget.of(vm, Optional.empty())).orElse(VmTarget.of(name)));
    if (restored.isPresent()) {
      job.on(
          volume.nodes().stream().filter(context.members()::contains).toList(),
          JobAction.VALIDATE_VM);
    }
    job.steps.add(new JobStep(JobAction.CHECK_SNAPSHOT, volume.name(), writer));
    job.steps.addAll(overwrite.begin());
    job.undoneBy(List.of());
    job.steps.add(overwrite.write(JobAction.WRITE_SNAPSHOT));
    restored.ifPresent(_ -> job.byLeader(JobAction.RECORD_VM));
    job.steps.add(overwrite.end());
    if (overwrite.restarts(context, name)) {
      job.byLeader(JobAction.WAIT_UNTIL_VM_STARTED);
    }
    return plan(job, JobKind.ROLL_BACK_SNAPSHOT, "rollback", name, volume, snapshot);
  }

  /** A node that is offline deletes its copy when it returns. */
  private JobPlan remove(RemoveSnapshot request) throws Refusal {
    ResourceId name = request.name();
    ManagedVolume volume =
        idleVolume(
            context.record().vm(name).orElseThrow(() -> new Refusal(VmErrors.notFound(name))));
    SnapshotSpec snapshot = existing(name, volume, request.snapshot()).spec();
    if (volume.halfWritten().isPresent()
        && volume.snapshots().stream()
            .map(VolumeSnapshot::spec)
            .filter(one -> !one.nodes().isEmpty())
            .toList()
            .equals(List.of(snapshot))) {
      throw JobPlanner.notReady(
          "the disks of " + name + " are half written, and this is their last valid snapshot",
          Fix.hactl("vm", "snapshot", "rollback", name, request.snapshot()));
    }
    VmSteps job = new VmSteps(VmTarget.of(name));
    job.steps.add(new JobStep(JobAction.FORGET_SNAPSHOT, volume.name(), List.of()));
    List<NodeName> online = volume.nodes().stream().filter(context.members()::contains).toList();
    if (!online.isEmpty()) {
      job.steps.add(new JobStep(JobAction.DELETE_SNAPSHOT, volume.name(), online));
    }
    return plan(job, JobKind.REMOVE_SNAPSHOT, "remove", name, volume, snapshot);
  }

  private void recordLoss(ReportLostSnapshot lost) throws Refusal {
    ManagedVolume volume = new KnownVolumes(preflight).existing(lost.name());
    List<VolumeSnapshot> next =
        volume.snapshots().stream()
            .map(one -> one.spec().id().equals(lost.id()) ? one.without(lost.node()) : one)
            .toList();
    if (!next.equals(volume.snapshots())) {
      draft.record(volume.withSnapshots(next));
    }
  }

  private static JobPlan plan(
      VmSteps job,
      JobKind kind,
      String command,
      ResourceId vm,
      ManagedVolume volume,
      SnapshotSpec snapshot) {
    String title = "vm snapshot %s %s %s".formatted(command, vm, snapshot.name().orElseThrow());
    return job.plan(kind, List.of(volume), Optional.empty())
        .with(new SnapshotDetail(title, Optional.of(snapshot)));
  }

  private VmRecord configured(ResourceId name) throws Refusal {
    if (!context.definitions().vms().containsKey(name)) {
      throw new Refusal(context.defines(name) ? VmErrors.notTyped(name) : VmErrors.notFound(name));
    }
    new VmJobs(context.record()).requireIdle(name);
    return context
        .record()
        .vm(name)
        .orElseThrow(() ->
            JobPlanner.notReady(
                name + " has not been created yet", Fix.hactl("vm", "apply", name)));
  }

  private ManagedVolume idleVolume(VmRecord vm) throws Refusal {
    return new KnownVolumes(preflight).idle(vm.volume());
  }

  private static VolumeSnapshot existing(ResourceId vm, ManagedVolume volume, String name)
      throws Refusal {
    List<String> names = volume.snapshots().stream().map(VolumeSnapshot::name).toList();
    return volume
        .snapshot(name)
        .orElseThrow(() ->
            new Refusal(
                Kind.NOT_FOUND,
                VolumeError.NO_SUCH_SNAPSHOT,
                "%s has no snapshot named '%s'%s"
                    .formatted(vm, name, names.isEmpty() ? "" : "; it has " + Phrases.all(names)),
                Fix.hactl("vm", "snapshot", "list", vm)));
  }
}
