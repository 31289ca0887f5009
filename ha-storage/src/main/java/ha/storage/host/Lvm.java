package ha.storage.host;

import ha.model.Sha256;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The LVM commands. Every logical volume of a managed volume has a tag with the volume's ID, and a
 * second tag until it is handed to the cluster. Without both, nothing here overwrites it (safety
 * rule S14), whatever the cluster state says.
 */
record Lvm(StorageTools tools) {
  static final String VOLUME_TAG = "ha.volume=";
  private static final String UNUSED_TAG = "ha.unused";

  /** Opening a DRBD device would block while its I/O is suspended, and would show a guest's LVM. */
  private static final String FILTER = "devices { filter = [\"r|^/dev/drbd|\"] }";

  private record Report(List<SortedMap<String, List<SortedMap<String, String>>>> report) {}

  /** One line of a report, by column. */
  record LvmRow(SortedMap<String, String> columns) {
    String text(String column) {
      return columns.getOrDefault(column, "");
    }

    long number(String column) {
      return text(column).matches("[0-9]{1,18}") ? Long.parseLong(text(column)) : 0;
    }

    List<String> tags(String column) {
      return List.of(text(column).split(",", -1));
    }

    boolean isOf(ManagedVolume volume) {
      return tags("lv_tags").contains(tag(volume));
    }

    boolean isUnused() {
      return tags("lv_tags").contains(UNUSED_TAG);
    }

    boolean isOpen() {
      return !text("lv_device_open").isEmpty();
    }

    String name() {
      return text("vg_name") + "/" + text("lv_name");
    }
  }

  List<LvmRow> logicalVolumes() throws IOException, InterruptedException {
    return report("lvs", "vg_name,lv_name,lv_size,lv_tags,lv_device_open");
  }

  List<LvmRow> physicalVolumes() throws IOException, InterruptedException {
    return report(
        "pvs",
        "pv_name,pv_uuid,vg_name,vg_free,vg_extent_size,vg_tags,lv_count,vg_missing_pv_count");
  }

  Optional<LvmRow> find(ManagedVolume.Backing replica) throws IOException, InterruptedException {
    return logicalVolumes().stream().filter(row -> row.name().equals(name(replica))).findFirst();
  }

  LvmRow requireOwn(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    return find(replica)
        .filter(row -> row.isOf(volume))
        .orElseThrow(() ->
            new IOException(replica.path() + " does not exist, or lacks the tag " + tag(volume)));
  }

  /** Call this before anything that destroys data. */
  void requireUnused(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (!requireOwn(volume, replica).isUnused()) {
      throw new IOException(replica.path() + " may already hold data, so it is left as it is");
    }
    run("lvchange", "--activate", "y", name(replica));
  }

  /** The physical volume gets a known UUID, so that a repeated step recognizes it. */
  void createVolumeGroup(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    String disk = replica.disk().orElseThrow();
    Optional<LvmRow> own = physicalVolume(volume, replica);
    if (own.isEmpty()) {
      Optional<String> obstacle = new DiskInspector(tools).inspect(disk).obstacle();
      if (obstacle.isPresent()) {
        throw new IOException(disk + " " + obstacle.get());
      }
      run("pvcreate", "--uuid", uuid(volume, replica), "--norestorefile", disk);
    }
    if (own.filter(row -> row.text("vg_name").equals(replica.volumeGroup())).isEmpty()) {
      // A reboot may have renamed the disks.
      String device = own.map(row -> row.text("pv_name")).orElse(disk);
      String extent = "--physicalextentsize=4m";
      run("vgcreate", extent, "--addtag", tag(volume), replica.volumeGroup(), device);
    }
  }

  void createLogicalVolume(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (find(replica).isEmpty()) {
      String size = "--size=" + volume.backingBytes() + "b";
      run(
          "lvcreate",
          "--yes",
          size,
          "--name",
          replica.logicalVolume(),
          "--addtag",
          tag(volume),
          "--addtag",
          UNUSED_TAG,
          replica.volumeGroup());
    }
    requireUnused(volume, replica);
  }

  void protect(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (requireOwn(volume, replica).isUnused()) {
      run("lvchange", "--deltag", UNUSED_TAG, name(replica));
    }
  }

  void extend(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (requireOwn(volume, replica).number("lv_size") < volume.backingBytes()) {
      run("lvextend", "--size=" + volume.backingBytes() + "b", name(replica));
    }
  }

  /**
   * Removes the unused logical volume, and the volume group if it was created for it and is empty.
   */
  void discard(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    Optional<LvmRow> own = find(replica).filter(row -> row.isOf(volume));
    if (own.isPresent()) {
      requireUnused(volume, replica);
      remove(own.get());
    }
    LvmRow disk =
        physicalVolume(volume, replica).filter(row -> row.number("lv_count") == 0).orElse(null);
    if (disk == null
        || !(disk.text("vg_name").isEmpty() || disk.tags("vg_tags").contains(tag(volume)))) {
      return;
    }
    if (!disk.text("vg_name").isEmpty()) {
      run("vgremove", disk.text("vg_name"));
    }
    run("pvremove", disk.text("pv_name"));
  }

  /** LVM refuses this while the logical volume is open. */
  void remove(LvmRow logicalVolume) throws IOException, InterruptedException {
    run("lvremove", "--yes", logicalVolume.name());
  }

  private Optional<LvmRow> physicalVolume(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    String uuid = uuid(volume, replica);
    return replica.disk().isEmpty()
        ? Optional.empty()
        : physicalVolumes().stream()
            .filter(row -> row.text("pv_uuid").replace("-", "").equals(uuid))
            .findFirst();
  }

  private static String uuid(ManagedVolume volume, ManagedVolume.Backing replica) {
    return Sha256.hex(volume.id() + " " + replica.node() + " " + replica.volumeGroup())
        .substring(0, 32);
  }

  private static String tag(ManagedVolume volume) {
    return VOLUME_TAG + volume.id();
  }

  private static String name(ManagedVolume.Backing replica) {
    return replica.volumeGroup() + "/" + replica.logicalVolume();
  }

  private List<LvmRow> report(String command, String columns)
      throws IOException, InterruptedException {
    String output =
        tools.query(
            command(
                command, "--reportformat=json", "--units=b", "--nosuffix", "--options=" + columns));
    return StorageTools.json(output, Report.class).report().stream()
        .flatMap(report -> report.values().stream())
        .flatMap(List::stream)
        .map(LvmRow::new)
        .toList();
  }

  private void run(String command, String... arguments) throws IOException, InterruptedException {
    tools.run(command(command, arguments));
  }

  private static String[] command(String command, String... arguments) {
    return Stream.concat(Stream.of("lvm", command, "--config", FILTER), Stream.of(arguments))
        .toArray(String[]::new);
  }
}
