package ha.model.vm;

import java.util.Optional;

/**
 * A device of a VM with its permanent addresses.
 *
 * @param name its key under {@code disks} or {@code networks}
 * @param address a disk's target, such as {@code vda}, or a network's MAC address
 * @param port the PCIe root port, which is also the guest's bus number; Xen ignores it
 * @param source the DRBD device, the file or the bridge
 * @param volumeNumber the number within the VM's volume, if the device stores data there
 * @param detached true if the configuration no longer lists it; a disk keeps its data
 */
public record VmDevice(
    DeviceType type,
    String name,
    String address,
    int port,
    String source,
    Optional<Integer> volumeNumber,
    boolean detached) {
  /** The purpose of a device. */
  public enum DeviceType {
    DISK,
    NETWORK,
    /** The read-only disk for cloud-init. */
    SEED,
    /** The UEFI variables. */
    NVRAM,
    /** The state of the TPM. */
    TPM;

    /** True for a {@link FirmwareVolume}, which has neither an address nor a port. */
    public boolean isFirmware() {
      return this == NVRAM || this == TPM;
    }

    /** True if a running guest can gain or lose such a device. */
    public boolean isPluggable() {
      return this == DISK || this == NETWORK;
    }
  }

  public VmDevice asDetached() {
    return new VmDevice(type, name, address, port, source, volumeNumber, true);
  }

  public VmDevice attachedAs(String newName, String newSource) {
    return new VmDevice(type, newName, address, port, newSource, volumeNumber, false);
  }
}
