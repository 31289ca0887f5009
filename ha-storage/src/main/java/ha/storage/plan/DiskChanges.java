package ha.storage.plan;

import ha.api.Refusal;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Plans the changes that one job makes to the disks of one volume. Each method returns the volume
 * as it will be, which is the argument for the next call.
 *
 * <p>A new disk is a temporary volume until it is filled.
 */
public final class DiskChanges {
  private final JobContext context;
  private final Preflight preflight;
  private final List<ManagedVolume> reserved = new ArrayList<>();
  private final List<ManagedVolume> temporary = new ArrayList<>();
  private final List<JobStep> preparation = new ArrayList<>();
  private final List<JobStep> rollback = new ArrayList<>();
  private final List<JobStep> completion = new ArrayList<>();
  private Optional<DiskKind> kind = Optional.empty();
  private Optional<ManagedVolume> result = Optional.empty();

  /**
   * @param number one that the volume does not use
   * @param firmwareWriter present if the disk stores firmware state, which this node creates
   */
  public record NewDisk(
      int number, long bytes, Optional<DiskImage> image, Optional<NodeName> firmwareWriter) {
    public NewDisk(int number, long bytes, Optional<DiskImage> image) {
      this(number, bytes, image, Optional.empty());
    }

    /** The steps that write the content to the blank disk. */
    List<JobStep> filling(ManagedVolume disk) {
      return Stream.concat(
              firmwareWriter.stream()
                  .map(node -> new JobStep(JobAction.CREATE_FIRMWARE, disk.name(), List.of(node))),
              image.stream()
                  .map(file ->
                      new JobStep(
                          JobAction.COPY_IMAGE,
                          disk.name(),
                          List.of(file.node()),
                          Optional.empty(),
                          image)))
          .toList();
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
    kind = Optional.of(kindFor(target));
    NewDisk first = disks.getFirst();
    ManagedVolume volume = finish.apply(kind.get().allocate(name, first.bytes()));
    reserved.add(volume);
    include(kind.get().creation(volume, first));
    return withNewDisks(volume, disks.subList(1, disks.size()), true);
  }

  /** A disk for {@link #create} that gets every byte which the guest sees on another disk. */
  public NewDisk forCopy(StorageTarget target, int number, long nominal, long guestBytes)
      throws Refusal {
    return new NewDisk(number, kindFor(target).sizeForCopy(nominal, guestBytes), Optional.empty());
  }

  /** Call this at most once. Afterward, the new devices have the role of the other disks. */
  public ManagedVolume add(ManagedVolume volume, List<NewDisk> disks) throws Refusal {
    return disks.isEmpty() ? volume : withNewDisks(kindOf(volume).changeable(volume), disks, false);
  }

  private ManagedVolume withNewDisks(ManagedVolume volume, List<NewDisk> disks, boolean isNew)
      throws Refusal {
    ManagedVolume next = volume;
    for (NewDisk wanted : disks) {
      if (next.numbers().contains(wanted.number())) {
        throw new IllegalArgumentException(volume.name() + " already has disk " + wanted.number());
      }
      ManagedVolume disk = kindOf(volume).allocateDisk(volume, wanted.number(), wanted.bytes());
      reserved.add(disk);
      temporary.add(disk);
      include(kindOf(volume).creation(disk, wanted));
      completion.add(recording(volume, wanted.number()));
      next = next.withDisk(wanted.number(), disk);
    }
    completion.addAll(kindOf(volume).joining(volume, isNew));
    return planned(next);
  }

  public ManagedVolume grow(ManagedVolume volume, int number, long bytes, boolean libvirt)
      throws Refusal {
    ManagedVolume next = grown(volume, number, bytes);
    include(kindOf(volume).growth(next, number, JobAction.RECORD_DISK, libvirt));
    return planned(next);
  }

  /** The whole job of {@code volume grow}, which grows disk 0. */
  JobPlan growJob(ManagedVolume volume, long bytes) throws Refusal {
    ManagedVolume next = grown(volume, 0, bytes);
    boolean libvirt =
        volume.fileSystem().isEmpty()
            && context.definitions().primitives().stream()
                .anyMatch(vm -> vm.agent().toString().equals(HypervisorType.LIBVIRT_AGENT));
    include(kindOf(volume).growth(next, 0, JobAction.RECORD, libvirt));
    return new PlanBuilder(next.name())
        .add(preparation())
        .undoneBy(rollback)
        .add(completion())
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
    return kindOf(current).grown(current, number, bytes);
  }

  /** Deletes the data of a disk (S14). The job must not also add a disk. */
  public ManagedVolume delete(ManagedVolume current, int number) throws Refusal {
    if (number == 0) {
      throw Refusal.invalid(
          "the first disk of '" + current.name() + "' can be deleted only with the whole volume",
          "detach the disk and keep its data, or remove the VM");
    }
    new SnapshotConflicts(context, current).requireNoneOfDisk(number, "deleted");
    ManagedVolume volume = kindOf(current).changeable(current);
    ManagedVolume disk = volume.disk(number);
    temporary.add(disk);
    completion.addAll(kindOf(volume).leaving(volume, number));
    completion.add(recording(volume, number));
    completion.add(kindOf(volume).deletion(disk));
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
    return Stream.concat(
            preparation.stream(), kind.stream().flatMap(one -> one.beforeCommit().stream()))
        .toList();
  }

  public List<JobStep> rollback() {
    return List.copyOf(rollback);
  }

  /** The steps after the point of no return. */
  public List<JobStep> completion() {
    return Stream.concat(
            kind.stream().flatMap(one -> one.afterCommit().stream()), completion.stream())
        .toList();
  }

  public ManagedVolume newVolume(
      StorageTarget target,
      ResourceId name,
      long bytes,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> port)
      throws Refusal {
    return new ReplicatedDisks(preflight, target).allocate(name, bytes, fileSystem, port);
  }

  private DiskKind kindFor(StorageTarget target) throws Refusal {
    return target.fileSystem().isPresent()
        ? new FileDisks(preflight, new FileSystems(preflight).forNewDisks(target))
        : new ReplicatedDisks(preflight, target);
  }

  private DiskKind kindOf(ManagedVolume volume) {
    if (kind.isEmpty()) {
      kind =
          Optional.of(
              volume.hasFiles()
                  ? new FileDisks(preflight, volume.files().orElseThrow())
                  : new ReplicatedDisks(preflight, StorageTarget.DEFAULT));
    }
    return kind.get();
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
