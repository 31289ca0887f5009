package ha.vm.usage;

import ha.api.UsageMessages.NodeUsage;
import ha.model.NodeName;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.storage.plan.SpaceAllocator;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The space that the largest snapshot needs in a volume group.
 *
 * @param vms those that are configured or planned
 */
public record ReservedSpace(
    Optional<BackupSettings> backup, List<ManagedVolume> volumes, List<VmRecord> vms) {
  public static ReservedSpace of(
      Definitions definitions, List<ManagedVolume> volumes, List<VmRecord> recorded) {
    List<String> kept =
        recorded.stream()
            .filter(vm -> !definitions.vms().containsKey(vm.name()))
            .map(VmRecord::volumeId)
            .toList();
    return new ReservedSpace(
        definitions.backup(),
        volumes.stream().filter(volume -> !kept.contains(volume.id())).toList(),
        recorded.stream().filter(vm -> definitions.vms().containsKey(vm.name())).toList());
  }

  /** Includes the volumes and the VM of a job. */
  public ReservedSpace after(JobPlan plan) {
    return new ReservedSpace(
        backup,
        Stream.concat(plan.volumes().stream(), volumes.stream()).toList(),
        Stream.concat(plan.target().flatMap(VmTarget::record).stream(), vms.stream()).toList());
  }

  /** The bytes that the configured backups need. */
  public long forBackups(NodeName node, String group) {
    return largest(node, group, this::isBackedUp);
  }

  /** The same without the space that a running backup already has. */
  public long stillFreeForBackups(NodeName node, String group, List<Job> active) {
    List<ManagedVolume> running =
        active.stream()
            .filter(job ->
                job.plan().kind() == JobPlan.JobKind.BACK_UP
                    && !job.hasAhead(JobAction.CREATE_SNAPSHOT))
            .filter(job ->
                job.plan().snapshot().filter(spec -> spec.nodes().contains(node)).isPresent())
            .flatMap(job -> job.plan().volumes().stream())
            .toList();
    long taken = new ReservedSpace(backup, running, vms).largest(node, group, _ -> true);
    return Math.max(0, forBackups(node, group) - taken);
  }

  /** The bytes that a temporary snapshot of any VM needs. */
  public long forVms(NodeName node, String group) {
    return largest(node, group, volume -> vmOf(volume).isPresent());
  }

  /** The largest disk of a new VM that leaves space for the backups, rounded down to whole GiB. */
  public long largestDiskBytes(NodeName node, String group, long freeBytes) {
    long others = forBackups(node, group);
    long size = 0;
    // A binary search, one bit at a time.
    for (long step = Long.highestOneBit(freeBytes); step >= 1L << 30; step /= 2) {
      long backing = SpaceAllocator.backingBytes(size + step, SpaceAllocator.DEFAULT_EXTENT);
      long own = backup.isPresent() ? SnapshotSpec.reserveBytes(backing) : 0;
      if (backing + Math.max(others, own) <= freeBytes) {
        size += step;
      }
    }
    return size;
  }

  /** A new disk needs the same space on two servers, unless the cluster has only one. */
  Optional<Long> largestReplicatedDiskBytes(List<NodeUsage> usage, int servers) {
    return usage.stream()
        .flatMap(server ->
            server.volumeGroups().stream()
                .map(group -> largestDiskBytes(server.node(), group.name(), group.freeBytes()))
                .max(Long::compare)
                .stream())
        .sorted(Comparator.reverseOrder())
        .skip(servers > 1 ? 1 : 0)
        .findFirst();
  }

  private long largest(NodeName node, String group, Predicate<ManagedVolume> selected) {
    return volumes.stream()
        .filter(selected)
        .mapToLong(volume ->
            volume.disks().stream()
                .filter(disk ->
                    disk.on(node).filter(own -> own.volumeGroup().equals(group)).isPresent())
                .mapToLong(disk -> SnapshotSpec.reserveBytes(disk.backingBytes()))
                .sum())
        .max()
        .orElse(0);
  }

  private boolean isBackedUp(ManagedVolume volume) {
    BackupSubject subject = vmOf(volume).map(BackupSubject::of).orElse(BackupSubject.of(volume));
    // A further disk is a temporary volume while it is created.
    boolean isPart =
        volumes.stream()
            .flatMap(whole -> whole.extraDisks().stream())
            .anyMatch(disk -> disk.id().equals(volume.id()));
    return !isPart && backup.filter(settings -> settings.includes(subject)).isPresent();
  }

  private Optional<VmRecord> vmOf(ManagedVolume volume) {
    return vms.stream().filter(vm -> vm.volumeId().equals(volume.id())).findFirst();
  }
}
