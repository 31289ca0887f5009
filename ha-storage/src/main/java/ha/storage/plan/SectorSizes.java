package ha.storage.plan;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.HostInventory;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Refuses disks with different logical sector sizes. DRBD 8.4 accepts them, but a disk with
 * 4096-byte sectors then rejects the smaller writes of its peer.
 */
final class SectorSizes {
  private final Preflight preflight;
  private final SortedMap<Integer, String> examples = new TreeMap<>();

  SectorSizes(Preflight preflight) {
    this.preflight = preflight;
  }

  /** Adds the disks on which a new or moved replica can be allocated. */
  void addNew(ManagedVolume.Backing replica) throws Refusal {
    if (replica.disk().isPresent()) {
      add(
          replica,
          replica.disk().get(),
          preflight.host(replica.node()).disk().flatMap(HostInventory.InspectedDisk::sectorBytes));
    } else {
      addDisks(replica, disk -> replica.physicalVolume().map(disk.uuid()::equals).orElse(true));
    }
  }

  void addExisting(ManagedVolume.Backing replica) throws Refusal {
    addDisks(replica, disk -> disk.usedBytes().containsKey(replica.logicalVolume()));
  }

  void addGrowing(ManagedVolume.Backing replica) throws Refusal {
    addExisting(replica);
    addDisks(replica, disk -> disk.freeBytes() > 0);
  }

  private void addDisks(ManagedVolume.Backing replica, Predicate<HostInventory.PhysicalVolume> used)
      throws Refusal {
    for (HostInventory.PhysicalVolume disk :
        preflight
            .host(replica.node())
            .volumeGroup(replica.volumeGroup())
            .map(HostInventory.VolumeGroup::disks)
            .orElse(List.of())) {
      if (used.test(disk)) {
        add(replica, disk.path(), disk.sectorBytes());
      }
    }
  }

  private void add(ManagedVolume.Backing replica, String path, Optional<Integer> sectorBytes)
      throws Refusal {
    sectorBytes.ifPresent(bytes ->
        examples.putIfAbsent(bytes, path + " on " + replica.node() + " has " + bytes + " bytes"));
    if (examples.size() > 1) {
      throw new Refusal(
          VolumeError.VOLUME_SECTOR_SIZES_DIFFER,
          "all disks of a volume need the same logical sector size, but "
              + String.join(" and ", examples.values()),
          Fix.advice("use disks with the same sector size; lsblk -o NAME,LOG-SEC lists the sizes"));
    }
  }
}
