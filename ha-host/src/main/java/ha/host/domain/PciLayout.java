package ha.host.domain;

import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;

/**
 * The use of a guest's PCIe root ports. Existing guests depend on these numbers.
 *
 * @param firstFree the lowest port for an additional disk or network
 */
public record PciLayout(int balloon, int rng, int firstFree) {
  static final int PORTS = 24;
  public static final int FIRST_NETWORK = 1;
  static final int USB = 2;
  static final int SERIAL = 3;

  /** The seed comes last, so that the guest names its own disks without a gap. */
  public static final int SEED = PORTS;

  public static final int INLINE_DISK = 4;
  public static final int INLINE_SEED = 5;

  /** libvirt puts the devices of a raw fragment on the lowest free ports, so some are left free. */
  private static final int AFTER_RAW = 11;

  /** A converted VM keeps the ports that libvirt assigned, and runs with only one spare port. */
  public static PciLayout of(VmRecord vm) {
    if (vm.convertedFrom().isEmpty()) {
      return new PciLayout(4, 5, AFTER_RAW);
    }
    int last = vm.attached(DeviceType.SEED).isEmpty() ? INLINE_DISK : INLINE_SEED;
    boolean raw = vm.spec().value(VmSpec.RAW).isPresent();
    return new PciLayout(last + 1, last + 2, raw ? AFTER_RAW : last + 3);
  }
}
