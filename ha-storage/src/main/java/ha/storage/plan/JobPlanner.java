package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.BenchVolumes;
import ha.api.job.VolumeRequest.CreateVm;
import ha.api.job.VolumeRequest.CreateVolume;
import ha.api.job.VolumeRequest.GrowVolume;
import ha.api.job.VolumeRequest.RemoveVolume;
import ha.api.job.VolumeRequest.ReplaceDisk;
import ha.api.job.VolumeRequest.ScheduleVerify;
import ha.api.job.VolumeRequest.VerifyVolume;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Coded;
import ha.model.message.Fix;
import ha.model.vm.VmOperation;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import ha.storage.job.JobContext;
import ha.storage.job.JobDecision;
import ha.storage.job.JobUpdate;
import ha.storage.job.VmJobs;
import ha.storage.job.VolumeResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Turns a request into a job, or refuses it. A refused request has changed nothing. Use it once.
 */
public final class JobPlanner {
  private static final Duration MIN_VERIFY_INTERVAL = Duration.ofHours(1);
  private static final Duration MAX_TEST_DURATION = Duration.ofMinutes(10);

  /** These jobs must not overlap with a live migration of their VM. */
  private static final Set<JobKind> LOCKING =
      Set.of(
          JobKind.GROW,
          JobKind.REMOVE,
          JobKind.CHANGE_VM,
          JobKind.CONVERT_VM,
          JobKind.REMOVE_VM,
          JobKind.ROLL_BACK_SNAPSHOT);

  /** After these refusals, the leader repeats an automatic request. */
  private static final List<Coded> TEMPORARY =
      List.of(
          VolumeError.VOLUME_NODE_UNAVAILABLE,
          VolumeError.VOLUME_NOT_READY,
          VolumeError.VOLUME_BUSY,
          VolumeError.VM_BUSY,
          VolumeError.IMAGE_BUSY,
          RequestError.UPGRADE_REQUIRED);

  private final JobContext context;
  private final JobRequest request;
  private final String author;
  private final Preflight preflight;
  private final BinaryOperator<String> differ;
  private final JobDraft draft;
  private final KnownVolumes known;
  private final VmRequests vms;

  /** {@code differ} makes the diff from an old and a new configuration. */
  public JobPlanner(
      JobContext context, JobSubmission submission, String author, BinaryOperator<String> differ) {
    this.context = context;
    this.request = submission.request();
    this.author = author;
    this.preflight = new Preflight(context, submission);
    this.differ = differ;
    draft = new JobDraft(context, author, request.reason());
    known = new KnownVolumes(preflight);
    vms = new VmRequests(context, preflight, draft);
  }

  public JobDecision<JobAnswer> decide() throws Refusal {
    if (!(request.request() instanceof ApplyVm apply) || request.dryRun()) {
      return accepted(plan().map(this::started));
    }
    Optional<Job> active =
        Optional.ofNullable(context.definitions().vms().get(apply.name()))
            .flatMap(spec ->
                new VmJobs(context.record())
                    .active(apply.name())
                    .filter(job -> VmJobs.applies(job, spec)));
    if (active.isPresent()) {
      return new JobDecision<>(List.of(), new JobAnswer(active, "", List.of()));
    }
    try {
      return accepted(plan().map(this::started));
    } catch (Refusal e) {
      if (!apply.automatic() || TEMPORARY.stream().anyMatch(e.error()::is)) {
        throw e;
      }
      Job failed = JobUpdate.refused(started(vms.refused(apply.name())), e.error().message());
      return new JobDecision<>(
          List.of(new LedgerEntry.JobChanged(context.at(), failed, request.reason())),
          new JobAnswer(Optional.of(failed), "", List.of()));
    }
  }

  private Optional<JobPlan> plan() throws Refusal {
    return switch (request.request()) {
      case CreateVolume create -> Optional.of(create(create));
      case CreateVm create -> Optional.of(vms.create(create));
      case VolumeRequest.VmRequest vm -> vms.plan(vm);
      case VolumeRequest.SnapshotRequest snapshot ->
          new SnapshotRequests(context, preflight, draft).plan(snapshot);
      case VolumeRequest.BackupRequest backup ->
          new BackupPlanner(context, preflight, draft).plan(backup);
      case VolumeRequest.ImageRequest image ->
          new ImageRequests(context, preflight, draft).plan(image);
      case VolumeRequest.SetUpSsh ssh ->
          Optional.of(JobPlans.setUpSsh(known.replicated(ssh.name())));
      case VolumeRequest.RestoreRequest restore ->
          Optional.of(new RestoreRequests(context, preflight, draft).plan(restore));
      case GrowVolume grow -> Optional.of(grow(grow));
      case VerifyVolume verify -> Optional.of(verify(verify));
      case ReplaceDisk replace ->
          Optional.of(
              new DiskReplacement(context, preflight, replace, draft.warnings)
                  .plan(known.replicated(replace.name())));
      case VolumeRequest.RepairVolume repair -> Optional.of(repair(repair));
      case VolumeRequest.ReplicateVolume replicate ->
          new VolumeReplication(context, preflight, replicate, draft).plan();
      case RemoveVolume remove -> Optional.of(remove(remove));
      case BenchVolumes bench -> Optional.of(bench(bench));
      case VolumeRequest.CheckVmMemory check -> {
        VmHosts.requireMemory(preflight.submission().hosts(), check);
        yield Optional.empty();
      }
      case ScheduleVerify schedule -> {
        schedule(schedule);
        yield Optional.empty();
      }
    };
  }

  private Job started(JobPlan plan) {
    return JobUpdate.start(request.dryRun() ? 0 : nextId(), plan, author, context.at());
  }

  private JobDecision<JobAnswer> accepted(Optional<Job> job) throws Refusal {
    if (job.isPresent()) {
      draft.warnings.addAll(new SnapshotReserve(preflight, job.get().plan()).check());
      warnOfSingleReplica(job.get().plan());
      draft.entries.add(new LedgerEntry.JobChanged(context.at(), job.get(), request.reason()));
      job.get()
          .plan()
          .target()
          .filter(_ -> LOCKING.contains(job.get().plan().kind()))
          .ifPresent(vm ->
              draft.entries.add(
                  new LedgerEntry.VmOperationChanged(
                      context.at(), new VmOperation.JobLock(vm.name(), job.get().id()))));
    }
    String diff =
        draft.yaml().equals(context.yaml()) ? "" : differ.apply(context.yaml(), draft.yaml());
    Optional<String> yaml =
        Optional.of(draft.yaml())
            .filter(_ -> request.dryRun() && request.request() instanceof VolumeRequest.VmRequest);
    return new JobDecision<>(
        request.dryRun() ? List.of() : draft.entries,
        new JobAnswer(job, diff, draft.warnings, yaml));
  }

  private void warnOfSingleReplica(JobPlan plan) {
    ManagedVolume volume = plan.volumes().stream().findFirst().orElse(null);
    if (volume == null || !volume.isSingle() || plan.detail().isPresent()) {
      return;
    }
    if (plan.kind() != JobKind.REMOVE) {
      draft.warnings.add(singleReplicaWarning(volume));
    } else if (plan.steps().stream().anyMatch(step -> step.action() == JobAction.DROP_REPLICA)) {
      draft.warnings.add(
          "The data on the offline node remains until that node is online and you run: hactl volume"
              + " replicate");
    }
  }

  static String singleReplicaWarning(ManagedVolume volume) {
    return "%s will have only one replica, on %s. When a second server is online, run: hactl volume replicate"
        .formatted(volume.name(), volume.nodes().getFirst());
  }

  private long nextId() {
    return context.record().jobs().stream().mapToLong(Job::id).max().orElse(0) + 1;
  }

  private JobPlan create(CreateVolume create) throws Refusal {
    ManagedVolume volume =
        new DiskChanges(context, preflight)
            .prepared(
                new NewVolumes(context, preflight, create.target())
                    .allocate(create.name(), create.bytes(), create.fileSystem(), create.port()));
    boolean configureOcfs2 = preflight.configuresOcfs2(volume, volume.nodes());
    draft.check(new VolumeResources(context, volume).added());
    draft.record(volume);
    return JobPlans.create(volume, configureOcfs2);
  }

  private JobPlan grow(GrowVolume grow) throws Refusal {
    ManagedVolume volume = known.idle(grow.name());
    if (!context.upgraded()) {
      draft.warnings.add("The volume cannot fail over until the new space has been synchronized.");
    }
    return new DiskChanges(context, preflight).growJob(volume, grow.bytes());
  }

  private JobPlan verify(VerifyVolume verify) throws Refusal {
    ManagedVolume volume = known.replicated(verify.name());
    new DiskChanges(context, preflight).requireInSync(volume);
    VerifyState state = volume.verify();
    draft.record(
        volume.with(
            new VerifyState(state.schedule().map(due -> due.after(context.at())), state.last())));
    return JobPlans.verify(volume);
  }

  private void schedule(ScheduleVerify schedule) throws Refusal {
    ManagedVolume volume = known.existing(schedule.name());
    if (schedule
        .schedule()
        .filter(wanted -> wanted.every().compareTo(MIN_VERIFY_INTERVAL) < 0)
        .isPresent()) {
      throw Preflight.invalid(
          "the interval between verifications must be at least 1h",
          "use a value such as --every 30d");
    }
    draft.record(volume.with(new VerifyState(schedule.schedule(), volume.verify().last())));
  }

  private JobPlan repair(VolumeRequest.RepairVolume repair) throws Refusal {
    if (!context.upgraded()) {
      throw new Refusal(
          Kind.REFUSED,
          RequestError.UPGRADE_REQUIRED,
          "a volume cannot be repaired until every node runs a newer version of the daemon",
          Fix.hactl("upgrade"));
    }
    ManagedVolume volume = known.replicated(repair.name());
    ResourceId name = volume.name();
    if (repair.keep().filter(node -> volume.on(node).isEmpty()).isPresent()) {
      throw Preflight.invalid(
          "the volume '" + name + "' has no replica on " + repair.keep().get(),
          "use --keep " + Phrases.any(volume.nodes()));
    }
    new DiskChanges(context, preflight).requireInSync(volume);
    List<ManagedVolume.Backing> primaries =
        volume.replicas().stream()
            .filter(replica ->
                context.state().apply(name, replica.node()) == ResourceStatus.State.PROMOTED)
            .toList();
    if (primaries.size() != 1) {
      throw notReady(
          "the volume '" + name + "' can be repaired only while it has exactly one Primary",
          Fix.advice("see \"Repair differing replicas\" in docs/guides/storage/volumes.md"));
    }
    NodeName source = primaries.getFirst().node();
    NodeName target = volume.peerOf(primaries.getFirst()).node();
    if (repair.keep().equals(Optional.of(target))) {
      throw notReady(
          "a repair keeps the data of the Primary, which is on " + source,
          Fix.advice(
              "move the VM or service that uses the volume to "
                  + target
                  + ", and repeat the command"));
    }
    draft.warnings.add(
        "The differing blocks on "
            + target
            + " are overwritten with those from "
            + source
            + ". The volume cannot fail over during the copy.");
    return JobPlans.repair(volume, target);
  }

  private JobPlan remove(RemoveVolume remove) throws Refusal {
    ManagedVolume volume = known.existing(remove.name());
    known.requireNoJob(volume);
    List<NodeName> nodes = known.remainingNodes(volume);
    if (!volume.isOldReplica()) {
      draft.check(new VolumeResources(context, volume).removed());
    }
    for (NodeName node : nodes) {
      preflight.requireClosed(volume, node);
    }
    return known.removal(volume);
  }

  private JobPlan bench(BenchVolumes bench) throws Refusal {
    if (bench.testDuration().toSeconds() < 1
        || bench.testDuration().compareTo(MAX_TEST_DURATION) > 0) {
      throw Preflight.invalid(
          "the duration of a test must be between 1s and 10min",
          "use a value such as --duration 10s");
    }
    if (preflight.pair(bench.target()).size() < 2) {
      throw Preflight.needsTwoServers("the benchmark");
    }
    NewVolumes allocator = new NewVolumes(context, preflight, bench.target());
    List<ManagedVolume> volumes = new ArrayList<>();
    for (String name : List.of("bench-a", "bench-b")) {
      volumes.add(
          allocator.allocate(
              new ResourceId(name), bench.bytes(), Optional.empty(), Optional.empty()));
    }
    if (bench.clusterFileSystem()) {
      VolumeFileSystem shared = new VolumeFileSystem(VolumeFileSystem.Type.OCFS2, "/run/ha-bench");
      volumes.add(
          allocator.allocate(
              new ResourceId("bench-shared"),
              bench.bytes(),
              Optional.of(shared),
              Optional.empty()));
      draft.check(new VolumeResources(context, volumes.getLast()).added());
      draft.warnings.add(
          "While the cluster file system is measured, a cut replication link gets one node"
              + " fenced.");
    }
    ManagedVolume last = volumes.getLast();
    for (NodeName node : last.nodes()) {
      Preflight.requirePrograms(preflight.host(node), List.of("fio"));
    }
    volumes.forEach(draft::record);
    draft.warnings.add(
        "The benchmark slows down all other users of these disks and of the replication link.");
    return JobPlans.bench(
        volumes, bench.testDuration(), preflight.configuresOcfs2(last, last.nodes()));
  }

  static Refusal notReady(String message, Fix fix) {
    return new Refusal(Kind.REFUSED, VolumeError.VOLUME_NOT_READY, message, fix);
  }
}
