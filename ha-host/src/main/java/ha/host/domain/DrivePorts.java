package ha.host.domain;

import ha.model.vm.DiskBus;
import ha.model.vm.VmDevice;

/**
 * The places of SATA and SCSI disks. The CD drive has the first port. A record always has a disk's
 * virtio address, so that the bus can be changed: {@code vda} becomes {@code sdb}.
 */
public final class DrivePorts {
  public static final int PER_SATA_CONTROLLER = 6;

  /** The controllers are on the root bus, so that no other device changes its address. */
  private static final int FIRST_SLOT = 0x10;

  private DrivePorts() {}

  public static int port(VmDevice disk) {
    return disk.address().charAt(2) - 'a' + 1;
  }

  static String target(VmDevice disk) {
    return "sd" + (char) ('a' + port(disk));
  }

  /** The inverse of {@link #target}. Any other target is returned unchanged. */
  static String address(String target) {
    return target.matches("sd[b-z]") ? "vd" + (char) (target.charAt(2) - 1) : target;
  }

  /**
   * libvirt's element for the disk's controller. The q35 machine includes the first one for SATA.
   */
  static String controller(VmDevice disk, DiskBus bus) {
    int index = port(disk) / PER_SATA_CONTROLLER;
    String xml =
        "<controller %s index='%d'><address type='pci' domain='0x0000' bus='0x00' slot='0x%x'"
            + " function='0x0'/></controller>";
    return switch (bus) {
      case VIRTIO -> "";
      case SCSI -> xml.formatted("type='scsi' model='virtio-scsi'", 0, FIRST_SLOT);
      case SATA -> index == 0 ? "" : xml.formatted("type='sata'", index, FIRST_SLOT + index);
    };
  }
}
