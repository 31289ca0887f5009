package ha.vm.snapshot;

import ha.api.Refusal;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.api.VolumeError;
import ha.api.job.HostInventory.VolumeGroup;
import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.ledger.DiskOverlay;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeFiles;
import ha.storage.plan.FileSystems;
import ha.storage.plan.KnownVolumes;
import ha.storage.plan.Preflight;
import ha.storage.plan.SpaceAllocator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The steps that take and delete a snapshot of a volume. The plan must list the volume, and its
 * {@code JobDetail} must return {@code spec}.
 *
 * @param replicas the Primary, and both nodes if a Secondary stores the snapshot; for files, all
 *     online nodes
 * @param writers the nodes that create and delete it; one node does that for files
 */
public record SnapshotSteps(SnapshotSpec spec, List<NodeName> replicas, List<NodeName> writers) {
  /**
   * On the Secondary. The Primary is used if the Secondary is not up to date, has no space, or is
   * {@code avoided}. Files are read where their VM runs, unless that node is avoided.
   */
  public static SnapshotSteps temporary(
      Preflight preflight, ManagedVolume volume, Optional<NodeName> avoided) throws Refusal {
    List<NodeName> current = currentReplicas(preflight, volume);
    NodeName node = current.getFirst();
    if ((avoided.equals(Optional.of(node)) || shortage(preflight, volume, node, false).isPresent())
        && shortage(preflight, volume, current.getLast(), false).isEmpty()) {
      node = current.getLast();
    }
    return of(preflight, volume, Optional.empty(), List.of(node), current);
  }

  /** A temporary snapshot that this node reads. */
  public static SnapshotSteps on(Preflight preflight, ManagedVolume volume, NodeName node)
      throws Refusal {
    List<NodeName> current = currentReplicas(preflight, volume);
    if (!current.contains(node)) {
      throw Preflight.notReady(
          node
              + (volume.hasFiles()
                  ? " has not mounted the files of '"
                  : " has no current replica of '")
              + volume.name()
              + "'",
          Fix.advice("run the command on " + Phrases.any(current)));
    }
    return of(preflight, volume, Optional.empty(), List.of(node), current);
  }

  /** On every replica that is up to date. */
  static SnapshotSteps named(Preflight preflight, ManagedVolume volume, String name)
      throws Refusal {
    List<NodeName> current = currentReplicas(preflight, volume);
    return of(
        preflight,
        volume,
        Optional.of(name),
        volume.hasFiles() ? volume.nodes() : current,
        current);
  }

  private static SnapshotSteps of(
      Preflight preflight,
      ManagedVolume volume,
      Optional<String> name,
      List<NodeName> nodes,
      List<NodeName> current)
      throws Refusal {
    JobContext context = preflight.context();
    // A Secondary has every write only for as long as the Primary is connected to it (S15).
    List<NodeName> replicas =
        volume.hasFiles()
            ? context.online(volume.nodes())
            : current.stream().allMatch(node -> context.isPromoted(volume.name(), node))
                ? current
                : volume.nodes();
    for (NodeName node : replicas) {
      preflight.host(node);
    }
    for (NodeName node : nodes) {
      Optional<Refusal> full = shortage(preflight, volume, node, name.isPresent());
      if (full.isPresent()) {
        throw full.get();
      }
    }
    Optional<VmRecord> vm = KnownVolumes.vmOn(volume, context);
    for (DiskOverlay overlay :
        vm.map(one -> DiskOverlay.of(context.record(), one.name())).orElse(List.of())) {
      if (overlay.uuid().equals(vm.orElseThrow().uuid())) {
        throw Preflight.notReady(
            "a snapshot would be outdated, because " + overlay.text(),
            Fix.advice(
                "see \"Merge an external snapshot\" in docs/guides/vms/migrate-and-stop.md"));
      }
    }
    String id = SnapshotSpec.newId(name, Sha256.hex(volume.id() + " " + context.at()));
    return new SnapshotSteps(
        new SnapshotSpec(id, name, volume.name(), nodes.stream().sorted().toList(), vm),
        replicas.stream().sorted().toList(),
        volume.hasFiles() && name.isPresent()
            ? current.subList(0, 1)
            : nodes.stream().sorted().toList());
  }

  /** The node that stores a temporary snapshot. */
  public NodeName node() {
    return spec.nodes().getFirst();
  }

  /** The VM cannot migrate during these steps, and can afterward. */
  public List<JobStep> take() {
    return take(List.of(), List.of());
  }

  /** With further steps before and after the snapshot, during which the VM cannot migrate. */
  public List<JobStep> take(List<JobStep> before, List<JobStep> after) {
    List<JobStep> steps = new ArrayList<>();
    spec.vm().ifPresent(vm -> steps.add(new JobStep(JobAction.LOCK_VM, vm.name(), List.of())));
    steps.addAll(before);
    steps.add(new JobStep(JobAction.FREEZE_GUEST, spec.volume(), replicas));
    steps.add(new JobStep(JobAction.CREATE_SNAPSHOT, spec.volume(), writers));
    steps.add(new JobStep(JobAction.THAW_GUEST, spec.volume(), replicas));
    steps.addAll(after);
    spec.vm().ifPresent(vm -> steps.add(new JobStep(JobAction.UNLOCK_VM, vm.name(), List.of())));
    return steps;
  }

  public JobStep delete() {
    return new JobStep(JobAction.DELETE_SNAPSHOT, spec.volume(), writers);
  }

  /** Undoes any part of {@link #take}. */
  public List<JobStep> rollback() {
    return List.of(new JobStep(JobAction.CANCEL_FREEZE, spec.volume(), replicas), delete());
  }

  /** The replicas that have every write, the Secondary first. */
  private static List<NodeName> currentReplicas(Preflight preflight, ManagedVolume volume)
      throws Refusal {
    JobContext context = preflight.context();

    if (volume.halfWritten().isPresent()) {
      throw Preflight.notReady(
          "the volume '%s' is half written, because '%s' has not finished"
              .formatted(volume.name(), volume.halfWritten().get()),
          Fix.advice("repeat the rollback or the restore"));
    }
    if (volume.hasFiles()) {
      return mounting(preflight, volume);
    }
    List<NodeName> sources =
        ReplicaSet.lastReported(context.record(), volume.name(), context.members()).backupSources();
    List<NodeName> nodes =
        volume.nodes().stream()
            .filter(sources::contains)
            .sorted(Comparator.comparing(node -> context.isPromoted(volume.name(), node)))
            .toList();
    if (nodes.isEmpty()) {
      throw Preflight.notReady(
          "no running replica of '" + volume.name() + "' is known to be up to date",
          Fix.hactl("volume", "show", volume.name()));
    }
    return nodes;
  }

  /** The nodes that have mounted the files, starting with that of their VM. */
  private static List<NodeName> mounting(Preflight preflight, ManagedVolume volume) throws Refusal {
    JobContext context = preflight.context();
    VolumeFiles files = volume.files().orElseThrow();
    ResourceId vm =
        KnownVolumes.vmOn(volume, context)
            .map(VmRecord::name)
            .orElseThrow(() ->
                Preflight.notReady(
                    "no VM uses the files of '" + volume.name() + "'",
                    Fix.hactl("vm", "create", "NAME", "--volume", volume.name())));
    if (!files.hasReflinks() && !context.isStopped(vm)) {
      throw new Refusal(
          VolumeError.VM_MUST_BE_STOPPED,
          "%s must be stopped for a snapshot, because its disks are files on %s, which has no reflinks"
              .formatted(vm, files.type()),
          Fix.hactl("stop", vm));
    }
    return new FileSystems(preflight)
        .mountedOn(files).stream()
            .sorted(
                Comparator.comparing(
                    node -> context.state().apply(vm, node) != ResourceStatus.State.STARTED))
            .toList();
  }

  private static Optional<Refusal> shortage(
      Preflight preflight, ManagedVolume volume, NodeName node, boolean named) throws Refusal {
    if (volume.hasFiles()) {
      return Optional.empty(); // See FileSpace.
    }
    Map<String, Long> needed = new TreeMap<>();
    for (ManagedVolume disk : volume.disks()) {
      String name = disk.on(node).orElseThrow().volumeGroup();
      Optional<VolumeGroup> group = preflight.host(node).volumeGroup(name);
      long extent = group.map(VolumeGroup::extentBytes).orElse(SpaceAllocator.DEFAULT_EXTENT);
      long bytes =
          Math.ceilDiv(SnapshotSpec.initialBytes(named, disk.backingBytes()), extent) * extent;
      needed.merge(name, bytes, Long::sum);
    }
    for (Map.Entry<String, Long> group : needed.entrySet()) {
      long free =
          preflight.host(node).volumeGroup(group.getKey()).map(VolumeGroup::freeBytes).orElse(0L);
      if (free < group.getValue()) {
        return Optional.of(
            new Refusal(
                VolumeError.VOLUME_GROUP_FULL,
                "the volume group '%s' on %s has %s free, but a snapshot of '%s' needs %s"
                    .formatted(
                        group.getKey(),
                        node,
                        Sizes.rounded(free),
                        volume.name(),
                        Sizes.rounded(group.getValue())),
                Fix.advice(
                    "remove a snapshot or an unused volume"
                        + (named ? ", or make a backup instead" : "")),
                Fix.run("vgextend", group.getKey(), "/dev/DISK").after("add a disk on " + node)));
      }
    }
    return Optional.empty();
  }
}
