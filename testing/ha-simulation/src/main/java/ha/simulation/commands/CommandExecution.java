package ha.simulation.commands;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ConfigLoss;
import ha.api.ConfigLoss.LossKind;
import ha.api.ConsoleMessages;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.Refusal;
import ha.api.VmErrors;
import ha.api.backup.BackupChoice;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.PlannedChange;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CloneVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.CreateVm;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.api.job.VolumeRequest.RemoveVolume;
import ha.api.job.VolumeRequest.RenameVm;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.api.job.VolumeRequest.RunBackup;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.api.job.VolumeRequest.TestRestore;
import ha.core.api.config.JobFeatures;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Sha256;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.definition.AccessRole;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.job.PruneDetail;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.vm.DiskImage;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sends the requests of one command as {@code hactl} does: first a dry run, and then the job. */
final class CommandExecution {
  /** The changes that the dry runs have named. */
  final List<PlannedChange> preview = new ArrayList<>();

  /** The backup that the command has read, or was told to delete. */
  Optional<String> backup = Optional.empty();

  /** The arguments that {@link OwnerCommand#index} stands for. */
  String arguments = "";

  /** The first job that has not ended as done. */
  Optional<Job> failedJob = Optional.empty();

  private final OwnerCommand command;
  private final CommandCluster cluster;
  private final CommandLeader leader;
  private final MemoryRepository repository;
  private final Instant now;

  CommandExecution(
      OwnerCommand command, CommandCluster cluster, MemoryRepository repository, Instant now) {
    this.command = command;
    this.cluster = cluster;
    this.leader = cluster.leader;
    this.repository = repository;
    this.now = now;
  }

  void run() throws Refusal {
    ResourceId vm = command.vm();
    String other = command.other();
    String disk = "disks." + other;
    switch (command.kind()) {
      case CREATE, IMPORT, CREATE_ON_VOLUME -> runJob(creation());
      case CLONE ->
          runJob(
              new CloneVm(
                  vm,
                  new ResourceId(other),
                  Optional.of(OwnerCommand.SNAPSHOTS.getFirst()).filter(_ -> command.option()),
                  new TreeMap<>(),
                  Optional.of(true)));
      case RENAME -> runJob(new RenameVm(vm, new ResourceId(other)));
      case REMOVE -> runJob(new RemoveVm(vm, command.option() ? List.of(id(vm)) : List.of()));
      case REMOVE_VOLUME -> runJob(new RemoveVolume(vm));
      case REPLACE_DISK -> replaceDisk(new NodeName(other));
      case START -> setRole(Role.STARTED);
      case STOP -> setRole(Role.STOPPED);
      case ADD_DISK -> runJob(ChangeVm.of(vm, Map.of(disk + ".size", "4M"), List.of()));
      case GROW_DISK -> runJob(ChangeVm.of(vm, Map.of(disk + ".size", "8M"), List.of()));
      case REMOVE_DISK -> runJob(diskRemoval());
      case SNAPSHOT -> runJob(new CreateSnapshot(vm, other));
      case REMOVE_SNAPSHOT -> runJob(new RemoveSnapshot(vm, other));
      case ROLL_BACK -> runJob(new RollBackSnapshot(vm, other, Optional.empty(), command.option()));
      case BACK_UP -> runJob(new RunBackup(BackupSubject.SubjectKind.VM, vm.value(), false));
      case PRUNE -> runJob(new PruneBackups(Optional.empty(), false));
      case REMOVE_BACKUP -> runJob(new PruneBackups(Optional.of(chooseBackup().id()), false));
      case RESTORE, RESTORE_IN_PLACE, TEST_RESTORE -> runJob(restoration(chooseBackup()));
      case CREATE_TOKEN -> createToken();
      case EXCLUDE -> exclude();
      case APPLY_OLDER_FILE -> applyOlderFile();
    }
    cluster.place();
    if (!new BackupCoverage(leader.definitions(), leader.record()).updates(now).isEmpty()) {
      // The daemon's schedule does this within seconds.
      var _ =
          JobFeatures.ALL.start(
              new JobRequest(new VolumeRequest.TrackBackups(), false, ""), leader);
    }
  }

  private CreateVm creation() {
    OwnerCommand.CommandKind kind = command.kind();
    boolean blank = kind == OwnerCommand.CommandKind.CREATE;
    return new CreateVm(
        command.vm(),
        256 << 20,
        1,
        Optional.of(new DiskImage(leader.self(), CommandServer.IMAGE, DiskImage.ImageFormat.RAW))
            .filter(_ -> kind == OwnerCommand.CommandKind.IMPORT),
        Optional.of(CommandServer.ISO).filter(_ -> blank),
        Optional.of(command.other()).filter(name -> !name.isEmpty()).map(ResourceId::new),
        Optional.of((long) DiskStamps.DISK_BYTES).filter(_ -> blank),
        kind == OwnerCommand.CommandKind.CREATE_ON_VOLUME ? StorageTarget.DEFAULT : target(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        true,
        new TreeMap<>());
  }

  private StorageTarget target() {
    return StorageTarget.DEFAULT.on(
        Optional.of(CommandCluster.MOUNT).filter(_ -> command.option()));
  }

  /** The model does not know on which servers a snapshot is, so such a volume keeps its disks. */
  private void replaceDisk(NodeName node) throws Refusal {
    ManagedVolume volume =
        leader
            .record()
            .volume(command.vm())
            .filter(one -> one.snapshots().isEmpty() && !one.hasFiles())
            .orElseThrow(() ->
                Refusal.invalid("the volume is missing, or has snapshots or files", "skip it"));
    cluster.failDisk(node, volume);
    try {
      runJob(new VolumeRequest.ReplaceDisk(volume.name(), node, StorageTarget.DEFAULT));
    } finally {
      cluster.attachAgain(node, volume);
    }
  }

  private ChangeVm diskRemoval() throws Refusal {
    boolean detached =
        record(command.vm()).disk(command.other()).filter(VmDevice::detached).isPresent();
    return new ChangeVm(
        command.vm(),
        new TreeMap<>(),
        detached && command.option() ? List.of() : List.of("disks." + command.other()),
        Optional.of(command.other()).filter(_ -> command.option()),
        false);
  }

  private VmRecord record(ResourceId vm) throws Refusal {
    return leader.record().vm(vm).orElseThrow(() -> new Refusal(VmErrors.notFound(vm)));
  }

  private String id(ResourceId vm) throws Refusal {
    return record(vm).volumeId();
  }

  private List<StoredBackup> backups() {
    return repository.contents().backups();
  }

  private StoredBackup chooseBackup() throws Refusal {
    BackupChoice choice =
        new BackupChoice(
            new BackupList("/mnt/nas", backups(), false),
            leader.ask(Endpoints.MANAGED_VOLUMES),
            leader.definitions(),
            now);
    List<StoredBackup> named = choice.named(command.name());
    Optional<String> id =
        command
            .index()
            .map(index -> named.isEmpty() ? "0" : named.get(index % named.size()).shortId());
    String option = command.kind() == OwnerCommand.CommandKind.REMOVE_BACKUP ? " " : " --backup ";
    arguments = id.map(option::concat).orElse("");
    StoredBackup chosen = choice.select(command.name(), id);
    backup = Optional.of(chosen.id());
    return chosen;
  }

  private VolumeRequest restoration(StoredBackup stored) throws Refusal {
    if (command.kind() == OwnerCommand.CommandKind.TEST_RESTORE) {
      return new TestRestore(stored.subject(), stored.id(), Optional.empty(), Optional.of(false));
    }
    BackupManifest manifest = Objects.requireNonNull(repository.manifests().get(stored.id()));
    ResourceId target = new ResourceId(command.other());
    return command.kind() == OwnerCommand.CommandKind.RESTORE_IN_PLACE
        ? new RestoreInPlace(target, stored.id(), manifest, id(target), command.option())
        : new RestoreAsNew(
            target,
            stored.id(),
            manifest,
            target(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(true));
  }

  private JobAnswer dryRun(VolumeRequest request) throws Refusal {
    ClusterRecord before = leader.record();
    JobAnswer answer = JobFeatures.ALL.start(new JobRequest(request, true, ""), leader);
    if (!leader.record().equals(before)) {
      throw new BrokenRule("preview", "the dry run has changed the cluster state");
    }
    preview.addAll(answer.changes());
    answer
        .job()
        .flatMap(job -> job.plan().detail(PruneDetail.class))
        .ifPresent(prune -> preview.addAll(PlannedChange.expiring(prune, backups(), now)));
    return answer;
  }

  private void runJob(VolumeRequest request) throws Refusal {
    String yaml = leader.yaml();
    JobAnswer dry = dryRun(request);
    JobAnswer answer =
        JobFeatures.ALL.start(new JobRequest(request, false, "", dry.preview()), leader);
    if (!answer.warnings().equals(dry.warnings())) {
      throw new BrokenRule("preview", "the dry run lacks the warnings " + answer.warnings());
    }
    finish(answer, command.powerLoss());
    if (failedJob.isEmpty() && !leader.diffSince(yaml).equals(dry.diff())) {
      throw new BrokenRule(
          "preview",
          "the dry run showed the diff\n%s\ninstead of\n%s"
              .formatted(dry.diff(), leader.diffSince(yaml)));
    }
  }

  private void finish(JobAnswer answer, Optional<OwnerCommand.PowerLoss> loss) {
    Optional<Job> ended = answer.job().map(job -> cluster.finish(job.id(), loss));
    failedJob = failedJob.or(() -> ended.filter(job -> job.state() != JobState.DONE));
  }

  private void setRole(Role role) throws Refusal {
    var _ =
        leader.ask(
            Endpoints.ORDER,
            new OrderRequest(new Order.TargetRoleOrder(command.vm(), role, Optional.empty(), "")));
  }

  private void createToken() throws Refusal {
    String hash = Sha256.hex(command.other());
    var _ =
        leader.ask(
            Endpoints.CREATE_TOKEN,
            new ConsoleMessages.TokenCreation(
                command.other(),
                AccessRole.VIEWER,
                hash.substring(0, 8).replaceAll("[0189]", "z"),
                hash,
                now.plus(Duration.ofDays(365)),
                "",
                List.of(command.vm())));
  }

  private void exclude() throws Refusal {
    if (!leader.definitions().vms().containsKey(command.vm())) {
      throw new Refusal(VmErrors.notFound(command.vm()));
    }
    Set<ResourceId> names = new TreeSet<>(leader.definitions().backup().orElseThrow().exclude());
    names.add(command.vm());
    String yaml =
        leader
            .yaml()
            .replaceFirst("(?m)^  exclude: .*\n", "")
            .replace("\nbackup:\n", "\nbackup:\n  exclude: " + names + "\n");
    var _ =
        leader.ask(
            Endpoints.APPLY,
            new ApplyRequest(
                "cluster.yaml",
                yaml,
                false,
                Optional.empty(),
                "",
                List.of(),
                List.of(LossKind.BACKUP.lossName(command.vm()))));
  }

  /** The owner allows the removal of VMs only with the option, and each other loss always. */
  private void applyOlderFile() throws Refusal {
    List<Revision> revisions = leader.record().revisions().reversed();
    Revision old = revisions.get(command.index().orElseThrow() % revisions.size());
    List<ResourceId> removed =
        leader.definitions().vms().keySet().stream()
            .filter(
                vm -> command.option() && !leader.parse(old).orElseThrow().vms().containsKey(vm))
            .toList();
    arguments =
        " revision-%d.yaml%s"
            .formatted(
                old.number(),
                removed.stream().map(vm -> " --remove-vm " + vm).collect(Collectors.joining()));
    ApplyAnswer dry = apply(old, true, removed, List.of());
    List<String> losses =
        dry.losses().orElseThrow().stream()
            .filter(loss -> loss.kind() != LossKind.VM)
            .map(ConfigLoss::name)
            .toList();
    arguments += losses.stream().map(loss -> " --allow-loss " + loss).collect(Collectors.joining());
    for (ApplyAnswer.VmPreview vm : dry.vms()) {
      var _ = dryRun(new ApplyVm(vm.name(), Optional.of(old.yaml()), false));
      if (!leader.definitions().vms().containsKey(vm.name())) {
        preview.add(
            new PlannedChange(
                PlannedChange.PlannedChangeKind.CREATE_VM, vm.name().value(), "", "", ""));
      }
    }
    for (ResourceId vm : removed) {
      var _ = dryRun(new RemoveVm(vm, List.of()));
    }
    List<ApplyAnswer.VmPreview> vms = apply(old, false, removed, losses).vms();
    cluster.place();
    for (ApplyAnswer.VmPreview vm : vms) {
      ApplyVm request = new ApplyVm(vm.name(), Optional.empty(), false);
      finish(JobFeatures.ALL.start(new JobRequest(request, false, ""), leader), Optional.empty());
    }
  }

  private ApplyAnswer apply(
      Revision file, boolean dryRun, List<ResourceId> removed, List<String> losses) throws Refusal {
    ApplyAnswer answer =
        leader.ask(
            Endpoints.APPLY,
            new ApplyRequest(
                "old.yaml", file.yaml(), dryRun, Optional.empty(), "", removed, losses));
    if (!answer.valid()) {
      throw Refusal.invalid("the file has errors: " + answer.findings(), "correct them");
    }
    return answer;
  }
}
