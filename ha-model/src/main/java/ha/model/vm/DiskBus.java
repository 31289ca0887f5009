package ha.model.vm;

/** How a KVM guest sees a disk. */
public enum DiskBus {
  VIRTIO,
  /** virtio-scsi. */
  SCSI,
  SATA
}
