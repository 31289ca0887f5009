package ha.backup;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.jobs.JobDraft;
import ha.model.Sizes;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.storage.plan.Preflight;
import ha.vm.usage.ReservedSpace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps space for one snapshot free in each volume group. One is enough, because backups run one at
 * a time.
 */
public record SnapshotReserve(Preflight preflight, JobPlan plan) {
  /** Jobs that restore data or redundancy are more important than the next backup. */
  private static final Set<JobKind> REFUSABLE =
      Set.of(
          JobKind.CREATE,
          JobKind.GROW,
          JobKind.CREATE_VM,
          JobKind.CHANGE_VM,
          JobKind.CREATE_SNAPSHOT);

  /** Applies to the plans of all job types. */
  public static void protect(JobDraft draft, JobPlan plan) throws Refusal {
    draft.warnings.addAll(new SnapshotReserve(new Preflight(draft), plan).check());
  }

  /**
   * Refuses a job that takes the space which the configured backups need.
   *
   * @return a warning for each volume group in which a snapshot would no longer fit
   */
  private List<String> check() throws Refusal {
    ClusterRecord record = preflight.context().record();
    ReservedSpace space =
        ReservedSpace.of(preflight.context().definitions(), record.volumes(), record.vms())
            .after(plan);
    List<String> warnings = new ArrayList<>();
    for (HostInventory host : preflight.submission().hosts()) {
      for (var taken : bytesTaken(host).entrySet()) {
        String group = taken.getKey();
        long free = Math.max(0, freeBytes(host, group) - taken.getValue());
        String remainder =
            "volume group '%s' on %s will have %s free"
                .formatted(group, host.node(), Sizes.rounded(free));
        long forBackups =
            space.stillFreeForBackups(host.node(), group, record.activeJobs().toList());
        long forSnapshots = Math.max(forBackups, space.forVms(host.node(), group));
        if (free < forBackups && REFUSABLE.contains(plan.kind())) {
          throw new Refusal(
              VolumeError.VOLUME_GROUP_FULL,
              "the %s, but the backups need %s for their snapshots"
                  .formatted(remainder, Sizes.rounded(forBackups)),
              Fix.advice(
                  (isSnapshot() ? "remove another snapshot" : "choose a smaller size")
                      + ", or add the largest VM or volume to 'backup.exclude'"),
              Fix.run("vgextend", group, "/dev/DISK").after("add a disk on " + host.node()));
        } else if (free < forSnapshots && !isSnapshot()) {
          warnings.add(
              "The %s, but the snapshot of a backup needs %s."
                  .formatted(remainder, Sizes.rounded(forSnapshots)));
        }
      }
    }
    return warnings;
  }

  /** By volume group. Omits the groups from which the job takes nothing. */
  private SortedMap<String, Long> bytesTaken(HostInventory host) {
    // A new disk is in the plan twice: as a temporary volume, and as part of its VM's volume.
    Set<String> counted = new HashSet<>();
    SortedMap<String, Long> taken = new TreeMap<>();
    for (ManagedVolume disk :
        plan.volumes().stream().flatMap(all -> all.disks().stream()).toList()) {
      for (ManagedVolume.Backing place : disk.on(host.node()).stream().toList()) {
        long existing =
            host.volumeGroup(place.volumeGroup())
                .map(group -> group.logicalVolumes().getOrDefault(place.logicalVolume(), 0L))
                .orElse(0L);
        if (isSnapshot() && plan.snapshot().orElseThrow().nodes().contains(host.node())) {
          taken.merge(place.volumeGroup(), SnapshotSpec.maxBytes(disk.backingBytes()), Long::sum);
        } else if (counted.add(place.path())
            && disk.backingBytes() > Math.max(existing, recordedBytes(disk, place))) {
          taken.merge(place.volumeGroup(), disk.backingBytes() - existing, Long::sum);
        }
      }
    }
    return taken;
  }

  private boolean isSnapshot() {
    return plan.kind() == JobKind.CREATE_SNAPSHOT;
  }

  private long recordedBytes(ManagedVolume planned, ManagedVolume.Backing place) {
    return preflight.context().record().volumes().stream()
        .flatMap(volume -> volume.disks().stream())
        .filter(disk -> disk.name().equals(planned.name()) && disk.on(place.node()).isPresent())
        .mapToLong(ManagedVolume::backingBytes)
        .max()
        .orElse(0);
  }

  /** The job creates a missing volume group on the inspected disk. */
  private static long freeBytes(HostInventory host, String group) {
    return host.volumeGroup(group)
        .map(HostInventory.VolumeGroup::freeBytes)
        .or(() -> host.disk().map(HostInventory.InspectedDisk::bytes))
        .orElse(0L);
  }
}
