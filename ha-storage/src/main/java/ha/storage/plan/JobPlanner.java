package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.Replica;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest;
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
import ha.model.Sizes;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import ha.storage.job.JobContext;
import ha.storage.job.JobDecision;
import ha.storage.job.JobUpdate;
import ha.storage.job.VmResource;
import ha.storage.job.VolumeResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Turns a request into a job, or refuses it. A refused request has changed nothing. Use it once.
 */
public final class JobPlanner {
  private static final Duration MIN_VERIFY_INTERVAL = Duration.ofHours(1);
  private static final Duration MAX_TEST_DURATION = Duration.ofMinutes(10);

  private final JobContext context;
  private final JobRequest request;
  private final String author;
  private final Preflight preflight;
  private final BinaryOperator<String> differ;
  private final List<LedgerEntry> entries = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private String diff = "";

  /** {@code differ} makes the diff from an old and a new configuration. */
  public JobPlanner(
      JobContext context, JobSubmission submission, String author, BinaryOperator<String> differ) {
    this.context = context;
    this.request = submission.request();
    this.author = author;
    this.preflight = new Preflight(context, submission);
    this.differ = differ;
  }

  public JobDecision<JobAnswer> decide() throws Refusal {
    Optional<JobPlan> plan =
        switch (request.request()) {
          case CreateVolume create -> Optional.of(create(create));
          case CreateVm create -> Optional.of(createVm(create));
          case VolumeRequest.SetUpSsh ssh -> Optional.of(JobPlans.setUpSsh(idle(ssh.name())));
          case GrowVolume grow -> Optional.of(grow(grow));
          case VerifyVolume verify -> Optional.of(verify(verify));
          case ReplaceDisk replace ->
              Optional.of(
                  new DiskReplacement(context, preflight, replace, warnings)
                      .plan(idle(replace.name())));
          case VolumeRequest.RepairVolume repair -> Optional.of(repair(repair));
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
    Optional<Job> job =
        plan.map(p -> JobUpdate.start(request.dryRun() ? 0 : nextId(), p, author, context.at()));
    job.ifPresent(started ->
        entries.add(new LedgerEntry.JobChanged(context.at(), started, request.reason())));
    return new JobDecision<>(
        request.dryRun() ? List.of() : entries, new JobAnswer(job, diff, warnings));
  }

  private long nextId() {
    return context.record().jobs().stream().mapToLong(Job::id).max().orElse(0) + 1;
  }

  private JobPlan create(CreateVolume create) throws Refusal {
    ManagedVolume volume =
        prepared(
            new NewVolumes(context, preflight, create.target())
                .allocate(create.name(), create.bytes(), create.fileSystem(), create.port()));
    boolean configureOcfs2 = preflight.configuresOcfs2(volume, volume.nodes());
    check(new VolumeResources(context, volume).added());
    record(volume);
    return JobPlans.create(volume, configureOcfs2);
  }

  private JobPlan createVm(CreateVm create) throws Refusal {
    VmOptions.check(create);
    VmResource.requireFreeName(context, create.name());
    Optional<ManagedVolume> existing =
        create.volume().isPresent() ? Optional.of(vmDisk(create.volume().get())) : Optional.empty();
    NewVm planned = NewVm.of(context, preflight, create, existing);
    ManagedVolume volume = existing.isPresent() ? planned.volume() : prepared(planned.volume());
    String yaml =
        existing.isPresent() ? context.yaml() : new VolumeResources(context, volume).added();
    check(new VmResource(context, planned.vm(), volume).addedTo(yaml));
    record(volume);
    warnings.addAll(planned.warnings());
    return JobPlans.createVm(planned.vm(), volume, create.setUpSsh());
  }

  /** A second user would write to the disk without knowing of the first. */
  private ManagedVolume vmDisk(ResourceId name) throws Refusal {
    ManagedVolume volume = idle(name);
    if (volume.fileSystem().isPresent()) {
      throw Preflight.invalid(
          "the volume '" + name + "' has a file system that the cluster mounts",
          "use a volume that was created without --filesystem and --shared");
    }
    new VolumeResources(context, volume).requireNoUsers();
    for (NodeName node : volume.nodes()) {
      preflight.requireClosed(volume, node);
    }
    return volume;
  }

  private JobPlan grow(GrowVolume grow) throws Refusal {
    ManagedVolume volume = idle(grow.name());
    if (grow.bytes() < volume.bytes()) {
      throw Preflight.invalid(
          "the volume '"
              + volume.name()
              + "' has "
              + Sizes.rounded(volume.bytes())
              + " and cannot shrink to "
              + Sizes.rounded(grow.bytes()),
          "give the new total size, or put a plus sign before the size to add space");
    }
    NewVolumes.requireSize(grow.bytes(), Optional.empty());
    requireInSync(volume);
    long promoted =
        context.states(volume.name()).stream()
            .filter(ResourceStatus.State.PROMOTED::equals)
            .count();
    if (promoted < (volume.hasClusterFileSystem() ? 2 : 1)) {
      throw notReady(
          "the volume '" + volume.name() + "' can grow only while it is promoted",
          Fix.hactl("explain", volume.name()));
    }
    Map<ManagedVolume.Backing, SpaceAllocator> spaces = new LinkedHashMap<>();
    SectorSizes sizes = new SectorSizes(preflight);
    for (ManagedVolume.Backing replica : volume.replicas()) {
      sizes.addGrowing(replica);
      spaces.put(
          replica, SpaceAllocator.existing(preflight.host(replica.node()), replica.volumeGroup()));
    }
    long extent =
        spaces.values().stream().mapToLong(SpaceAllocator::extentBytes).max().orElseThrow();
    long backingBytes =
        Math.max(volume.backingBytes(), SpaceAllocator.backingBytes(grow.bytes(), extent));
    for (Map.Entry<ManagedVolume.Backing, SpaceAllocator> space : spaces.entrySet()) {
      long current =
          space.getValue().sizeOf(space.getKey().logicalVolume()).orElse(volume.backingBytes());
      long reserved = space.getValue().sizeOf(space.getKey().newSpace().logicalVolume()).orElse(0L);
      space.getValue().take(Math.max(0, backingBytes - current - reserved));
    }
    if (!context.upgraded()) {
      warnings.add("The volume cannot fail over until the new space has been synchronized.");
    }
    boolean libvirt =
        volume.fileSystem().isEmpty()
            && context.definitions().primitives().stream()
                .anyMatch(vm -> vm.agent().toString().equals(HypervisorType.LIBVIRT_AGENT));
    return JobPlans.grow(volume.withSize(grow.bytes(), backingBytes), libvirt, context.upgraded());
  }

  private JobPlan verify(VerifyVolume verify) throws Refusal {
    ManagedVolume volume = idle(verify.name());
    requireInSync(volume);
    VerifyState state = volume.verify();
    record(
        volume.with(
            new VerifyState(state.schedule().map(due -> due.after(context.at())), state.last())));
    return JobPlans.verify(volume);
  }

  private void schedule(ScheduleVerify schedule) throws Refusal {
    ManagedVolume volume = existing(schedule.name());
    if (schedule
        .schedule()
        .filter(wanted -> wanted.every().compareTo(MIN_VERIFY_INTERVAL) < 0)
        .isPresent()) {
      throw Preflight.invalid(
          "the interval between verifications must be at least 1h",
          "use a value such as --every 30d");
    }
    record(volume.with(new VerifyState(schedule.schedule(), volume.verify().last())));
  }

  private JobPlan repair(VolumeRequest.RepairVolume repair) throws Refusal {
    if (!context.upgraded()) {
      throw new Refusal(
          Kind.REFUSED,
          RequestError.UPGRADE_REQUIRED,
          "a volume cannot be repaired until every node runs a newer version of the daemon",
          Fix.hactl("upgrade"));
    }
    ManagedVolume volume = idle(repair.name());
    ResourceId name = volume.name();
    if (repair.keep().filter(node -> volume.on(node).isEmpty()).isPresent()) {
      throw Preflight.invalid(
          "the volume '" + name + "' has no replica on " + repair.keep().get(),
          "use --keep " + Phrases.any(volume.nodes()));
    }
    requireInSync(volume);
    List<ManagedVolume.Backing> primaries =
        volume.replicas().stream()
            .filter(replica ->
                context.state().apply(name, replica.node()) == ResourceStatus.State.PROMOTED)
            .toList();
    if (primaries.size() != 1) {
      throw notReady(
          "the volume '" + name + "' can be repaired only while it has exactly one Primary",
          Fix.advice("see \"Repair differing replicas\" in docs/VOLUMES.md"));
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
    warnings.add(
        "The differing blocks on "
            + target
            + " are overwritten with those from "
            + source
            + ". The volume cannot fail over during the copy.");
    return JobPlans.repair(volume, target);
  }

  /** Checks the disks of a new volume, and schedules its verification. */
  private ManagedVolume prepared(ManagedVolume volume) throws Refusal {
    SectorSizes sizes = new SectorSizes(preflight);
    for (ManagedVolume.Backing replica : volume.replicas()) {
      sizes.addNew(replica);
    }
    return volume.with(VerifyState.monthly(context.at()));
  }

  private JobPlan remove(RemoveVolume remove) throws Refusal {
    ManagedVolume volume = existing(remove.name());
    requireNoJob(volume);
    List<NodeName> nodes =
        volume.nodes().stream()
            .filter(node -> context.definitions().nodes().containsKey(node))
            .toList();
    check(new VolumeResources(context, volume).removed());
    for (NodeName node : nodes) {
      preflight.requireClosed(volume, node);
    }
    return JobPlans.remove(volume, nodes);
  }

  private JobPlan bench(BenchVolumes bench) throws Refusal {
    if (bench.testDuration().toSeconds() < 1
        || bench.testDuration().compareTo(MAX_TEST_DURATION) > 0) {
      throw Preflight.invalid(
          "the duration of a test must be between 1s and 10min",
          "use a value such as --duration 10s");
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
      check(new VolumeResources(context, volumes.getLast()).added());
      warnings.add(
          "While the cluster file system is measured, a cut replication link gets one node"
              + " fenced.");
    }
    ManagedVolume last = volumes.getLast();
    for (NodeName node : last.nodes()) {
      Preflight.requirePrograms(preflight.host(node), List.of("fio"));
    }
    volumes.forEach(this::record);
    warnings.add(
        "The benchmark slows down all other users of these disks and of the replication link.");
    return JobPlans.bench(
        volumes, bench.testDuration(), preflight.configuresOcfs2(last, last.nodes()));
  }

  private ManagedVolume existing(ResourceId name) throws Refusal {
    return context
        .record()
        .volume(name)
        .orElseThrow(() ->
            new Refusal(
                Kind.NOT_FOUND,
                VolumeError.NO_SUCH_VOLUME,
                "the cluster has not created a volume named '" + name + "'",
                Fix.hactl("volume", "list")));
  }

  private ManagedVolume idle(ResourceId name) throws Refusal {
    ManagedVolume volume = existing(name);
    requireNoJob(volume);
    if (!volume.complete()) {
      throw notReady(
          "the volume '" + name + "' is incomplete", Fix.hactl("volume", "remove", name));
    }
    return volume;
  }

  private void requireNoJob(ManagedVolume volume) throws Refusal {
    Job job = context.record().activeJob(volume.name()).orElse(null);
    if (job != null) {
      throw new Refusal(
          Kind.CONFLICT,
          VolumeError.VOLUME_BUSY,
          "job " + job.id() + " (" + job.plan().title() + ") is still working on this volume",
          Fix.hactl("jobs", "wait", job.id()),
          Fix.hactl("jobs", "cancel", job.id()));
    }
  }

  private void requireInSync(ManagedVolume volume) throws Refusal {
    for (NodeName node : volume.nodes()) {
      preflight.host(node);
    }
    if (volume.nodes().stream()
        .anyMatch(
            node -> context.replica(volume.name(), node).filter(Replica::isInSync).isEmpty())) {
      throw notReady(
          "the replicas of '" + volume.name() + "' are not both running, connected and up to date",
          Fix.hactl("volume", "show", volume.name()));
    }
  }

  /** Refuses now what the job could not apply later. */
  private void check(String yaml) throws Refusal {
    context.configuration().entries(yaml, author, request.reason());
    diff = differ.apply(context.yaml(), yaml);
  }

  private void record(ManagedVolume volume) {
    entries.add(new LedgerEntry.VolumeChanged(context.at(), volume.name(), Optional.of(volume)));
  }

  static Refusal notReady(String message, Fix fix) {
    return new Refusal(Kind.REFUSED, VolumeError.VOLUME_NOT_READY, message, fix);
  }
}
