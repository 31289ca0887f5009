package ha.backup.restore;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.VmErrors;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.message.Fix;
import ha.model.ownership.VolumeUsers;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.model.volume.VolumeFiles;
import ha.storage.job.VolumeResources;
import ha.storage.plan.KnownVolumes;
import ha.storage.plan.Preflight;
import ha.vm.job.VmJobs;
import ha.vm.snapshot.OverwriteSteps;
import ha.vm.snapshot.RestoredDisks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Plans the job that overwrites an existing VM or volume with a backup (safety rule S14). */
record InPlaceRestore(Preflight preflight, JobDraft draft, RestoreInPlace request) {
  private static final Fix AS_NEW = Fix.advice("restore the backup under a new name (--as)");

  /** A link of 1 GbE, to the repository or to the other replica. */
  private static final long ESTIMATED_RATE = 100 << 20;

  JobPlan plan() throws Refusal {
    JobPlan plan =
        request.manifest().vm().isPresent() ? vm(request.manifest().vm().get()) : volume();
    draft.warnings.add(duration(plan.volumes().getFirst()));
    return plan;
  }

  /** During a disaster, the owner may prefer a restore that writes while it verifies. */
  private String duration(ManagedVolume volume) {
    long bytes = files().stream().flatMap(BackupFile::parts).mapToLong(BackupFile::bytes).sum();
    Duration pass = Duration.ofMinutes(Math.ceilDiv(bytes, 60 * ESTIMATED_RATE));
    ResourceId name = request.name();
    String backup = StoredBackup.shorten(request.backup());
    boolean vm = request.manifest().vm().isPresent();
    List<Object> restore =
        new ArrayList<>(List.of("vm", "restore", request.manifest().subject().name()));
    restore.addAll(List.of("--backup", backup, "--as", vm ? name : name + "-new"));
    restore.addAll(placement(volume));
    List<Fix> commands = new ArrayList<>();
    if (vm) {
      commands.add(Fix.hactl("stop", name));
      commands.add(Fix.hactl("vm", "rename", name, name + "-broken"));
      restore.add("--start");
    }
    commands.add(Fix.hactl(restore.toArray()));
    return "The backup is read twice, to verify it before anything is overwritten. Each pass takes about %s at %s per second, and %s is stopped for the second one. To restore it to new disks in one pass instead, run: %s"
        .formatted(
            Durations.text(pass),
            Sizes.rounded(ESTIMATED_RATE),
            name,
            commands.stream().map(Fix::text).collect(Collectors.joining(" && ")));
  }

  /** Without these options, the last command could fail after the VM was stopped and renamed. */
  private static List<String> placement(ManagedVolume volume) {
    List<String> words = new ArrayList<>();
    words.add("--nodes");
    words.add(volume.nodes().stream().map(NodeName::value).collect(Collectors.joining(",")));
    volume
        .files()
        .filter(VolumeFiles::isOnAllNodes)
        .ifPresent(files -> words.addAll(List.of("--file-system", files.mount().value())));
    for (ManagedVolume.Backing replica : volume.replicas()) {
      words.addAll(List.of("--vg", replica.node() + "=" + replica.volumeGroup()));
    }
    if (volume.fileSystem().isPresent()) {
      words.addAll(List.of("--mount", "/srv/" + volume.name() + "-new"));
    }
    return words;
  }

  /** The images that the job writes. */
  List<BackupFile> files() {
    List<Integer> numbers = disks().numbers();
    return request.manifest().files().stream()
        .filter(file -> file.disk().filter(numbers::contains).isPresent())
        .toList();
  }

  /** Unlike a rollback, a restore also overwrites the disks that are still detached. */
  private RestoredDisks disks() {
    BackupManifest manifest = request.manifest();
    List<Integer> saved = manifest.files().stream().flatMap(file -> file.disk().stream()).toList();
    List<Integer> detachedThen = RestoredDisks.detached(manifest.vm());
    List<Integer> detachedNow =
        RestoredDisks.detached(preflight.context().record().vm(request.name()));
    return new RestoredDisks(
        saved.stream()
            .filter(disk -> !detachedThen.contains(disk) || detachedNow.contains(disk))
            .toList());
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
    context.locks().requireFree(VmJobs.LOCK, name);
    ManagedVolume volume = confirmed(current.volume());
    new VolumeResources(context, volume).requireNoUsersExcept(List.of(name));
    for (VmDevice disk : saved.stored()) {
      if (disks().includes(disk)
          && !current
              .stored(disk.name())
              .flatMap(VmDevice::volumeNumber)
              .equals(disk.volumeNumber())) {
        throw RestoreRequests.mismatch(
            name + " no longer has the disk '" + disk.name() + "' of the backup", AS_NEW);
      }
    }
    Optional<VmSpec> settings = Optional.of(saved.spec()).filter(_ -> !request.keepSettings());
    return overwrite(volume)
        .ofVm(draft, current, settings, disks(), JobAction.CHECK_BACKUP, JobAction.WRITE_BACKUP)
        .plan(JobKind.RESTORE, List.of(volume));
  }

  private JobPlan volume() throws Refusal {
    ManagedVolume volume = confirmed(request.name());
    if (volume.hasFiles()) {
      throw RestoreRequests.mismatch(
          "the backup contains no VM, but '" + volume.name() + "' has the files of one", AS_NEW);
    }
    Optional<VolumeFileSystem.Type> saved =
        request.manifest().volume().flatMap(ManagedVolume::fileSystem).map(VolumeFileSystem::type);
    if (!volume.fileSystem().map(VolumeFileSystem::type).equals(saved)) {
      throw RestoreRequests.mismatch(
          "the backup contains %s, but the volume '%s' does not"
              .formatted(saved.map(VolumeFileSystem.Type::text).orElse("raw disks"), volume.name()),
          AS_NEW);
    }
    new KnownVolumes(preflight).requireNoFilesOn(volume);
    if (saved.isEmpty()) {
      requireOnlyRawUsers(volume);
    }
    return overwrite(volume)
        .ofVolume(preflight.context(), JobAction.CHECK_BACKUP, JobAction.WRITE_BACKUP)
        .plan(JobKind.RESTORE, List.of(volume));
  }

  /** The job can stop only the resources that depend on the volume. */
  private void requireOnlyRawUsers(ManagedVolume volume) throws Refusal {
    JobContext context = preflight.context();
    List<ResourceId> users = VolumeUsers.of(volume, context.definitions(), context.record().vms());
    new VolumeResources(context, volume).requireNoUsersExcept(users);
    List<ResourceId> running = users.stream().filter(user -> !context.isStopped(user)).toList();
    if (!running.isEmpty()) {
      draft.warnings.add(
          "The job stops %s, and lets the cluster start it again afterward."
              .formatted(Phrases.all(running)));
    }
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
    for (BackupFile file : files()) {
      int number = file.disk().orElseThrow();
      if (!volume.numbers().contains(number) || volume.disk(number).guestBytes() < file.bytes()) {
        throw RestoreRequests.mismatch(
            "%s of the backup is larger than its disk in '%s'"
                .formatted(file.name(), volume.name()),
            AS_NEW);
      }
    }
    BackupSubject source = request.manifest().subject();
    if (!source.source().equals(volume.id())
        && !volume.restoredFrom().equals(Optional.of(source.source()))) {
      draft.warnings.add(
          "The backup was made of another %s%s."
              .formatted(
                  request.manifest().vm().isPresent() ? "VM" : "volume",
                  preflight
                      .context()
                      .record()
                      .vmWithId(source.source())
                      .map(vm -> ", which is now named " + vm.name())
                      .orElse("")));
    }
    if (!volume.snapshots().isEmpty() && !volume.hasFiles()) {
      draft.warnings.add("The restore can fill the VM's snapshots, which makes them invalid.");
    }
    return OverwriteSteps.of(preflight, volume, volume.nodes());
  }
}
