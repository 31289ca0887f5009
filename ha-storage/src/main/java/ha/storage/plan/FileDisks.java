package ha.storage.plan;

import ha.api.Refusal;
import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.vm.FirmwareVolume;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import ha.storage.host.DiskFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Disks that are raw files. One node changes them for all. {@link FileSpace} checks the space. */
record FileDisks(Preflight preflight, VolumeFiles place) implements DiskKind {

  @Override
  public ManagedVolume allocate(ResourceId name, long bytes) throws Refusal {
    NewVolumes.requireName(preflight.context(), name);
    NewVolumes.requireSize(bytes, Optional.empty());
    return file(name, bytes);
  }

  @Override
  public ManagedVolume allocateDisk(ManagedVolume owner, int number, long bytes) throws Refusal {
    return file(NewVolumes.diskName(preflight.context(), owner, number, bytes), bytes);
  }

  private ManagedVolume file(ResourceId name, long bytes) {
    return ManagedVolume.ofFile(
        name, NewVolumes.newId(preflight.context(), name), aligned(bytes), place);
  }

  /** Direct I/O needs whole blocks. */
  private static long aligned(long bytes) {
    return Math.ceilDiv(bytes, DiskFile.ALIGNMENT) * DiskFile.ALIGNMENT;
  }

  /** The configuration has whole MiB. */
  @Override
  public long sizeForCopy(long nominal, long guestBytes) {
    return nominal == FirmwareVolume.NVRAM_BYTES
        ? nominal
        : Math.ceilDiv(guestBytes, 1L << 20) << 20;
  }

  @Override
  public VolumePlans creation(ManagedVolume disk, DiskChanges.NewDisk content) throws Refusal {
    VolumePlans plan = new VolumePlans();
    plan.steps.addAll(seedStep(JobAction.WRITE_SEED, disk));
    plan.steps.add(new JobStep(JobAction.CREATE_FILE, disk.name(), writer()));
    for (JobStep filling : content.filling(disk)) {
      new FileSystems(preflight).requireMounted(place, filling.nodes().getFirst());
      plan.steps.add(filling);
    }
    plan.pointOfNoReturn = plan.steps.size();
    plan.rollback.addAll(removal(disk));
    plan.rollback.add(new JobStep(JobAction.FORGET, disk.name(), List.of()));
    return plan;
  }

  @Override
  public List<JobStep> joining(ManagedVolume volume, boolean isNew) {
    return List.of();
  }

  @Override
  public ManagedVolume changeable(ManagedVolume volume) {
    return volume;
  }

  @Override
  public ManagedVolume grown(ManagedVolume volume, int number, long bytes) {
    return volume.withDisk(number, volume.disk(number).withSize(aligned(bytes), aligned(bytes)));
  }

  @Override
  public VolumePlans growth(ManagedVolume grown, int number, JobAction recording, boolean libvirt)
      throws Refusal {
    VolumePlans plan = new VolumePlans();
    plan.steps.add(new JobStep(JobAction.GROW_FILE, grown.name(), writer()).onDisk(number));
    plan.steps.add(new JobStep(recording, grown.name(), List.of()).onDisk(number));
    plan.steps.add(
        new JobStep(JobAction.RESIZE_GUEST_FILE, grown.name(), mounted()).onDisk(number));
    return plan;
  }

  @Override
  public List<JobStep> leaving(ManagedVolume volume, int number) {
    return List.of();
  }

  @Override
  public JobStep deletion(ManagedVolume disk) throws Refusal {
    return new JobStep(JobAction.DELETE_FILES, disk.name(), mounted());
  }

  List<JobStep> removal(ManagedVolume volume) throws Refusal {
    List<JobStep> steps = new ArrayList<>(seedStep(JobAction.DELETE_SEED, volume));
    if (!isAbandoned()) {
      steps.add(deletion(volume));
    }
    return steps;
  }

  /** The record of files can outlast their file system, which may be beyond repair. */
  boolean isAbandoned() {
    JobContext context = preflight.context();
    return !context.defines(place.mount())
        || (context.isStopRequested(place.mount()) && context.isStopped(place.mount()));
  }

  /** A node that is offline writes the seed when it returns. */
  private List<JobStep> seedStep(JobAction action, ManagedVolume volume) {
    List<NodeName> online = preflight.context().online(volume.nodes());
    return volume.seed().isEmpty() || online.isEmpty()
        ? List.of()
        : List.of(new JobStep(action, volume.name(), online));
  }

  private List<NodeName> writer() throws Refusal {
    return mounted().subList(0, 1);
  }

  private List<NodeName> mounted() throws Refusal {
    return new FileSystems(preflight).mountedOn(place);
  }
}
