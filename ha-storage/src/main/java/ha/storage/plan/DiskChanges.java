package ha.storage.plan;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.jobs.PlanBuilder;
import ha.model.Formats;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.message.Fix;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import ha.storage.job.ReplicaRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Plans the changes that one job makes to the disks of one volume. Each method returns the volume
 * as it will be, which is the argument for the next call.
 *
 * <p>A new disk is zeroed and filled as a temporary volume. It joins the DRBD resource only when
 * its replicas are equal, so the other disks can fail over at any time.
 */
public final class DiskChanges {
  private final JobContext context;
  private final Preflight preflight;
  private final List<ManagedVolume> reserved = new ArrayList<>();
  private final List<ManagedVolume> temporary = new ArrayList<>();
  private final List<JobStep> preparation = new ArrayList<>();
  private final List<JobStep> rollback = new ArrayList<>();
  private final List<JobStep> completion = new ArrayList<>();
  private final List<JobStep> dropping = new ArrayList<>();
  private Optional<NewVolumes> allocator = Optional.empty();
  private Optional<ManagedVolume> result = Optional.empty();

  /**
   * @param number an unused DRBD volume number
   * @param firmwareWriter present if the disk stores firmware state, which this node creates
   */
  public record NewDisk(
      int number, long bytes, Optional<DiskImage> image, Optional<NodeName> firmwareWriter) {
    public NewDisk(int number, long bytes, Optional<DiskImage> image) {
      this(number, bytes, image, Optional.empty());
    }
  }

  public DiskChanges(Preflight preflight) {
    this.context = preflight.context();
    this.preflight = preflight;
  }

  /** The first disk has the number 0. The caller's job must record the volume as complete. */
  public ManagedVolume create(
      ResourceId name,
      StorageTarget target,
      List<NewDisk> disks,
      UnaryOperator<ManagedVolume> finish)
      throws Refusal {
    allocator = Optional.of(new NewVolumes(preflight, target));
    NewDisk first = disks.getFirst();
    ManagedVolume volume =
        finish.apply(
            prepared(
                allocator.get().allocate(name, first.bytes(), Optional.empty(), Optional.empty())));
    reserved.add(volume);
    include(VolumePlans.newDisk(volume, first));
    return withNewDisks(volume, disks.subList(1, disks.size()), JobAction.WRITE_CONFIGURATION);
  }

  /** Call this at most once. Afterward, the new devices have the role of the other disks. */
  public ManagedVolume add(ManagedVolume volume, List<NewDisk> disks) throws Refusal {
    if (disks.isEmpty()) {
      return volume;
    }
    requireStoppedOnDrbd9(volume);
    return withNewDisks(changeable(volume, true), disks, JobAction.JOIN_DISKS);
  }

  private ManagedVolume withNewDisks(ManagedVolume volume, List<NewDisk> disks, JobAction last)
      throws Refusal {
    ManagedVolume next = volume;
    for (NewDisk wanted : disks) {
      if (next.numbers().contains(wanted.number())) {
        throw new IllegalArgumentException(volume.name() + " already has disk " + wanted.number());
      }
      ManagedVolume disk =
          prepared(allocator(volume).allocateDisk(volume, wanted.number(), wanted.bytes()))
              .with(VerifyState.NONE);
      reserved.add(disk);
      temporary.add(disk);
      include(VolumePlans.newDisk(disk, wanted));
      completion.add(recording(volume, wanted.number()));
      next = next.withDisk(wanted.number(), disk);
    }
    completion.add(new JobStep(last, volume.name(), volume.nodes()));
    return planned(next);
  }

  public ManagedVolume grow(ManagedVolume volume, int number, long bytes, boolean libvirt)
      throws Refusal {
    ManagedVolume next = grown(volume, number, bytes);
    include(VolumePlans.grow(next, number, JobAction.RECORD_DISK, libvirt, true));
    return planned(next);
  }

  /** The whole job of {@code volume grow}, which grows disk 0. */
  JobPlan growJob(ManagedVolume volume, long bytes) throws Refusal {
    ManagedVolume next = grown(volume, 0, bytes);
    boolean libvirt =
        volume.fileSystem().isEmpty()
            && context.definitions().primitives().stream()
                .anyMatch(vm -> vm.agent().toString().equals(HypervisorType.LIBVIRT_AGENT));
    include(
        VolumePlans.grow(
            next, 0, JobAction.RECORD, libvirt, context.supports(Formats.REPLICA_SAFETY)));
    return new PlanBuilder(next.name())
        .add(preparation())
        .undoneBy(rollback)
        .add(completion)
        .plan(JobPlan.JobKind.GROW, List.of(next));
  }

  private ManagedVolume grown(ManagedVolume current, int number, long bytes) throws Refusal {
    ManagedVolume disk = current.disk(number);
    if (bytes < disk.bytes()) {
      throw Refusal.invalid(
          (number == 0 ? "" : "disk " + number + " of ")
              + "the volume '"
              + current.name()
              + "' has "
              + Sizes.rounded(disk.bytes())
              + " and cannot shrink to "
              + Sizes.rounded(bytes),
          "give the new total size, or put a plus sign before the size to add space");
    }
    NewVolumes.requireSize(bytes, Optional.empty());
    new SnapshotConflicts(context, current).requireNoneOfDisk(number, "grown");
    ManagedVolume volume = changeable(current, false);
    disk = volume.disk(number);
    long promoted =
        context.states(volume.name()).stream()
            .filter(ResourceStatus.State.PROMOTED::equals)
            .count();
    if (promoted < (volume.hasClusterFileSystem() ? 2 : 1)) {
      throw Preflight.notReady(
          "the volume '" + volume.name() + "' can grow only while it is promoted",
          Fix.hactl("explain", volume.name()));
    }
    SectorSizes sizes = new SectorSizes(preflight);
    for (ManagedVolume.Backing replica : disk.replicas()) {
      sizes.addGrowing(replica);
    }
    return volume.withDisk(number, allocator(volume).grow(disk, bytes));
  }

  /** Deletes the data of a disk (S14). The job must not also add a disk. */
  public ManagedVolume delete(ManagedVolume current, int number) throws Refusal {
    if (number == 0) {
      throw Refusal.invalid(
          "the first disk of '" + current.name() + "' can be deleted only with the whole volume",
          "detach the disk and keep its data, or remove the VM");
    }
    new SnapshotConflicts(context, current).requireNoneOfDisk(number, "deleted");
    requireStoppedOnDrbd9(current);
    ManagedVolume volume = changeable(current, true);
    ManagedVolume disk = volume.disk(number);
    temporary.add(disk);
    for (JobAction action :
        List.of(JobAction.DEMOTE_DISK, JobAction.UNLIST_DISK, JobAction.STOP_DISK)) {
      completion.add(new JobStep(action, volume.name(), volume.nodes()).onDisk(number));
    }
    completion.add(recording(volume, number));
    completion.add(new JobStep(JobAction.DELETE, disk.name(), disk.nodes()));
    completion.add(new JobStep(JobAction.FORGET, disk.name(), List.of()));
    return planned(volume.keepingDisks(other -> other != number));
  }

  /** The volumes to record when the job is accepted. */
  public List<ManagedVolume> reserved() {
    return List.copyOf(reserved);
  }

  /** For {@link JobPlan#volumes}. */
  public List<ManagedVolume> volumes() {
    return Stream.concat(result.stream(), temporary.stream()).toList();
  }

  /** The steps that {@link #rollback} can undo. */
  public List<JobStep> preparation() {
    return Stream.concat(preparation.stream(), dropping.stream()).toList();
  }

  public List<JobStep> rollback() {
    return List.copyOf(rollback);
  }

  /** The steps after the point of no return. */
  public List<JobStep> completion() {
    return List.copyOf(completion);
  }

  public ManagedVolume newVolume(
      StorageTarget target,
      ResourceId name,
      long bytes,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> port)
      throws Refusal {
    return prepared(new NewVolumes(preflight, target).allocate(name, bytes, fileSystem, port));
  }

  /** Checks the disks of a new volume, and schedules its verification. */
  private ManagedVolume prepared(ManagedVolume volume) throws Refusal {
    SectorSizes sizes = new SectorSizes(preflight);
    for (ManagedVolume.Backing replica : volume.replicas()) {
      sizes.addNew(replica);
    }
    return volume.with(VerifyState.monthly(context.at()));
  }

  void requireInSync(ManagedVolume volume) throws Refusal {
    requireNodes(volume);
    if (volume.nodes().stream().anyMatch(node -> !context.isInSync(volume.name(), node))) {
      throw Preflight.notReady(
          "the replicas of '" + volume.name() + "' are not both running, connected and up to date",
          Fix.hactl("volume", "show", volume.name()));
    }
  }

  /**
   * Returns the volume without any replica that would miss the change. The job drops that replica
   * as late as possible.
   */
  private ManagedVolume changeable(ManagedVolume volume, boolean mayBeStopped) throws Refusal {
    List<NodeName> nodes = preflight.available(volume.nodes());
    boolean stopped = mayBeStopped && context.isStopped(volume.name());
    if (nodes.size() > 1 || volume.hasClusterFileSystem()) {
      if (stopped) {
        requireNodes(volume);
      } else {
        requireInSync(volume);
      }
      return volume;
    }
    preflight.host(nodes.getFirst());
    if (!stopped || !volume.isSingle()) {
      new ReplicaRecords(context).requireCurrent(volume.name(), nodes.getFirst());
    }
    if (!volume.isSingle()) {
      dropping.add(new JobStep(JobAction.CHECK_ALONE, volume.name(), nodes));
      dropping.add(new JobStep(JobAction.DROP_REPLICA, volume.name(), List.of()));
    }
    // An earlier job may have dropped the replica, and failed at this step.
    JobStep removePeer = new JobStep(JobAction.REMOVE_PEER, volume.name(), nodes);
    if (!completion.contains(removePeer)) {
      completion.addFirst(removePeer);
    }
    return volume.onlyOn(nodes.getFirst());
  }

  /** DRBD 9 has one role for all disks. A change of its disks can then suspend the other disks. */
  private void requireStoppedOnDrbd9(ManagedVolume volume) throws Refusal {
    for (NodeName node : context.online(volume.nodes())) {
      if (context.isPromoted(volume.name(), node) && preflight.host(node).drbd9().isPresent()) {
        throw Preflight.notReady(
            "%s has DRBD 9, with which a disk cannot be added to or deleted from a promoted volume"
                .formatted(node),
            Fix.hactl("stop", volume.name())
                .after("stop the VM and its volume, and repeat the command"));
      }
    }
  }

  private void requireNodes(ManagedVolume volume) throws Refusal {
    for (NodeName node : volume.nodes()) {
      preflight.host(node);
    }
  }

  private NewVolumes allocator(ManagedVolume volume) throws Refusal {
    if (allocator.isEmpty()) {
      allocator = Optional.of(new NewVolumes(preflight, volume));
    }
    return allocator.get();
  }

  private static JobStep recording(ManagedVolume volume, int number) {
    return new JobStep(JobAction.RECORD_DISK, volume.name(), List.of()).onDisk(number);
  }

  private void include(VolumePlans part) {
    preparation.addAll(part.steps.subList(0, part.pointOfNoReturn));
    completion.addAll(part.steps.subList(part.pointOfNoReturn, part.steps.size()));
    rollback.addAll(0, part.rollback);
  }

  private ManagedVolume planned(ManagedVolume volume) {
    result = Optional.of(volume);
    return volume;
  }
}
