package ha.host.domain;

import ha.model.vm.VmDevice;

/**
 * The ports of the q35 machine's SATA controller. The CD drive has the first one. A record always
 * has a disk's virtio address, so that the bus can be changed: {@code vda} becomes {@code sdb}.
 */
public final class SataPorts {
  private static final int LAST = 5;

  private SataPorts() {}

  public static int port(VmDevice disk) {
    return disk.address().charAt(2) - 'a' + 1;
  }

  static boolean hasPort(VmDevice disk) {
    return port(disk) <= LAST;
  }

  static String target(VmDevice disk) {
    return "sd" + (char) ('a' + port(disk));
  }

  /** The inverse of {@link #target}. Any other target is returned unchanged. */
  static String address(String target) {
    return target.matches("sd[b-f]") ? "vd" + (char) (target.charAt(2) - 1) : target;
  }
}
