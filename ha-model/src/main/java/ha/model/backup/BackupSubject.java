package ha.model.backup;

import ha.model.NodeName;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.util.List;

/**
 * The VM, volume or node that a backup contains.
 *
 * @param name the name of the VM, the volume or the node
 * @param source the ID of the managed volume, or the name of the cluster. A new VM with an old name
 *     is a different subject, so its backups never make those of the old VM expire.
 */
public record BackupSubject(SubjectKind kind, String name, String source) {
  /** The kinds of backups. */
  public enum SubjectKind {
    VM,
    /** A volume with a file system. */
    VOLUME,
    /** The archive that {@code hactl node backup} writes on one node. */
    CLUSTER,
    /** A volume without a file system or a typed VM, such as that of an adopted VM. */
    RAW_VOLUME
  }

  public static BackupSubject of(VmRecord vm) {
    return new BackupSubject(SubjectKind.VM, vm.name().value(), vm.volumeId());
  }

  public static BackupSubject of(ManagedVolume volume) {
    SubjectKind kind =
        volume.fileSystem().isPresent() ? SubjectKind.VOLUME : SubjectKind.RAW_VOLUME;
    return new BackupSubject(kind, volume.name().value(), volume.id());
  }

  public static BackupSubject of(String cluster, NodeName node) {
    return new BackupSubject(SubjectKind.CLUSTER, node.value(), cluster);
  }

  /** True for the same VM under any name. */
  public boolean hasSameDisks(BackupSubject other) {
    return kind == SubjectKind.VM && other.kind == kind && other.source.equals(source);
  }

  /** Ignores the name of a VM, which can change. */
  public boolean isSame(BackupSubject other) {
    return equals(other) || hasSameDisks(other);
  }

  /** The same subject, with the name that it has among these VMs. */
  public BackupSubject current(List<VmRecord> vms) {
    return vms.stream().map(BackupSubject::of).filter(this::hasSameDisks).findFirst().orElse(this);
  }

  /** True if it had this name at its backup, or has it now among these VMs. */
  public boolean isKnownAs(String wanted, List<VmRecord> vms) {
    return name.equals(wanted) || current(vms).name.equals(wanted);
  }

  /** Such as {@code the VM web}. */
  public String text() {
    return text(kind, name);
  }

  public static String text(SubjectKind kind, String name) {
    return switch (kind) {
      case VM -> "the VM " + name;
      case VOLUME, RAW_VOLUME -> "the volume " + name;
      case CLUSTER -> "the cluster files of " + name;
    };
  }
}
