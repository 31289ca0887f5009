package ha.storage.host;

import ha.api.job.HostInventory.InspectedDisk;
import ha.host.DiskSignatures;
import ha.host.lvm.LvmRow;
import ha.model.Phrases;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Finds out whether a disk is blank. */
record DiskInspector(StorageTools tools) {
  private record Listing(List<Device> blockdevices) {}

  private record Device(
      String name, long size, boolean ro, Optional<String> mountpoint, List<Device> children) {}

  InspectedDisk inspect(String path) throws IOException, InterruptedException {
    if (!path.startsWith("/dev/") || !tools.succeeds("lsblk", path)) {
      return new InspectedDisk(
          0, Optional.empty(), Optional.of("does not exist or is not a block device"));
    }
    String listing =
        tools.query(
            "lsblk", "--json", "--bytes", "--paths", "--output=NAME,SIZE,RO,MOUNTPOINT", path);
    Device device =
        StorageTools.json(listing, Listing.class).blockdevices().stream()
            .findFirst()
            .orElseThrow(() -> new IOException("lsblk does not list " + path));
    Optional<LvmRow> member =
        new Lvm(tools)
            .physicalVolumes().stream()
                .filter(row -> row.disk().equals(device.name()) && !row.group().isEmpty())
                .findFirst();
    Optional<String> group = member.map(row -> row.group());
    return new InspectedDisk(
        device.size(),
        group,
        group.isPresent()
            ? Optional.of("belongs to the volume group " + group.get())
            : obstacle(device),
        member.map(LvmRow::uuid),
        sectorBytes(path));
  }

  /** The logical sector size; empty if the disk is missing. */
  Optional<Integer> sectorBytes(String path) throws InterruptedException {
    try {
      return Optional.of(
              tools.query("lsblk", "--nodeps", "--noheadings", "--output=LOG-SEC", path).strip())
          .filter(text -> text.matches("[0-9]{3,6}"))
          .map(Integer::valueOf);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Optional<String> obstacle(Device device) throws IOException, InterruptedException {
    if (device.name().startsWith("/dev/drbd")) {
      return Optional.of("is a DRBD device");
    } else if (device.mountpoint().isPresent()) {
      return Optional.of("is mounted on " + device.mountpoint().get());
    } else if (!device.children().isEmpty()) {
      return Optional.of(
          "is used by "
              + Phrases.few(device.children().stream().map(Device::name).toList(), 3, ", "));
    } else if (device.ro()) {
      return Optional.of("is read-only");
    }
    List<String> signatures = tools.query(DiskSignatures.of(device.name()));
    if (!signatures.isEmpty()) {
      return Optional.of("contains data (" + String.join(", ", signatures) + ")");
    }
    return Optional.empty();
  }
}
