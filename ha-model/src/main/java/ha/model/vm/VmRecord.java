package ha.model.vm;

import ha.model.ResourceId;
import ha.model.vm.VmDevice.DeviceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A VM that exists. It is part of the cluster state, and determines the hypervisor's definition.
 *
 * @param volumeId the ID of the managed volume; a name or a device is no identity
 * @param spec the last one that the hypervisors have validated
 * @param convertedFrom the settings at the conversion of an inline definition; such a VM keeps the
 *     virtual hardware of that definition
 * @param complete false until the creating job hands the VM over to the scheduler
 */
public record VmRecord(
    ResourceId name,
    String uuid,
    VmPlatform platform,
    ResourceId volume,
    String volumeId,
    List<VmDevice> devices,
    VmSpec spec,
    Optional<VmSpec> convertedFrom,
    boolean complete) {
  public VmRecord {
    devices = List.copyOf(devices);
  }

  public HypervisorType hypervisor() {
    return spec.hypervisor();
  }

  /** The type for the next start. */
  public String machineType() {
    return spec.value(VmSpec.MACHINE_TYPE).orElse(platform.machineType());
  }

  public List<VmDevice> attached(DeviceType type) {
    return devices.stream().filter(device -> device.type() == type && !device.detached()).toList();
  }

  /** The names of the devices that the firmware tries. The first disk is always among them. */
  public List<String> bootOrder() {
    return Stream.concat(
            spec.list(VmSpec.BOOT).stream(), disks().stream().limit(1).map(VmDevice::name))
        .distinct()
        .toList();
  }

  /** The first disk in the {@link #bootOrder}. */
  public VmDevice bootDisk() {
    return bootOrder().stream().flatMap(device -> disk(device).stream()).findFirst().orElseThrow();
  }

  public VmRecord withName(ResourceId next) {
    return new VmRecord(
        next, uuid, platform, volume, volumeId, devices, spec, convertedFrom, complete);
  }

  /** Includes the detached disks. */
  public List<VmDevice> disks() {
    return devices.stream().filter(device -> device.type() == DeviceType.DISK).toList();
  }

  /** The disks and the firmware state, including detached ones. Their names are unique. */
  public List<VmDevice> stored() {
    return devices.stream().filter(device -> device.volumeNumber().isPresent()).toList();
  }

  public Optional<VmDevice> stored(String device) {
    return stored().stream().filter(one -> one.name().equals(device)).findFirst();
  }

  public Optional<VmDevice> disk(String disk) {
    return disks().stream().filter(device -> device.name().equals(disk)).findFirst();
  }

  /** The record after the data of a detached disk was deleted. */
  public VmRecord withoutDisk(String disk) {
    List<VmDevice> rest = new ArrayList<>(devices);
    disk(disk).ifPresent(rest::remove);
    return with(spec, rest);
  }

  public VmRecord with(VmSpec next, List<VmDevice> all) {
    return new VmRecord(name, uuid, platform, volume, volumeId, all, next, convertedFrom, complete);
  }

  public VmRecord withComplete(boolean value) {
    return new VmRecord(
        name, uuid, platform, volume, volumeId, devices, spec, convertedFrom, value);
  }
}
