package ha.storage.plan;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.api.job.VolumeRequest;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.job.ReplicaMove;
import ha.model.message.Fix;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.storage.job.ReplicaRecords;
import ha.storage.job.VolumeResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans {@code volume replicate} for one volume. Repeating the request continues a failed job. */
public record VolumeReplication(
    JobContext context,
    Preflight preflight,
    VolumeRequest.ReplicateVolume request,
    JobDraft draft) {
  /** Empty if the volume is stopped, or is in sync and has no VM. */
  public Optional<JobPlan> plan() throws Refusal {

    List<NodeName> servers = context.definitions().servers();
    if (request.node().filter(node -> !servers.contains(node)).isPresent()) {
      throw Refusal.invalid(
          "'" + request.node().get() + "' is not one of the nodes that can run resources",
          "use --node " + Phrases.any(servers));
    }
    ManagedVolume volume = new KnownVolumes(preflight).idle(request.name());
    if (volume.hasFiles()) {
      return Optional.empty(); // The volume of their file system has the replicas.
    }
    List<NodeName> holders = volume.nodes().stream().filter(servers::contains).toList();
    if (holders.size() == 1) {
      return Optional.of(addReplica(volume, holders.getFirst()));
    }
    if (request.node().filter(node -> !holders.contains(node)).isPresent()) {
      throw Refusal.invalid(
          "'%s' already has its replicas on %s".formatted(volume.name(), Phrases.all(holders)),
          "to move the replica of a VM, run: hactl vm set VM storage.nodes=%s,%s"
              .formatted(holders.getFirst(), request.node().get()));
    }
    for (ManagedVolume.Backing replica : volume.replicas()) {
      if (size(replica).isEmpty() && request.node().orElse(replica.node()).equals(replica.node())) {
        preflight.host(replica.node());
        var replace =
            new VolumeRequest.ReplaceDisk(volume.name(), replica.node(), request.target());
        return Optional.of(
            job(
                List.of(),
                new DiskReplacement(context, preflight, replace, draft.warnings).plan(volume),
                List.of()));
      }
    }
    boolean stopped = context.isStopped(volume.name());
    boolean inSync = context.replicas(volume.name()).isRedundant();
    if (stopped || (inSync && KnownVolumes.vmOn(volume, context).isEmpty())) {
      return Optional.empty();
    }
    for (NodeName node : holders) {
      preflight.host(node);
    }
    return Optional.of(job(List.of(), VolumePlans.synchronize(volume), List.of()));
  }

  /**
   * Plans a move. It deletes nothing, because a change of the configuration can cause it (S14).
   *
   * @param recording the leader's steps that record the move for the volume's user
   */
  public JobPlan move(ManagedVolume volume, ReplicaMove move, List<JobStep> recording)
      throws Refusal {
    for (NodeName node : List.of(move.kept(), move.to())) {
      if (preflight.host(node).drbd9().isPresent()) {
        throw Refusal.invalid(
            "a volume with one replica needs the kernel's DRBD 8.4, but " + node + " has DRBD 9",
            "back up the VM, and restore it with --nodes");
      }
    }
    List<ManagedVolume> leftovers =
        new KnownVolumes(preflight).oldReplicas(volume.name(), move.to());
    if (!leftovers.isEmpty()) {
      throw Preflight.notReady(
          move.to() + " still has an old replica of " + volume.name(),
          Fix.hactl("volume", "remove", leftovers.getFirst().name()).after("to delete it, run"));
    }
    boolean inSync = context.replicas(volume.name()).isRedundant();
    if (!inSync) {
      new ReplicaRecords(context).requireCurrent(volume.name(), move.kept());
    }
    Optional<NodeName> from =
        move.from().filter(node -> context.definitions().nodes().containsKey(node));
    if (from.isPresent() && !context.isConfirmedOff(from.get())) {
      preflight.host(from.get());
    }
    if (move.from().isPresent()) {
      new SnapshotConflicts(context, volume).requireCopiesBesides(move.from().get());
    }
    requireSuitable(volume, move.to(), List.of());
    ManagedVolume next = allocated(volume.onlyOn(move.kept()), move.to(), List.of());
    var _ =
        context
            .configuration()
            .entries(new VolumeResources(context, next).allowedOnReplicas(), draft.author(), "");
    return VolumePlans.moveReplica(
        next,
        move.from().isPresent(),
        from.map(node -> volume.oldReplica(node, draft.nextJob())),
        inSync,
        recording);
  }

  private void requireSuitable(ManagedVolume volume, NodeName node, List<ManagedVolume> old)
      throws Refusal {
    HostInventory host = preflight.storageHost(node, volume.fileSystem());
    if (volume.seed().isPresent()) {
      Preflight.requirePrograms(host, List.of("xorrisofs"));
    }
    requireFreeNumbers(volume, host, old);
  }

  private JobPlan addReplica(ManagedVolume volume, NodeName source) throws Refusal {
    if (volume.hasClusterFileSystem()) {
      throw Refusal.invalid(
          "a cluster file system cannot move to a node with another name",
          "give the new server the name of the old one");
    }
    NodeName node = destination(volume, source);
    preflight.host(source);
    new ReplicaRecords(context).requireCurrent(volume.name(), source);
    List<JobStep> before = new ArrayList<>();
    if (!volume.isSingle()) {
      before.add(new JobStep(JobAction.CHECK_ALONE, volume.name(), List.of(source)));
      before.add(new JobStep(JobAction.DROP_REPLICA, volume.name(), List.of()));
    }
    before.add(new JobStep(JobAction.REMOVE_PEER, volume.name(), List.of(source)));
    KnownVolumes known = new KnownVolumes(preflight);
    List<ManagedVolume> old = known.oldReplicas(volume.name(), node);
    for (ManagedVolume replica : old) {
      known.requireNoJob(replica);
      before.addAll(known.removal(replica).steps());
    }

    requireSuitable(volume, node, old);
    Optional<ManagedVolume> moved =
        old.isEmpty() ? withMovedDisk(volume, source, node) : Optional.empty();
    ManagedVolume next =
        moved.isPresent() ? moved.get() : allocated(volume.onlyOn(source), node, old);
    draft.check(new VolumeResources(context, next).allowedOnReplicas());
    return job(before, VolumePlans.addReplica(next, moved.isPresent()), old);
  }

  /**
   * Present if the node has the data disk of the removed server. DRBD then copies only the changes.
   */
  private Optional<ManagedVolume> withMovedDisk(
      ManagedVolume volume, NodeName source, NodeName node) throws Refusal {
    if (volume.isSingle()) {
      return Optional.empty();
    }
    String address =
        NewVolumes.address(
            preflight.storageHost(node, volume.fileSystem()),
            link(volume.on(source).orElseThrow()));
    ManagedVolume next = volume.onlyOn(source);
    for (int number : volume.numbers()) {
      ManagedVolume disk = volume.disk(number);
      ManagedVolume.Backing former = disk.peerOf(disk.on(source).orElseThrow());
      var found =
          new ManagedVolume.Backing(
              node, address, former.volumeGroup(), former.logicalVolume(), Optional.empty());
      if (size(found).orElse(0L) < disk.backingBytes()) {
        return Optional.empty();
      }
      next = next.withDisk(number, next.disk(number).with(found));
    }
    return Optional.of(next);
  }

  private Optional<Integer> link(ManagedVolume.Backing source) throws Refusal {
    int used = preflight.host(source.node()).addresses().indexOf(source.address());
    return request.target().link().or(() -> Optional.of(used).filter(index -> index >= 0));
  }

  private NodeName destination(ManagedVolume volume, NodeName source) throws Refusal {
    List<NodeName> allowed =
        KnownVolumes.vmOn(volume, context)
            .map(vm -> context.definitions().vms().get(vm.name()))
            .map(VmSpec::storageNodes)
            .orElse(List.of());
    List<NodeName> others =
        (allowed.isEmpty() ? context.definitions().servers() : allowed)
            .stream().filter(node -> !node.equals(source)).toList();
    if (others.isEmpty()) {
      throw Refusal.invalid(
          "the cluster has only one server", "to add the second one, run: hactl init");
    }
    if (request.node().map(source::equals).orElse(others.size() > 1)) {
      throw Refusal.invalid(
          "'" + volume.name() + "' is on " + source + ", and needs a node for its second replica",
          "use --node " + Phrases.any(others));
    }
    NodeName node = request.node().orElse(others.getFirst());
    preflight.host(node);
    Preflight.requireDisksOn(request.target(), List.of(node));

    if (!allowed.isEmpty() && !allowed.contains(node)) {
      throw Refusal.invalid(
          "'storage.nodes' of the VM on '" + volume.name() + "' does not list " + node,
          "run: hactl vm set VM storage.nodes=%s,%s".formatted(source, node));
    }
    return node;
  }

  private ManagedVolume allocated(ManagedVolume volume, NodeName node, List<ManagedVolume> old)
      throws Refusal {
    HostInventory host = preflight.storageHost(node, volume.fileSystem());
    SpaceAllocator space = SpaceAllocator.of(host, request.target(), context.record().volumes());
    old.stream()
        .flatMap(replica -> replica.disks().stream())
        .forEach(disk -> space.release(disk.replicas().getFirst()));
    HostInventory source = preflight.host(volume.nodes().getFirst());
    Optional<Integer> link = link(volume.replicas().getFirst());
    ManagedVolume next = volume;
    for (int number : volume.numbers()) {
      ManagedVolume disk = volume.disk(number);
      ManagedVolume.Backing own =
          disk.replicas().getFirst().withAddress(NewVolumes.address(source, link));
      // An interrupted growth may have left the replica larger than the cluster state says.
      long bytes = size(own).orElse(disk.backingBytes());
      ManagedVolume.Backing fresh =
          space.allocate(disk.name(), bytes, NewVolumes.address(host, link));
      SectorSizes sizes = new SectorSizes(preflight);
      sizes.addExisting(own);
      sizes.addNew(fresh);
      next = next.withDisk(number, disk.with(own).with(fresh).withSize(disk.bytes(), bytes));
    }
    return next;
  }

  /**
   * A file with the volume's name may be from a failed job. The step that writes it checks its ID.
   */
  private static void requireFreeNumbers(
      ManagedVolume volume, HostInventory host, List<ManagedVolume> old) throws Refusal {
    if (old.isEmpty()
        && !host.drbdResources().contains(volume.name().value())
        && (host.ports().contains(volume.port())
            || volume.disks().stream().anyMatch(disk -> host.minors().contains(disk.minor())))) {
      throw new Refusal(
          VolumeError.VOLUME_HOST_UNSUITABLE,
          "%s already uses TCP port %d or a DRBD device of '%s'"
              .formatted(host.node(), volume.port(), volume.name()),
          Fix.advice("remove the program or the DRBD resource that uses it"));
    }
  }

  private Optional<Long> size(ManagedVolume.Backing replica) throws Refusal {
    return preflight
        .host(replica.node())
        .volumeGroup(replica.volumeGroup())
        .map(group -> group.logicalVolumes().get(replica.logicalVolume()));
  }

  private static JobPlan job(List<JobStep> before, JobPlan copy, List<ManagedVolume> old) {
    ManagedVolume volume = copy.volumes().getFirst();
    return new PlanBuilder(volume.name())
        .add(before)
        .then(copy)
        .plan(JobPlan.JobKind.REPLICATE, Stream.concat(Stream.of(volume), old.stream()).toList());
  }
}
