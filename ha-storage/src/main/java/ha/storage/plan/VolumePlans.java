package ha.storage.plan;

import static ha.model.job.JobAction.ADD_RESOURCES;
import static ha.model.job.JobAction.ATTACH;
import static ha.model.job.JobAction.CLEAR_FAILURES;
import static ha.model.job.JobAction.CONFIGURE_OCFS2;
import static ha.model.job.JobAction.CONNECT;
import static ha.model.job.JobAction.COPY_IMAGE;
import static ha.model.job.JobAction.CREATE_FILE_SYSTEM;
import static ha.model.job.JobAction.CREATE_LOGICAL_VOLUME;
import static ha.model.job.JobAction.CREATE_METADATA;
import static ha.model.job.JobAction.CREATE_VOLUME_GROUP;
import static ha.model.job.JobAction.DELETE;
import static ha.model.job.JobAction.DELETE_REPLACED;
import static ha.model.job.JobAction.DISCARD_CONFIGURATION;
import static ha.model.job.JobAction.DISCARD_LOGICAL_VOLUME;
import static ha.model.job.JobAction.DISCONNECT;
import static ha.model.job.JobAction.EXTEND;
import static ha.model.job.JobAction.FORGET;
import static ha.model.job.JobAction.GROW_FILE_SYSTEM;
import static ha.model.job.JobAction.INITIALIZE;
import static ha.model.job.JobAction.MEASURE_BOTH_DIRECTIONS;
import static ha.model.job.JobAction.MEASURE_DISK;
import static ha.model.job.JobAction.MEASURE_FILE_SYSTEM;
import static ha.model.job.JobAction.MEASURE_ONE_WRITER;
import static ha.model.job.JobAction.MEASURE_TWO_WRITERS;
import static ha.model.job.JobAction.PROTECT;
import static ha.model.job.JobAction.RECORD;
import static ha.model.job.JobAction.RECORD_VERIFICATION;
import static ha.model.job.JobAction.REMOVE_RESOURCES;
import static ha.model.job.JobAction.RESIZE;
import static ha.model.job.JobAction.RESIZE_GUEST_DISK;
import static ha.model.job.JobAction.RESTART_RESOURCES;
import static ha.model.job.JobAction.STOP_RESOURCES;
import static ha.model.job.JobAction.VERIFY;
import static ha.model.job.JobAction.WAIT_UNTIL_STARTED;
import static ha.model.job.JobAction.WAIT_UNTIL_SYNCED;
import static ha.model.job.JobAction.WRITE_CONFIGURATION;
import static ha.model.job.JobAction.WRITE_SEED;
import static ha.model.job.JobAction.ZERO;

import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.vm.DiskImage;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steps of each kind of job. docs/guides/operations/jobs.md explains why a crash at any step is
 * safe.
 */
public final class VolumePlans {
  private static final List<NodeName> LEADER = List.of();

  public final List<JobStep> steps = new ArrayList<>();
  public final List<JobStep> rollback = new ArrayList<>();
  int pointOfNoReturn;

  private VolumePlans() {}

  /** {@code content} are the steps that write to the new volume before the cluster uses it. */
  public static JobPlan create(ManagedVolume volume, boolean configureOcfs2, JobStep... content) {
    VolumePlans plan = new VolumePlans();
    plan.fill(volume);
    plan.steps.addAll(List.of(content));
    plan.handOver(volume, configureOcfs2);
    return plan.of(JobKind.CREATE, volume);
  }

  private void handOver(ManagedVolume volume, boolean configureOcfs2) {
    prepareForCluster(volume);
    rollback.addAll(discard(volume));
    pointOfNoReturn = steps.size();
    addIf(configureOcfs2, CONFIGURE_OCFS2, volume, volume.nodes());
    add(PROTECT, volume, volume.nodes());
    add(ADD_RESOURCES, volume, LEADER);
    add(WAIT_UNTIL_STARTED, volume, LEADER);
  }

  private void fill(ManagedVolume volume) {
    allocate(volume, volume.nodes());
    addIf(volume.seed().isPresent(), WRITE_SEED, volume, volume.nodes());
    add(ZERO, volume, volume.nodes());
    connect(volume);
  }

  /** Leaves two equal replicas that DRBD does not use yet. */
  static VolumePlans newDisk(ManagedVolume disk, DiskChanges.NewDisk content) {
    VolumePlans plan = new VolumePlans();
    plan.fill(disk);
    content
        .firmwareWriter()
        .ifPresent(node -> plan.add(JobAction.CREATE_FIRMWARE, disk, List.of(node)));
    Optional<DiskImage> image = content.image();
    image.ifPresent(file ->
        plan.steps.add(
            new JobStep(COPY_IMAGE, disk.name(), List.of(file.node()), Optional.empty(), image)));
    plan.add(JobAction.UNCONFIGURE, disk, disk.nodes());
    plan.rollback.addAll(discard(disk));
    plan.pointOfNoReturn = plan.steps.size();
    plan.add(PROTECT, disk, disk.nodes());
    return plan;
  }

  /** The last replica of {@code volume} is the new one. */
  static JobPlan addReplica(ManagedVolume volume) {
    VolumePlans plan = new VolumePlans();
    List<NodeName> node = List.of(volume.nodes().getLast());
    plan.addEmptyReplica(volume, node);
    plan.addIf(volume.seed().isPresent(), WRITE_SEED, volume, node);
    plan.add(WRITE_CONFIGURATION, volume, node);
    plan.add(JobAction.ADD_REPLICA, volume, LEADER);
    plan.steps.addAll(synchronize(volume).steps());
    plan.addPerDisk(DELETE_REPLACED, volume, node);
    return plan.of(JobKind.REPLICATE, volume);
  }

  static JobPlan synchronize(ManagedVolume volume) {
    VolumePlans plan = new VolumePlans();
    plan.add(JobAction.ADD_PEER, volume, first(volume));
    plan.add(WAIT_UNTIL_SYNCED, volume, first(volume));
    return plan.of(JobKind.REPLICATE, volume);
  }

  private void addEmptyReplica(ManagedVolume volume, List<NodeName> node) {
    allocate(volume, node);
    addPerDisk(CREATE_METADATA, volume, node);
    volume
        .numbers()
        .reversed()
        .forEach(disk -> rollback.add(step(DISCARD_LOGICAL_VOLUME, volume, disk, node)));
    pointOfNoReturn = steps.size();
    addPerDisk(PROTECT, volume, node);
  }

  /** {@code recording} is the leader's step that records the new size. */
  static VolumePlans grow(
      ManagedVolume volume, int disk, JobAction recording, boolean libvirt, boolean upgraded) {
    VolumePlans plan = new VolumePlans();
    List<NodeName> primary = volume.hasClusterFileSystem() ? first(volume) : volume.nodes();
    if (upgraded) {
      plan.add(JobAction.ZERO_NEW_SPACE, volume, volume.nodes());
      plan.rollback.add(step(JobAction.DISCARD_NEW_SPACE, volume, disk, volume.nodes()));
      plan.pointOfNoReturn = plan.steps.size();
      volume.nodes().forEach(node -> plan.add(JobAction.APPEND_NEW_SPACE, volume, List.of(node)));
      volume.nodes().forEach(node -> plan.add(JobAction.USE_NEW_SPACE, volume, List.of(node)));
    } else {
      plan.add(EXTEND, volume, volume.nodes());
      plan.add(RESIZE, volume, primary);
    }
    plan.add(recording, volume, LEADER);
    plan.addIf(!volume.isSingle(), WAIT_UNTIL_SYNCED, volume, first(volume));
    plan.addIf(volume.fileSystem().isPresent(), GROW_FILE_SYSTEM, volume, primary);
    plan.addIf(libvirt, RESIZE_GUEST_DISK, volume, volume.nodes());
    plan.steps.replaceAll(step -> step(step.action(), volume, disk, step.nodes()));
    return plan;
  }

  static JobPlan verify(ManagedVolume volume) {
    VolumePlans plan = new VolumePlans();
    plan.addVerification(volume);
    return plan.of(JobKind.VERIFY, volume);
  }

  private void addVerification(ManagedVolume volume) {
    add(VERIFY, volume, first(volume));
    add(RECORD_VERIFICATION, volume, LEADER);
  }

  static JobPlan repair(ManagedVolume volume, NodeName secondary) {
    VolumePlans plan = new VolumePlans();
    plan.add(JobAction.REPAIR, volume, List.of(secondary));
    plan.addVerification(volume);
    return plan.of(JobKind.REPAIR, volume);
  }

  /**
   * {@code pvmove} can skip unreadable blocks without an error, so DRBD verifies before and after
   * it.
   */
  static JobPlan moveDisk(ManagedVolume volume, ManagedVolume.Backing moved) {
    VolumePlans plan = new VolumePlans();
    List<NodeName> node = List.of(moved.node());
    plan.add(VERIFY, volume, first(volume));
    plan.addIf(moved.disk().isPresent(), JobAction.ADD_DISK, volume, node);
    plan.addPerDisk(JobAction.MOVE, volume, node);
    plan.add(RECORD, volume, LEADER);
    plan.add(WAIT_UNTIL_SYNCED, volume, node);
    plan.addVerification(volume);
    return plan.of(JobKind.REPLACE_DISK, volume);
  }

  /** The old logical volume is deleted last, because it may be the only other copy of the data. */
  static JobPlan replaceDisk(
      ManagedVolume volume,
      ManagedVolume.Backing old,
      boolean configureOcfs2,
      boolean inSync,
      boolean newAddresses) {
    VolumePlans plan = new VolumePlans();
    List<NodeName> node = List.of(old.node());
    // Before replacing a healthy replica, verify that the other one is readable.
    plan.addIf(inSync, VERIFY, volume, first(volume));
    plan.addEmptyReplica(volume, node);
    plan.addIf(configureOcfs2, CONFIGURE_OCFS2, volume, node);
    plan.addIf(volume.seed().isPresent(), WRITE_SEED, volume, node);
    plan.add(WRITE_CONFIGURATION, volume, volume.nodes());
    plan.add(RECORD, volume, LEADER);
    plan.addPerDisk(ATTACH, volume, node);
    plan.addIf(newAddresses, JobAction.CHANGE_ADDRESSES, volume, volume.nodes());
    plan.add(CLEAR_FAILURES, volume, LEADER);
    plan.add(WAIT_UNTIL_SYNCED, volume, node);
    if (inSync) {
      plan.addVerification(volume);
    }
    plan.addPerDisk(DELETE_REPLACED, volume, node);
    return plan.builder(volume).replacing(old).plan(JobKind.REPLACE_DISK, List.of(volume));
  }

  /** {@code nodes} are those of the volume's nodes that are still in the cluster. */
  static JobPlan remove(ManagedVolume volume, List<NodeName> nodes, boolean leavesReplica) {
    VolumePlans plan = new VolumePlans();
    if (!volume.isOldReplica()) {
      plan.steps.addAll(withdraw(volume));
      plan.rollback.add(new JobStep(RESTART_RESOURCES, volume.name(), LEADER));
    }
    plan.pointOfNoReturn = plan.steps.size();
    plan.addIf(leavesReplica, JobAction.DROP_REPLICA, volume, LEADER);
    plan.addIf(!nodes.isEmpty(), DELETE, volume, nodes);
    plan.add(FORGET, volume, LEADER);
    return plan.of(JobKind.REMOVE, volume);
  }

  /**
   * The first two volumes are never cluster resources. An optional third has the cluster file
   * system, which needs the cluster's fencing like any other.
   */
  static JobPlan bench(List<ManagedVolume> volumes, Duration testDuration, boolean configureOcfs2) {
    VolumePlans plan = new VolumePlans();
    ManagedVolume one = volumes.getFirst();
    volumes.forEach(volume -> plan.allocate(volume, volume.nodes()));
    plan.add(MEASURE_DISK, one, one.nodes());
    volumes.forEach(plan::connect);
    plan.add(MEASURE_ONE_WRITER, one, first(one));
    plan.add(MEASURE_TWO_WRITERS, one, one.nodes());
    plan.add(MEASURE_BOTH_DIRECTIONS, one, one.nodes());
    ManagedVolume last = volumes.getLast();
    if (last.hasClusterFileSystem()) {
      plan.prepareForCluster(last);
      plan.addIf(configureOcfs2, CONFIGURE_OCFS2, last, last.nodes());
      plan.add(ADD_RESOURCES, last, LEADER);
      plan.add(WAIT_UNTIL_STARTED, last, LEADER);
      plan.add(MEASURE_FILE_SYSTEM, last, last.nodes());
      plan.rollback.addAll(withdraw(last));
    }
    volumes.reversed().forEach(volume -> plan.rollback.addAll(discard(volume)));
    plan.pointOfNoReturn = plan.steps.size();
    plan.steps.addAll(plan.rollback);
    return plan.builder(one).testingFor(testDuration).plan(JobKind.BENCH, volumes);
  }

  private void allocate(ManagedVolume volume, List<NodeName> nodes) {
    List<NodeName> withDisk =
        nodes.stream().filter(node -> volume.on(node).orElseThrow().disk().isPresent()).toList();
    addIf(!withDisk.isEmpty(), CREATE_VOLUME_GROUP, volume, withDisk);
    addPerDisk(CREATE_LOGICAL_VOLUME, volume, nodes);
  }

  private void connect(ManagedVolume volume) {
    add(CREATE_METADATA, volume, volume.nodes());
    addIf(!volume.isSingle(), CONNECT, volume, volume.nodes());
    add(volume.isSingle() ? JobAction.INITIALIZE_SINGLE : INITIALIZE, volume, first(volume));
  }

  private void prepareForCluster(ManagedVolume volume) {
    addIf(volume.fileSystem().isPresent(), CREATE_FILE_SYSTEM, volume, first(volume));
    add(DISCONNECT, volume, volume.nodes());
    add(WRITE_CONFIGURATION, volume, volume.nodes());
  }

  private static List<JobStep> withdraw(ManagedVolume volume) {
    return List.of(
        new JobStep(STOP_RESOURCES, volume.name(), LEADER),
        new JobStep(REMOVE_RESOURCES, volume.name(), LEADER));
  }

  private static List<JobStep> discard(ManagedVolume volume) {
    return List.of(
        new JobStep(DISCARD_CONFIGURATION, volume.name(), volume.nodes()),
        new JobStep(DISCARD_LOGICAL_VOLUME, volume.name(), volume.nodes()),
        new JobStep(FORGET, volume.name(), LEADER));
  }

  private static List<NodeName> first(ManagedVolume volume) {
    return List.of(volume.nodes().getFirst());
  }

  private void add(JobAction action, ManagedVolume volume, List<NodeName> nodes) {
    steps.add(new JobStep(action, volume.name(), nodes));
  }

  private void addPerDisk(JobAction action, ManagedVolume volume, List<NodeName> nodes) {
    volume.numbers().forEach(disk -> steps.add(step(action, volume, disk, nodes)));
  }

  private static JobStep step(
      JobAction action, ManagedVolume volume, int disk, List<NodeName> nodes) {
    JobStep step = new JobStep(action, volume.name(), nodes);
    return volume.extraDisks().isEmpty() ? step : step.onDisk(disk);
  }

  private void addIf(boolean needed, JobAction action, ManagedVolume volume, List<NodeName> nodes) {
    if (needed) {
      add(action, volume, nodes);
    }
  }

  private JobPlan of(JobKind kind, ManagedVolume volume) {
    return builder(volume).plan(kind, List.of(volume));
  }

  private PlanBuilder builder(ManagedVolume volume) {
    return new PlanBuilder(volume.name())
        .add(steps.subList(0, pointOfNoReturn))
        .undoneBy(rollback)
        .add(steps.subList(pointOfNoReturn, steps.size()));
  }
}
