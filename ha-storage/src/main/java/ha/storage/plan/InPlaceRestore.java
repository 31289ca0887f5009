package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VmErrors;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.message.Fix;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.storage.job.JobContext;
import ha.storage.job.VmJobs;
import ha.storage.job.VolumeResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the job that overwrites an existing VM or volume with a backup (safety rule S14). */
record InPlaceRestore(Preflight preflight, JobDraft draft, RestoreInPlace request) {
  private static final Fix AS_NEW = Fix.advice("restore the backup under a new name (--as)");

  JobPlan plan() throws Refusal {
    return request.manifest().vm().isPresent() ? vm(request.manifest().vm().get()) : fileSystem();
  }

  private JobPlan vm(VmRecord saved) throws Refusal {
    JobContext context = preflight.context();
    ResourceId name = request.name();
    VmRecord current =
        context
            .record()
            .vm(name)
            .filter(_ -> context.definitions().vms().containsKey(name))
            .orElseThrow(() -> new Refusal(VmErrors.notFound(name)));
    new VmJobs(context.record()).requireIdle(name);
    ManagedVolume volume = confirmed(current.volume());
    new VolumeResources(context, volume).requireNoUsersExcept(List.of(name));
    for (VmDevice disk : saved.stored()) {
      if (disk.volumeNumber().flatMap(request.manifest()::disk).isPresent()
          && !current
              .stored(disk.name())
              .flatMap(VmDevice::volumeNumber)
              .equals(disk.volumeNumber())) {
        throw RestoreRequests.mismatch(
            name + " no longer has the disk '" + disk.name() + "' of the backup", AS_NEW);
      }
    }
    OverwriteSteps overwrite = overwrite(volume);
    Optional<VmRecord> restored =
        request.keepSettings()
            ? Optional.empty()
            : new SavedHardware(context, draft, volume).restore(current, saved.spec());
    VmSteps job =
        new VmSteps(
            restored.map(vm -> VmTarget.of(vm, Optional.empty())).orElse(VmTarget.of(name)));
    if (restored.isPresent()) {
      List<NodeName> online = volume.nodes().stream().filter(context.members()::contains).toList();
      job.on(online, JobAction.VALIDATE_VM);
    }
    job.steps.addAll(preparation(overwrite));
    job.undoneBy(List.of());
    job.steps.add(overwrite.write(JobAction.WRITE_BACKUP));
    restored.ifPresent(_ -> job.byLeader(JobAction.RECORD_VM));
    job.steps.add(overwrite.end());
    if (overwrite.restarts(context, name)) {
      job.byLeader(JobAction.WAIT_UNTIL_VM_STARTED);
    }
    return job.plan(JobKind.RESTORE, List.of(volume), Optional.empty());
  }

  private JobPlan fileSystem() throws Refusal {
    ManagedVolume volume = confirmed(request.name());
    Optional<VolumeFileSystem.Type> saved =
        request.manifest().volume().flatMap(ManagedVolume::fileSystem).map(VolumeFileSystem::type);
    if (!volume.fileSystem().map(VolumeFileSystem::type).equals(saved)) {
      throw RestoreRequests.mismatch(
          "the backup contains %s, but the volume '%s' does not"
              .formatted(saved.orElseThrow().text(), volume.name()),
          AS_NEW);
    }
    OverwriteSteps overwrite = overwrite(volume);
    List<JobStep> steps = new ArrayList<>(preparation(overwrite));
    int pointOfNoReturn = steps.size();
    steps.add(overwrite.write(JobAction.WRITE_BACKUP));
    steps.add(overwrite.end());
    if (overwrite.restarts(preflight.context(), volume.mountResource())) {
      steps.add(new JobStep(JobAction.WAIT_UNTIL_STARTED, volume.name(), List.of()));
    }
    return new JobPlan(
        JobKind.RESTORE,
        List.of(volume),
        steps,
        List.of(),
        pointOfNoReturn,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private ManagedVolume confirmed(ResourceId name) throws Refusal {
    ManagedVolume volume = new KnownVolumes(preflight).idle(name);
    if (!volume.id().equals(request.volumeId())) {
      throw new Refusal(
          Kind.CONFLICT,
          RequestError.WRONG_VOLUME,
          "the volume '" + name + "' was replaced after the confirmation",
          Fix.advice("repeat the command"));
    }
    return volume;
  }

  private OverwriteSteps overwrite(ManagedVolume volume) throws Refusal {
    BackupManifest manifest = request.manifest();
    for (BackupFile file : manifest.files()) {
      int number = file.disk().orElseThrow();
      if (!volume.numbers().contains(number)
          || RestoreRequests.deviceBytes(volume.disk(number).backingBytes()) < file.bytes()) {
        throw RestoreRequests.mismatch(
            "%s of the backup is larger than its disk in '%s'"
                .formatted(file.name(), volume.name()),
            AS_NEW);
      }
    }
    if (!volume.snapshots().isEmpty()) {
      draft.warnings.add("The restore can fill the VM's snapshots, which makes them invalid.");
    }
    return OverwriteSteps.of(preflight, volume, volume.nodes());
  }

  /** A damaged backup must be found before the first write. */
  private List<JobStep> preparation(OverwriteSteps overwrite) {
    List<JobStep> steps = new ArrayList<>(overwrite.begin());
    steps.addFirst(overwrite.write(JobAction.CHECK_BACKUP));
    return steps;
  }
}
