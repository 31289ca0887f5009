package ha.vm;

import ha.model.ResourceId;
import ha.model.ownership.GuestIdentity;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmKeyGroup;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSizes;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A new VM that is made from a backup or a snapshot. Its devices keep their addresses, so that the
 * guest finds them.
 *
 * @param saved the record in the backup
 * @param others the VMs that the cluster knows, including those that jobs are creating
 */
public record RestoredVm(ResourceId name, VmRecord saved, List<VmRecord> others) {
  /** The VM that has the MAC addresses of the backup. If there is one, the new VM is a copy. */
  public Optional<VmRecord> original() {
    List<String> macs = saved.attached(DeviceType.NETWORK).stream().map(VmDevice::address).toList();
    return others.stream()
        .filter(other ->
            other.uuid().equals(saved.uuid())
                || other.attached(DeviceType.NETWORK).stream()
                    .anyMatch(network -> macs.contains(network.address())))
        .findFirst();
  }

  /** A VM to which cloud-init gives the same static address, on the same bridge. */
  public Optional<VmRecord> withSameAddress(VmSpec spec) {
    Optional<StaticAddress> own = StaticAddress.of(spec);
    return others.stream()
        .filter(other -> own.isPresent() && StaticAddress.of(other.spec()).equals(own))
        .findFirst();
  }

  /**
   * The saved settings, without those that refer to the former storage.
   *
   * @param volume has the size of each saved disk
   */
  public VmSpec spec(ManagedVolume volume) {
    VmSpec old = saved.spec();
    SortedMap<String, String> values = new TreeMap<>(old.values());
    boolean copy = original().isPresent();
    values
        .keySet()
        .removeIf(key -> {
          VmKeyGroup group = VmKeyGroup.of(key).orElse(VmKeyGroup.STORAGE);
          return group == VmKeyGroup.STORAGE
              || group == VmKeyGroup.DISK_IMAGE
              || group == VmKeyGroup.RESTART
              || key.equals("volume")
              || key.equals(VmSpec.START_ON)
              || (copy && group == VmKeyGroup.NETWORK && key.endsWith(".mac"));
        });
    for (VmDevice disk : saved.attached(DeviceType.DISK)) {
      long bytes = volume.disk(disk.volumeNumber().orElseThrow()).bytes();
      values.put("disks." + disk.name() + ".size", VmSizes.text(bytes));
    }
    return new VmSpec(old.disksInBootOrder(), old.networks(), old.cloudInit(), values)
        .withNewVolume(name, volume.name())
        .storedOn(volume.filesMount());
  }

  /** The record on the new volume. Its UUID is new, because that follows from the volume. */
  public VmRecord record(VmSpec spec, VmPlatform platform, ManagedVolume volume)
      throws InvalidVmException {
    String uuid = GuestIdentity.of(volume).uuid();
    List<VmDevice> devices = new ArrayList<>();
    for (VmDevice device : saved.devices()) {
      switch (device.type()) {
        case DISK, NVRAM, TPM ->
            device
                .volumeNumber()
                .filter(volume.numbers()::contains)
                .ifPresent(number ->
                    devices.add(device.attachedAs(device.name(), volume.disk(number).device())));
        case SEED ->
            devices.add(
                device.attachedAs(
                    device.name(), CloudInitFiles.path(spec.hypervisor(), name, uuid)));
        case NETWORK -> {
          if (original().isEmpty() && !device.detached()) {
            devices.add(device);
          }
        }
      }
    }
    VmRecord base =
        new VmRecord(
            name,
            uuid,
            platform,
            volume.name(),
            volume.id(),
            devices,
            spec,
            saved.convertedFrom(),
            true);
    return VmAllocator.update(base, spec, Map.of(), others);
  }

  /**
   * The saved files are kept, so that cloud-init sees no new instance. A guest with other MAC
   * addresses or cloud-init settings needs new files, or it would have no network.
   */
  public CloudInitSeed seed(CloudInitSeed old, VmRecord restored) {
    CloudInitSeed fresh = new CloudInitFiles(restored).seed(original().isPresent());
    return original().isEmpty() && identity(restored).equals(identity(saved))
        ? new CloudInitSeed(fresh.path(), old.files())
        : fresh;
  }

  private static List<?> identity(VmRecord vm) {
    return List.of(
        vm.attached(DeviceType.NETWORK).stream().limit(1).map(VmDevice::address).toList(),
        vm.spec().values().entrySet().stream()
            .filter(value -> value.getKey().startsWith("cloud-init."))
            .map(Object::toString)
            .toList());
  }
}
