package ha.api.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.PatchDetail;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A request to create, change or measure a volume, or to create or change a VM. Sizes are in bytes.
 */
public sealed interface VolumeRequest {
  /**
   * Where new logical volumes go.
   *
   * @param nodes the two nodes; may be empty if the cluster has only two
   * @param volumeGroup absent: the only one on each node, or the one that the cluster has created.
   *     Either a name, or a comma-separated list in which {@code NODE=NAME} applies to one node
   * @param disks blank disks on which to create a volume group, by node; the key {@code *} means
   *     all nodes
   * @param link the index of the cluster link that replicates; absent: the last one
   * @param fileSystem for a VM whose disks are files: a volume with a cluster file system, or the
   *     resource that mounts one
   */
  record StorageTarget(
      List<NodeName> nodes,
      Optional<String> volumeGroup,
      SortedMap<String, String> disks,
      Optional<Integer> link,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ResourceId> fileSystem) {
    public static final String ALL_NODES = "*";
    public static final StorageTarget DEFAULT =
        new StorageTarget(List.of(), Optional.empty(), new TreeMap<>(), Optional.empty());

    public StorageTarget {
      nodes = List.copyOf(nodes);
      disks = FixedMap.copyOf(disks);
    }

    public StorageTarget(
        List<NodeName> nodes,
        Optional<String> volumeGroup,
        SortedMap<String, String> disks,
        Optional<Integer> link) {
      this(nodes, volumeGroup, disks, link, Optional.empty());
    }

    public StorageTarget on(Optional<ResourceId> mount) {
      return new StorageTarget(nodes, volumeGroup, disks, link, mount);
    }

    /** By node, like {@link #disks}. LVM allows neither a comma nor an equals sign in a name. */
    public SortedMap<String, String> volumeGroups() {
      SortedMap<String, String> byNode = new TreeMap<>();
      for (String entry : volumeGroup.map(all -> List.of(all.split(",", -1))).orElse(List.of())) {
        int equals = entry.indexOf('=');
        byNode.put(
            equals < 0 ? ALL_NODES : entry.substring(0, equals), entry.substring(equals + 1));
      }
      return byNode;
    }

    public Optional<String> volumeGroupOn(NodeName node) {
      SortedMap<String, String> byNode = volumeGroups();
      return Optional.ofNullable(byNode.getOrDefault(node.value(), byNode.get(ALL_NODES)));
    }

    /** Present if one name applies to all nodes. */
    public Optional<String> commonVolumeGroup() {
      SortedMap<String, String> byNode = volumeGroups();
      return Optional.ofNullable(byNode.get(ALL_NODES)).filter(_ -> byNode.size() == 1);
    }

    public Optional<String> disk(NodeName node) {
      return Optional.ofNullable(disks.getOrDefault(node.value(), disks.get(ALL_NODES)));
    }
  }

  default StorageTarget target() {
    return StorageTarget.DEFAULT;
  }

  default Optional<String> mountPoint() {
    return Optional.empty();
  }

  /** True if the job must not go ahead without a node that is off, and may only be rebooting. */
  default boolean needsAllNodes() {
    return false;
  }

  default Optional<VmHost.VmQuery> vmQuery() {
    return Optional.empty();
  }

  record CreateVolume(
      ResourceId name,
      long bytes,
      StorageTarget target,
      Optional<VolumeFileSystem> fileSystem,
      Optional<Integer> port)
      implements VolumeRequest {
    @Override
    public Optional<String> mountPoint() {
      return fileSystem.map(VolumeFileSystem::directory);
    }
  }

  /**
   * Exactly one of {@code image}, {@code iso} and {@code volume} must be present.
   *
   * @param iso the name of a library image, or the path of a medium that both nodes have
   * @param volume an existing volume, which is used as it is
   * @param diskBytes absent: the size of the disk in the image
   * @param hypervisor absent: Xen in a dom0, otherwise KVM
   * @param bridge absent: the only one that both nodes have
   * @param cpuModel absent: the most capable one that both nodes support
   * @param settings further keys of the section {@code vms}, by paths such as {@code xen-type}
   */
  record CreateVm(
      ResourceId name,
      long memoryBytes,
      int cpus,
      Optional<DiskImage> image,
      Optional<String> iso,
      Optional<ResourceId> volume,
      Optional<Long> diskBytes,
      StorageTarget target,
      Optional<HypervisorType> hypervisor,
      Optional<String> bridge,
      Optional<String> cpuModel,
      Optional<CloudInitSettings> cloudInit,
      boolean setUpSsh,
      boolean start,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> settings)
      implements VolumeRequest {
    public CreateVm {
      settings = FixedMap.copyOf(settings);
    }

    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return Optional.of(
          new VmHost.VmQuery(
              hypervisor,
              image,
              setting("iso").or(() -> iso),
              cloudInit.isPresent(),
              setting("cpu-model").or(() -> cpuModel),
              furtherImages(),
              setting("xen-type"),
              Optional.empty()));
    }

    private Optional<String> setting(String key) {
      return Optional.ofNullable(settings.get(key));
    }

    /** The images that {@link #settings} give to further disks, by disk. */
    private SortedMap<String, DiskImage> furtherImages() {
      VmSpec spec = new VmSpec(List.of(), List.of(), false, settings);
      SortedMap<String, DiskImage> images = new TreeMap<>();
      for (String key : settings.keySet()) {
        if (key.matches("disks\\.[^.]+\\.image")) {
          String disk = key.split("\\.", -1)[1];
          image
              .flatMap(first -> spec.diskImage(disk, first.node()))
              .ifPresent(file -> images.put(disk, file));
        }
      }
      return images;
    }
  }

  /** A request about a VM. */
  sealed interface VmRequest extends VolumeRequest {
    ResourceId name();
  }

  /**
   * Makes a VM match its entry in the section {@code vms}. The answer has the job that is already
   * doing that, or no job if nothing differs.
   *
   * @param yaml only for a dry run: the configuration to use instead of the active one
   * @param automatic if true, a failed job is not repeated, and a refusal is recorded as a job
   */
  record ApplyVm(ResourceId name, Optional<String> yaml, boolean automatic) implements VmRequest {
    @Override
    public boolean needsAllNodes() {
      return automatic;
    }
  }

  /**
   * Changes a VM and its entry in the section {@code vms}.
   *
   * @param set new values, by paths such as {@code memory} or {@code disks.data.size}
   * @param unset the paths of values, disks or networks to remove
   * @param deleteDisk destroys the data of this disk, which must be detached or in {@code unset}
   * @param restart restarts a running VM, so that no change stays pending
   */
  record ChangeVm(
      ResourceId name,
      SortedMap<String, String> set,
      List<String> unset,
      Optional<String> deleteDisk,
      boolean restart)
      implements VmRequest {
    public ChangeVm {
      set = FixedMap.copyOf(set);
      unset = List.copyOf(unset);
    }

    public static ChangeVm of(ResourceId name, Map<String, String> set, List<String> unset) {
      return new ChangeVm(name, new TreeMap<>(set), unset, Optional.empty(), false);
    }
  }

  /**
   * Moves a Xen VM, or one that an older {@code hactl vm create} has made, to the section {@code
   * vms}.
   */
  record ConvertVm(ResourceId name) implements VmRequest {}

  /** {@code yaml} is the revision {@code base} with a resource for the guest on {@code node}. */
  record AdoptVm(ResourceId name, NodeName node, long base, String yaml) implements VmRequest {}

  /** Destroys the volumes with these IDs. A name could have been reused since the confirmation. */
  record RemoveVm(ResourceId name, List<String> deleteVolumes) implements VmRequest {
    public RemoveVm {
      deleteVolumes = List.copyOf(deleteVolumes);
    }
  }

  /** A request about the snapshots of a VM. */
  sealed interface SnapshotRequest extends VolumeRequest {}

  record CreateSnapshot(ResourceId name, String snapshot) implements SnapshotRequest {}

  /**
   * Destroys all that the VM has written since the snapshot.
   *
   * @param id if present, the snapshot must have it; a name can be reused after the confirmation
   * @param includeDetached also overwrite the disks that were detached at the time of the snapshot
   */
  record RollBackSnapshot(
      ResourceId name,
      String snapshot,
      Optional<String> id,
      boolean keepSettings,
      Optional<Boolean> includeDetached)
      implements SnapshotRequest {
    public RollBackSnapshot(
        ResourceId name, String snapshot, Optional<String> id, boolean keepSettings) {
      this(name, snapshot, id, keepSettings, Optional.empty());
    }
  }

  record RemoveSnapshot(ResourceId name, String snapshot) implements SnapshotRequest {}

  /** Starts no job. A daemon reports that its copy of a snapshot of a volume is invalid or gone. */
  record ReportLostSnapshot(ResourceId name, String id, NodeName node) implements SnapshotRequest {}

  /** A request about the backup repository. */
  sealed interface BackupRequest extends VolumeRequest {}

  /** With {@code automatic}, a lasting refusal is recorded as a failed backup. */
  record RunBackup(
      SubjectKind kind,
      String name,
      boolean automatic,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> full)
      implements BackupRequest {
    public RunBackup(SubjectKind kind, String name, boolean automatic) {
      this(kind, name, automatic, Optional.empty());
    }
  }

  /**
   * Applies the retention rules, or deletes only the backup with the full ID {@code remove}, and
   * those in {@code alsoRemove}.
   */
  record PruneBackups(
      Optional<String> remove,
      boolean automatic,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> alsoRemove)
      implements BackupRequest {
    public PruneBackups {
      alsoRemove = List.copyOf(alsoRemove);
    }

    public PruneBackups(Optional<String> remove, boolean automatic) {
      this(remove, automatic, List.of());
    }
  }

  /** Removes the damaged data from the repository. */
  record RepairBackups() implements BackupRequest {}

  /** Starts no job. Records since when each VM, volume and node needs backups. */
  record TrackBackups() implements BackupRequest {}

  /** A request that reads a backup. {@code backup} is its full ID. */
  sealed interface RestoreRequest extends VolumeRequest {
    String backup();
  }

  /**
   * Creates a VM, or a volume with a file system, from a backup.
   *
   * @param settings replace the VM's saved settings, by paths such as {@code memory}
   * @param mount absent: the volume's saved directory
   * @param start absent: the VM is added as stopped
   */
  record RestoreAsNew(
      ResourceId name,
      String backup,
      BackupManifest manifest,
      StorageTarget target,
      SortedMap<String, String> settings,
      Optional<String> bridge,
      Optional<String> mount,
      Optional<Boolean> start)
      implements RestoreRequest {
    public RestoreAsNew {
      settings = FixedMap.copyOf(settings);
    }

    @Override
    public Optional<String> mountPoint() {
      return mount.or(() ->
          manifest.volume().flatMap(ManagedVolume::fileSystem).map(VolumeFileSystem::directory));
    }

    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return manifest
          .vm()
          .map(vm ->
              new VmHost.VmQuery(
                  Stream.of(HypervisorType.values())
                      .filter(type -> type.text().equals(settings.get("hypervisor")))
                      .findFirst()
                      .or(() -> Optional.of(vm.hypervisor())),
                  Optional.empty(),
                  setting("iso").or(vm.spec()::iso),
                  manifest.volume().flatMap(ManagedVolume::seed).isPresent(),
                  setting("cpu-model").or(vm.spec()::cpuModel),
                  new TreeMap<>(),
                  setting("xen-type").or(() -> Optional.of(vm.platform().machineType())),
                  Optional.empty()));
    }

    private Optional<String> setting(String key) {
      return Optional.ofNullable(settings.get(key));
    }
  }

  /**
   * Destroys the current data of a VM, or of a volume with a file system.
   *
   * @param volumeId of the volume to overwrite; a name can be reused after the confirmation
   */
  record RestoreInPlace(
      ResourceId name,
      String backup,
      BackupManifest manifest,
      String volumeId,
      boolean keepSettings)
      implements RestoreRequest {}

  /**
   * Verifies the checksums of a backup, and boots it if it contains a VM.
   *
   * @param node absent: a server that does not run the VM
   * @param boot absent: as {@code test-skip-boot} sets it
   */
  record TestRestore(
      BackupSubject subject, String backup, Optional<NodeName> node, Optional<Boolean> boot)
      implements RestoreRequest {}

  /** A request about the image library. */
  sealed interface ImageRequest extends VolumeRequest {
    String name();
  }

  /**
   * Adds a file of {@code node} to the library. Exactly one of {@code path} and {@code upload} must
   * be present.
   *
   * @param sha256 if present, the file must have this checksum
   */
  record AddImage(
      String name,
      NodeName node,
      Optional<String> path,
      Optional<UploadedFile> upload,
      Optional<String> sha256,
      boolean setUpSsh)
      implements ImageRequest {}

  /** A file that a node has received. {@code id} is absent in a dry run before the upload. */
  record UploadedFile(Optional<String> id, long bytes) {}

  record RemoveImage(String name) implements ImageRequest {}

  /**
   * A daemon reports that its file differs from the cluster state.
   *
   * @param present whether the node has a file with the image's name and size
   */
  record SyncImage(String name, NodeName node, boolean present) implements ImageRequest {}

  /**
   * Takes these servers down in this order. An empty list means all servers, and the one that
   * receives the request is last.
   */
  record PatchServers(List<NodeName> nodes, PatchDetail.PatchMode mode) implements VolumeRequest {
    public PatchServers {
      nodes = List.copyOf(nodes);
    }

    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return Optional.of(
          new VmHost.VmQuery(Optional.empty(), Optional.empty(), Optional.empty(), false));
    }
  }

  /**
   * Replaces a server, and powers it off first if it is online. If that replacement is already
   * active, the answer has its job, which tries its volumes again.
   *
   * @param disk the blank data disk of the new server
   */
  record ReplaceServer(NodeName node, Optional<String> disk) implements VolumeRequest {
    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return Optional.of(
          new VmHost.VmQuery(Optional.empty(), Optional.empty(), Optional.empty(), false));
    }
  }

  /**
   * Starts no job. Gives the place of the replaced server to one with another name. {@code yaml} is
   * the revision {@code base} with that name, and with {@code votes: 0}.
   */
  record AdmitSuccessor(NodeName node, long base, String yaml) implements VolumeRequest {}

  /** The leader's request for one volume of the active replacement. */
  record ContinueReplacement(ResourceId name, StorageTarget target) implements VolumeRequest {}

  /**
   * Tests two servers with a temporary VM.
   *
   * @param last the server that is powered off last, because a person follows the job there
   * @param powerOff false omits the tests that can power off a server
   * @param acceptRisk runs those tests although other resources are running
   * @param cables adds the tests in which a person pulls cables
   */
  record RunDrill(
      StorageTarget target,
      Optional<HypervisorType> hypervisor,
      Optional<String> bridge,
      Optional<NodeName> last,
      boolean powerOff,
      boolean acceptRisk,
      boolean cables)
      implements VolumeRequest {
    @Override
    public Optional<VmHost.VmQuery> vmQuery() {
      return Optional.of(VmHost.VmQuery.forBiosGuest(hypervisor));
    }
  }

  /** The leader's request to return the VMs that a standby has moved off this server. */
  record ReturnVms(NodeName node) implements VolumeRequest {}

  /** Evens out the load by live migration. The receiving daemon fills in {@code cpu}. */
  record BalanceVms(Optional<CpuUsage> cpu) implements VolumeRequest {}

  /**
   * The measured CPU load.
   *
   * @param usedShares the average share of its own CPUs that each VM has used, from 0 to 1
   */
  record CpuUsage(SortedMap<NodeName, Long> serverCpus, SortedMap<ResourceId, Double> usedShares) {
    public CpuUsage {
      serverCpus = FixedMap.copyOf(serverCpus);
      usedShares = FixedMap.copyOf(usedShares);
    }
  }

  /** Rehearses a failover. An answer without a job has the cause as a warning. */
  record Rehearse() implements VolumeRequest {}

  /**
   * Creates the VM {@code name} as a copy of {@code original}.
   *
   * @param snapshot absent: the current disks
   * @param start absent: the copy starts if cloud-init gives it an address of its own
   */
  record CloneVm(
      ResourceId original,
      ResourceId name,
      Optional<String> snapshot,
      SortedMap<String, String> settings,
      Optional<Boolean> start)
      implements VolumeRequest {
    public CloneVm {
      settings = FixedMap.copyOf(settings);
    }
  }

  /** Renames a stopped VM. */
  record RenameVm(ResourceId name, ResourceId newName) implements VolumeRequest {}

  /** Copies a VM to a directory of {@code node}. */
  record ExportVm(ResourceId name, NodeName node, String directory) implements VolumeRequest {}

  /** Sets up SSH for live migration between the two nodes of a volume. */
  record SetUpSsh(ResourceId name) implements VolumeRequest {}

  /** Starts no job. A daemon reports the new address of the link that replicates a volume. */
  record ChangeReplicaAddress(ResourceId name, NodeName node, String address)
      implements VolumeRequest {}

  record GrowVolume(ResourceId name, long bytes) implements VolumeRequest {}

  record VerifyVolume(ResourceId name) implements VolumeRequest {}

  /**
   * Overwrites the differing blocks of the Secondary. {@code keep}, if present, must be the
   * Primary.
   */
  record RepairVolume(ResourceId name, Optional<NodeName> keep) implements VolumeRequest {}

  /** Starts no job. An absent schedule ends the scheduled verifications. */
  record ScheduleVerify(ResourceId name, Optional<VerifyState.VerifySchedule> schedule)
      implements VolumeRequest {}

  /**
   * Starts no job. Gives an upgraded cluster the defaults of a new one.
   *
   * @param previewed the keys of the defaults whose effects the owner has seen
   */
  record ConfirmDefaults(List<String> previewed) implements VolumeRequest {
    public ConfirmDefaults {
      previewed = List.copyOf(previewed);
    }
  }

  /** Destroys the replica on {@code node} after its replacement is in sync. */
  record ReplaceDisk(ResourceId name, NodeName node, StorageTarget target)
      implements VolumeRequest {}

  /**
   * Gives a volume a second replica, and prepares that node for the volume's VM. Destroys the old
   * replicas with the volume's name on that node.
   *
   * @param node may be absent if there is only one choice
   */
  record ReplicateVolume(ResourceId name, Optional<NodeName> node, StorageTarget target)
      implements VolumeRequest {}

  /** Destroys both replicas. */
  record RemoveVolume(ResourceId name) implements VolumeRequest {}

  /** {@code bytes} is the size of each scratch volume. */
  record BenchVolumes(
      long bytes, StorageTarget target, Duration testDuration, boolean clusterFileSystem)
      implements VolumeRequest {}
}
