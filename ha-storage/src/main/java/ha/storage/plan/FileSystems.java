package ha.storage.plan;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.model.Formats;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.MountedFileSystem;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the file system for the disk files of a VM, and the nodes that have mounted it. */
public record FileSystems(Preflight preflight) {

  /** The place that a request names. */
  public VolumeFiles forNewDisks(StorageTarget target) throws Refusal {
    ResourceId name = target.fileSystem().orElseThrow();
    if (target.volumeGroup().isPresent() || !target.disks().isEmpty()) {
      throw Refusal.invalid(
          "files on a file system need no volume group and no blank disk",
          "omit --vg and the device, or omit --file-system");
    }
    Optional<ManagedVolume> volume = volume(name);
    if (volume.isPresent()) {
      new KnownVolumes(preflight).idle(volume.get().name());
    }
    ResourceId resource = volume.map(ManagedVolume::mountResource).orElse(name);
    MountedFileSystem mount =
        mounts()
            .filter(one -> one.resource().id().equals(resource) && one.ofCluster())
            .findFirst()
            .orElseThrow(() -> notShared(name));
    return place(mount, target);
  }

  /** The place of existing files, on any file system that the cluster mounts. */
  public VolumeFiles containing(String path) throws Refusal {
    MountedFileSystem mount =
        mounts()
            .filter(one -> one.disk().isPresent() && path.startsWith(one.directory() + "/"))
            .max(Comparator.comparing(one -> one.directory().length()))
            .orElseThrow(() ->
                new Refusal(
                    VolumeError.VM_UNSUPPORTED,
                    path
                        + " is neither a volume that the cluster has created, nor a file on a disk"
                        + " that it mounts",
                    Fix.advice("keep the VM as a resource, which continues to work")));
    return place(mount, StorageTarget.DEFAULT.on(Optional.of(mount.resource().id())));
  }

  private VolumeFiles place(MountedFileSystem mount, StorageTarget target) throws Refusal {
    if (!preflight.context().supports(Formats.DISK_FILES)) {
      throw new Refusal(ApiError.upgradeRequired("the disks of a VM cannot be files"));
    }
    // The path becomes part of a hypervisor's definition.
    if (!mount.directory().matches("(/[\\w.-]+)+") || mount.type().equals("auto")) {
      throw Refusal.invalid(
          "the resource '"
              + mount.resource().id()
              + "' needs a 'type', and a directory with only letters, digits and ._-/",
          "change it with hactl config edit");
    }
    Optional<ManagedVolume> volume = volume(mount.resource().id());
    SortedMap<NodeName, String> addresses = new TreeMap<>();
    for (NodeName node : preflight.wholePair(target)) {
      Optional<String> replicating =
          volume.map(one -> one.addresses().get(node)).filter(_ -> target.link().isEmpty());
      addresses.put(
          node,
          replicating.isPresent()
              ? replicating.get()
              : NewVolumes.address(preflight.host(node), target.link()));
    }
    return new VolumeFiles(
        mount.resource().id(), mount.directory(), mount.type(), addresses, new TreeMap<>());
  }

  /** Present if the target is a managed volume, which only these nodes can mount. */
  Optional<List<NodeName>> nodes(StorageTarget target) {
    return target.fileSystem().flatMap(this::volume).map(ManagedVolume::nodes);
  }

  /** The nodes that can run a step on the files now. Never empty. */
  public List<NodeName> mountedOn(VolumeFiles place) throws Refusal {
    JobContext context = preflight.context();
    List<NodeName> nodes =
        context.online(List.copyOf(place.addresses().keySet())).stream()
            .filter(
                node -> context.state().apply(place.mount(), node) == ResourceStatus.State.STARTED)
            .toList();
    if (nodes.isEmpty()) {
      throw Preflight.notReady(
          "no server has mounted " + place.directory(), Fix.hactl("explain", place.mount()));
    }
    for (NodeName node : nodes) {
      preflight.host(node);
    }
    return nodes;
  }

  public void requireMounted(VolumeFiles place, NodeName node) throws Refusal {
    List<NodeName> nodes = mountedOn(place);
    if (!nodes.contains(node)) {
      throw Preflight.notReady(
          node + " has not mounted " + place.directory(),
          Fix.advice("run the command on " + Phrases.any(nodes)));
    }
  }

  /** The managed volume with a file system, by its own name or by that of its mount. */
  private Optional<ManagedVolume> volume(ResourceId name) {
    return preflight.context().record().volumes().stream()
        .filter(one -> one.fileSystem().isPresent() && one.resources().contains(name))
        .findFirst();
  }

  private Stream<MountedFileSystem> mounts() {
    return preflight.context().definitions().primitives().stream()
        .flatMap(resource -> MountedFileSystem.of(resource).stream());
  }

  private Refusal notShared(ResourceId name) {
    List<ResourceId> known =
        mounts().filter(MountedFileSystem::ofCluster).map(one -> one.resource().id()).toList();
    return Refusal.invalid(
        "'" + name + "' is not an OCFS2 or GFS2 file system that the cluster mounts",
        known.isEmpty()
            ? "to create one, run: hactl volume create images --size SIZE --shared ocfs2 --mount"
                  + " /srv/images"
            : "use " + Phrases.any(known));
  }
}
