package ha.vm;

import ha.host.domain.RunningVm;
import ha.host.domain.StartSettings;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.ReplicaMove;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.FirmwareVolume;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.vm.VmAllocator.DiskSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the VM that the user wants with the VM that exists. No change deletes data.
 *
 * @param record absent for a new VM
 * @param volume absent if it must be created
 */
public record VmPlanner(
    ResourceId name, VmSpec spec, Optional<VmRecord> record, Optional<ManagedVolume> volume) {
  public static final String MOVE_UNSUPPORTED = "a VM cannot change its 'storage.nodes'";

  /** A removed VM leaves its record with its volume, and the next VM on that volume inherits it. */
  public static VmPlanner of(ResourceId name, VmSpec spec, TypedVms state) {
    Optional<ManagedVolume> volume =
        state.volumes().stream().filter(one -> one.name().equals(spec.volume(name))).findFirst();
    Optional<VmRecord> record =
        volume
            .flatMap(own ->
                state.vms().stream().filter(vm -> vm.volumeId().equals(own.id())).findFirst())
            .filter(vm -> vm.hypervisor() == spec.hypervisor())
            .filter(vm -> vm.name().equals(name) || spec.existingVolume().isPresent());
    return new VmPlanner(
        name,
        spec,
        record,
        volume.filter(_ -> record.isPresent() || spec.existingVolume().isPresent()));
  }

  /** The configured VMs whose records are missing or have other settings. */
  public static List<ResourceId> unapplied(Definitions definitions, ClusterRecord cluster) {
    List<ResourceId> names = new ArrayList<>();
    definitions
        .vms()
        .forEach((name, spec) -> {
          if (cluster.vm(name).filter(vm -> vm.spec().equals(spec)).isEmpty()) {
            names.add(name);
          }
        });
    return names;
  }

  /** True if the spec asks for a restart, and a running guest would have pending changes. */
  public static boolean restarts(ResourceId name, VmSpec spec, ClusterRecord cluster) {
    VmRecord vm = cluster.vm(name).orElse(null);
    if (vm == null || spec.restartSerial() <= vm.spec().restartSerial()) {
      return false;
    }
    return !StartSettings.of(spec).equals(StartSettings.of(vm.spec()))
        || cluster.attributes().values().stream()
            .flatMap(values ->
                Optional.ofNullable(values.get(RunningVm.attribute(name)))
                    .flatMap(RunningVm::parse)
                    .stream())
            .anyMatch(guest -> !guest.pending(vm).isEmpty());
  }

  public boolean createsVm() {
    return record.filter(vm -> vm.name().equals(name)).isEmpty();
  }

  /** Empty if the VM is as configured, or if only the notation differs. */
  public List<VmChange> changes() throws InvalidVmException {
    requireSameFileSystem();
    Optional<ReplicaMove> move = move();
    List<VmChange> changes = new ArrayList<>();
    if (createsVm()) {
      changes.add(new VmChange.VmCreation());
    }
    addDisks(changes);
    firmwareNumbers()
        .forEach(
            (firmware, number) -> changes.add(new VmChange.FirmwareCreation(firmware, number)));
    if (record.isPresent()) {
      addRemovals(record.get(), changes);
      addSettings(record.get(), changes);
    }
    for (String network : spec.networks()) {
      if (record.map(VmRecord::spec).filter(old -> hasSameNetwork(old, network)).isEmpty()) {
        String tag = spec.vlan(network).map(vlan -> " with VLAN " + vlan.tag()).orElse("");
        changes.add(new VmChange.NetworkChange(network, Optional.of(spec.bridge(network) + tag)));
      }
    }
    if (move.isPresent()) {
      requireOnlyMove(changes);
      changes.remove(new VmChange.IneffectiveChange("storage.volume-group"));
      changes.addFirst(new VmChange.ServerChange(move.get()));
    }
    return changes;
  }

  /** The record after the changes. {@code storage} already has the new disks. */
  public VmRecord result(ManagedVolume storage, VmPlatform platform, List<VmRecord> others)
      throws InvalidVmException {
    Map<String, DiskSource> sources = new TreeMap<>();
    numbers()
        .forEach((disk, number) ->
            sources.put(disk, new DiskSource(number, storage.disk(number).device())));
    firmwareNumbers()
        .forEach((firmware, number) ->
            sources.put(
                firmware.deviceName(), new DiskSource(number, storage.disk(number).device())));
    if (record.isEmpty()) {
      return VmAllocator.create(name, spec, platform, storage, sources, others).withComplete(true);
    }
    VmRecord old = record.get();
    VmRecord named =
        new VmRecord(
            name,
            old.uuid(),
            platform,
            old.volume(),
            old.volumeId(),
            old.devices(),
            old.spec(),
            old.convertedFrom(),
            true);
    return VmAllocator.update(named, spec, sources, others);
  }

  private Map<String, Integer> numbers() {
    List<Integer> existing = volume.map(ManagedVolume::numbers).orElse(List.of());
    int unused = firstUnused(List.of());
    Iterator<Integer> free =
        Stream.concat(
                existing.stream().filter(_ -> record.isEmpty()),
                IntStream.range(unused, unused + spec.disks().size()).boxed())
            .iterator();
    Map<String, Integer> numbers = new LinkedHashMap<>();
    for (String disk : spec.disksInBootOrder()) {
      numbers.put(disk, device(disk).flatMap(VmDevice::volumeNumber).orElseGet(free::next));
    }
    return numbers;
  }

  /** The numbers of the firmware volumes that the VM does not have yet. */
  private Map<FirmwareVolume, Integer> firmwareNumbers() {
    int unused = firstUnused(numbers().values());
    Map<FirmwareVolume, Integer> numbers = new LinkedHashMap<>();
    for (FirmwareVolume firmware : FirmwareVolume.neededBy(spec)) {
      if (record.flatMap(vm -> vm.stored(firmware.deviceName())).isEmpty()) {
        numbers.put(firmware, unused + numbers.size());
      }
    }
    return numbers;
  }

  private int firstUnused(Collection<Integer> planned) {
    List<Integer> used = new ArrayList<>(planned);
    volume.ifPresent(existing -> used.addAll(existing.numbers()));
    record.ifPresent(vm -> vm.stored().forEach(one -> used.add(one.volumeNumber().orElseThrow())));
    return used.stream().max(Integer::compare).orElse(-1) + 1;
  }

  private Optional<VmDevice> device(String disk) {
    return record.flatMap(vm -> vm.disk(disk));
  }

  private void addDisks(List<VmChange> changes) throws InvalidVmException {
    for (Map.Entry<String, Integer> entry : numbers().entrySet()) {
      String disk = entry.getKey();
      int number = entry.getValue();
      if (volume.isPresent() && volume.get().numbers().contains(number)) {
        addExistingDisk(disk, number, volume.get().disk(number).bytes(), changes);
      } else if (device(disk).isPresent()) {
        throw new InvalidVmException(
            "the data of the disk '" + disk + "' was deleted; use another name for a new disk");
      } else if (spec.diskBytes(disk).isEmpty() && spec.image(disk).isEmpty()) {
        throw new InvalidVmException("the new disk '" + disk + "' needs a size or an image");
      } else {
        changes.add(
            new VmChange.DiskCreation(disk, number, spec.diskBytes(disk), spec.image(disk)));
      }
    }
  }

  private void addExistingDisk(String disk, int number, long bytes, List<VmChange> changes) {
    if (device(disk).map(VmDevice::detached).orElse(true)) {
      changes.add(new VmChange.DiskAttachment(disk, number));
    }
    if (spec.image(disk).isPresent()
        && !spec.image(disk).equals(record.flatMap(vm -> vm.spec().image(disk)))) {
      changes.add(new VmChange.IneffectiveChange("disks." + disk + ".image"));
    }
    long wanted = spec.diskBytes(disk).orElse(bytes);
    // After "hactl volume grow", the disk is larger than its unchanged setting.
    long minimum = record.flatMap(vm -> vm.spec().diskBytes(disk)).orElse(bytes);
    if (wanted > bytes) {
      changes.add(new VmChange.DiskGrowth(disk, number, wanted));
    } else if (wanted < bytes && wanted != minimum) {
      changes.add(new VmChange.SizeKept(disk, bytes));
    }
  }

  private void addRemovals(VmRecord old, List<VmChange> changes) throws InvalidVmException {
    for (VmDevice disk : old.attached(DeviceType.DISK)) {
      if (spec.disks().contains(disk.name())) {
        continue;
      }
      if (disk.volumeNumber().equals(Optional.of(0))) {
        throw new InvalidVmException(
            "the boot disk cannot be removed or renamed; keep the disk '" + disk.name() + "'");
      }
      changes.add(new VmChange.DiskDetachment(disk.name()));
    }
    old.spec().networks().stream()
        .filter(network -> !spec.networks().contains(network))
        .forEach(network -> changes.add(new VmChange.NetworkChange(network, Optional.empty())));
  }

  private void addSettings(VmRecord old, List<VmChange> changes) {
    StartSettings before = StartSettings.of(old.spec());
    StartSettings after = StartSettings.of(spec);
    for (String key :
        StartSettings.keys(spec.disks().stream().filter(old.spec().disks()::contains).toList())) {
      if (!before.get(key).equals(after.get(key))) {
        changes.add(
            key.equals(VmSpec.ISO)
                ? new VmChange.CdChange(after.get(key))
                : new VmChange.SettingChange(key));
      }
    }
    spec.values()
        .forEach((key, value) -> {
          VmKeyGroup group = VmKeyGroup.of(key).orElseThrow();
          if ((group == VmKeyGroup.CLOUD_INIT || group == VmKeyGroup.STORAGE)
              && !key.equals(VmSpec.STORAGE_NODES)
              && !value.equals(old.spec().values().get(key))) {
            boolean reachesGuest =
                group == VmKeyGroup.CLOUD_INIT && !old.attached(DeviceType.SEED).isEmpty();
            changes.add(
                reachesGuest
                    ? new VmChange.SettingChange(key)
                    : new VmChange.IneffectiveChange(key));
          }
        });
  }

  private boolean hasSameNetwork(VmSpec old, String network) {
    return old.networks().contains(network)
        && old.hostBridge(network).equals(spec.hostBridge(network))
        && old.mac(network).equals(spec.mac(network));
  }

  /**
   * Present if {@code storage.nodes} names a server that must get a replica. An unchanged setting
   * does not restore a replica that was dropped, so the VM can still be changed on one server.
   */
  public Optional<ReplicaMove> move() throws InvalidVmException {
    Set<NodeName> wanted = Set.copyOf(spec.storageNodes());
    List<NodeName> actual = volume.map(ManagedVolume::nodes).orElse(List.of());
    if (wanted.isEmpty() || actual.isEmpty() || actual.containsAll(wanted)) {
      return Optional.empty();
    }
    boolean movable = !createsVm() && !volume.orElseThrow().hasFiles();
    if (wanted.containsAll(actual)
        && (!movable || wanted.equals(Set.copyOf(record.orElseThrow().spec().storageNodes())))) {
      return Optional.empty();
    }
    if (!movable) {
      throw new InvalidVmException(
          (createsVm()
                  ? "a new VM cannot move its existing disks"
                  : "disk files cannot move to other nodes")
              + "; set 'storage.nodes' to "
              + actual);
    }
    NodeName kept =
        actual.stream()
            .filter(wanted::contains)
            .findFirst()
            .orElseThrow(() ->
                new InvalidVmException(
                    "only one replica can move at a time; keep %s in 'storage.nodes'"
                        .formatted(Phrases.any(actual))));
    return Optional.of(
        new ReplicaMove(
            kept,
            actual.stream().filter(node -> !node.equals(kept)).findFirst(),
            spec.storageNodes().stream()
                .filter(node -> !node.equals(kept))
                .findFirst()
                .orElseThrow()));
  }

  /** True if a daemon without {@link ReplicaMove#FORMAT} would refuse the settings. */
  public boolean needsMoveFormat() {
    return !spec.storageNodes().isEmpty()
        && (spec.existingVolume().isPresent()
            || volume.filter(one -> !spec.storageNodes().containsAll(one.nodes())).isPresent());
  }

  /** The job of a move makes no other change. */
  private void requireOnlyMove(List<VmChange> changes) throws InvalidVmException {
    Optional<VmChange> other =
        changes.stream()
            .filter(change ->
                !(change instanceof VmChange.IneffectiveChange
                    || change instanceof VmChange.SizeKept))
            .findFirst();
    if (other.isPresent() || spec.restartSerial() > record.orElseThrow().spec().restartSerial()) {
      throw new InvalidVmException(
          "a move cannot be combined with another change (%s); change 'storage.nodes' before or after it"
              .formatted(other.map(VmChange::text).orElse("restart the VM")));
    }
  }

  /** The setting also decides what the VM depends on. */
  private void requireSameFileSystem() throws InvalidVmException {
    Optional<ResourceId> actual = volume.flatMap(ManagedVolume::filesMount);
    if (volume.isPresent() && !actual.equals(spec.fileSystem())) {
      throw new InvalidVmException(
          "the disks cannot move; %s, or restore a backup as a new VM"
              .formatted(
                  actual.map("set 'file-system' to %s"::formatted).orElse("remove 'file-system'")));
    }
  }
}
