package ha.vm.plan;

import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobContext;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.MemoryBudget;
import ha.model.job.VmTarget;
import ha.model.vm.DiskImage;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmSpec;
import ha.storage.plan.Preflight;
import ha.storage.plan.SpaceAllocator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Chooses the two servers that store a new VM, if the cluster has more and the request names none.
 * A server's room is the number of such VMs for which it still has both disk space and memory.
 *
 * @param diskBytes the known sizes of the disks; that of an image may be missing
 * @param imageNodes the servers that must get a replica, because they have an image
 */
public record NewVmPair(
    Preflight preflight,
    long memoryBytes,
    long diskBytes,
    List<NodeName> imageNodes,
    PairCheck check) {
  private static final long MIN_DISK_BYTES = 1L << 30;

  /** Refuses two servers that could not run the VM. */
  @FunctionalInterface
  public interface PairCheck {
    void require(List<NodeName> pair) throws Refusal;
  }

  private record ServerRoom(NodeName node, double disks, double guests) {
    /** Memory can be overcommitted, but a disk that does not fit cannot be created. */
    static final Comparator<ServerRoom> MOST_FIRST =
        Comparator.comparing((ServerRoom room) -> room.disks() >= 1)
            .thenComparingDouble(room -> Math.min(room.disks(), room.guests()))
            .thenComparingDouble(ServerRoom::disks)
            .reversed();
  }

  /** For a VM whose settings are known. */
  public static NewVmPair of(Preflight preflight, VmSpec spec) {
    return new NewVmPair(
        preflight,
        spec.memoryBytes(),
        spec.disks().stream().mapToLong(disk -> spec.diskBytes(disk).orElse(0L)).sum(),
        spec.disks().stream().flatMap(disk -> spec.imageNode(disk).stream()).toList(),
        pair -> {
          VmHosts hosts = new VmHosts(preflight, pair, Optional.of(spec.hypervisor()));
          hosts.requireMemory(spec.memoryBytes());
          var _ = hosts.platform(spec.cpuModel());
          for (String network : spec.networks()) {
            hosts.bridge(Optional.of(spec.bridge(network)));
          }
          for (String disk : spec.disks()) {
            if (spec.image(disk).isPresent()) {
              var _ = hosts.image(spec, disk);
            }
          }
          if (spec.iso().isPresent()) {
            hosts.requireIso(spec.iso().get());
          }
        });
  }

  /** The request with the chosen servers. */
  static VolumeRequest.CreateVm completed(Preflight preflight, VolumeRequest.CreateVm request) {
    if (request.volume().isPresent()) {
      return request;
    }
    NewVmPair choice =
        new NewVmPair(
            preflight,
            request.memoryBytes(),
            request.diskBytes().orElse(0L),
            request
                .image()
                .filter(image -> !LibraryImage.isName(image.path()))
                .map(DiskImage::node)
                .stream()
                .toList(),
            pair -> {
              VmHosts hosts = new VmHosts(preflight, pair, request.hypervisor());
              hosts.requireMemory(request.memoryBytes());
              hosts.bridge(request.bridge());
              var _ = hosts.platform(request.cpuModel());
              if (request.iso().isPresent()) {
                hosts.requireIso(request.iso().get());
              }
            });
    return new VolumeRequest.CreateVm(
        request.name(),
        request.memoryBytes(),
        request.cpus(),
        request.image(),
        request.iso(),
        request.volume(),
        request.diskBytes(),
        choice.completed(
            request.target(), Optional.ofNullable(request.settings().get(VmSpec.START_ON))),
        request.hypervisor(),
        request.bridge(),
        request.cpuModel(),
        request.cloudInit(),
        request.setUpSsh(),
        request.start(),
        request.settings());
  }

  /**
   * The target with the chosen servers. If no pair is suitable, it has the one with the most room,
   * for which the planner then reports the cause.
   *
   * @param startOn the server on which the VM is to start
   */
  public StorageTarget completed(StorageTarget target, Optional<String> startOn) {
    List<NodeName> servers = preflight.context().definitions().servers();
    if (servers.size() < 3 || !target.nodes().isEmpty() || target.fileSystem().isPresent()) {
      return target;
    }
    List<NodeName> ranked =
        servers.stream()
            .map(node -> room(node, target))
            .sorted(ServerRoom.MOST_FIRST)
            .map(ServerRoom::node)
            .toList();
    List<NodeName> required =
        servers.stream()
            .filter(node ->
                imageNodes.contains(node)
                    || startOn.equals(Optional.of(node.value()))
                    || target.disks().containsKey(node.value())
                    || target.volumeGroups().containsKey(node.value()))
            .toList();

    // A pair has the room of its fuller server.
    List<List<NodeName>> pairs = new ArrayList<>();
    for (int fuller = 1; fuller < ranked.size(); fuller++) {
      for (NodeName other : ranked.subList(0, fuller)) {
        pairs.add(Stream.of(other, ranked.get(fuller)).sorted().toList());
      }
    }
    pairs.removeIf(pair -> !pair.containsAll(required));
    return new StorageTarget(
        pairs.stream()
            .filter(this::isSuitable)
            .findFirst()
            .or(() -> pairs.stream().findFirst())
            .orElse(List.of()),
        target.volumeGroup(),
        target.disks(),
        target.link());
  }

  private boolean isSuitable(List<NodeName> pair) {
    try {
      check.require(pair);
      return true;
    } catch (Refusal e) {
      return false;
    }
  }

  /** A server that is unavailable, or has no usable volume group, comes last. */
  private ServerRoom room(NodeName node, StorageTarget target) {
    JobContext context = preflight.context();
    try {
      HostInventory host = preflight.host(node);
      double disks =
          (double) SpaceAllocator.freeBytes(host, target, context.record().volumes())
              / Math.max(MIN_DISK_BYTES, diskBytes);
      double guests = (double) freeMemory(host) / Math.max(1, memoryBytes);
      return new ServerRoom(node, disks, context.isOnStandby(node) ? -Double.MAX_VALUE : guests);
    } catch (Refusal e) {
      return new ServerRoom(node, 0, Double.NEGATIVE_INFINITY);
    }
  }

  /** After a failover, a server runs all VMs of which it has a replica. */
  private long freeMemory(HostInventory host) {
    JobContext context = preflight.context();
    long capacity =
        new MemoryBudget(context.definitions(), context.record().attributes())
            .capacity(host.node())
            .or(() -> host.vm().flatMap(VmHost::facts).map(VmHost.HypervisorFacts::memoryBytes))
            .orElse(0L);
    Map<ResourceId, Long> needs = new TreeMap<>();
    Stream.concat(
            context.record().vms().stream()
                .filter(vm -> context.definitions().vms().containsKey(vm.name())),
            context
                .record()
                .activeJobs()
                .flatMap(job -> job.plan().target().flatMap(VmTarget::record).stream()))
        .filter(vm ->
            context
                .record()
                .volume(vm.volume())
                .filter(volume -> volume.nodes().contains(host.node()))
                .isPresent())
        .forEach(vm -> needs.put(vm.name(), vm.spec().memoryBytes()));
    return capacity - needs.values().stream().mapToLong(Long::longValue).sum();
  }
}
