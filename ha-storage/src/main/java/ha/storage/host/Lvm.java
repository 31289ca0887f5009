package ha.storage.host;

import ha.model.Sha256;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The LVM commands. Every logical volume of a managed volume has a tag with the volume's ID, and a
 * second tag until it is handed to the cluster. Without both, nothing here overwrites it (safety
 * rule S14), whatever the cluster state says.
 */
public record Lvm(StorageTools tools) {
  public static final String VOLUME_TAG = "ha.volume=";
  private static final String UNUSED_TAG = "ha.unused";

  /** Opening a DRBD device would block while its I/O is suspended, and would show a guest's LVM. */
  static final String FILTER = "filter = [\"r|^/dev/drbd|\"]";

  private static final Pattern RANGE = Pattern.compile("(\\S+):([0-9]{1,12})-([0-9]{1,12})");
  static final Duration REMAP_TIMEOUT = Duration.ofHours(1);
  private static final long ZERO_CHUNK_BYTES = 1L << 30;

  /** Consecutive extents of a logical volume on one disk. */
  record ExtentRange(
      String volumeGroup, String logicalVolume, String disk, long first, long count) {
    /** LVM's notation for at most {@code limit} of these extents. */
    String argument(long limit) {
      return disk + ":" + first + "-" + (first + Math.min(count, limit) - 1);
    }
  }

  private record Report(List<SortedMap<String, List<SortedMap<String, String>>>> report) {}

  /** One line of a report, by column. */
  public record LvmRow(SortedMap<String, String> columns) {
    public String text(String column) {
      return columns.getOrDefault(column, "");
    }

    public long number(String column) {
      return text(column).matches("[0-9]{1,18}") ? Long.parseLong(text(column)) : 0;
    }

    public List<String> tags(String column) {
      return List.of(text(column).split(",", -1));
    }

    boolean isOf(ManagedVolume volume) {
      return tags("lv_tags").contains(tag(volume));
    }

    boolean isUnused() {
      return tags("lv_tags").contains(UNUSED_TAG);
    }

    boolean isInOwnGroup() {
      return tags("vg_tags").stream().anyMatch(tag -> tag.startsWith(VOLUME_TAG));
    }

    String uuid() {
      return text("pv_uuid").replace("-", "");
    }

    boolean isOpen() {
      return !text("lv_device_open").isEmpty();
    }

    public String name() {
      return text("vg_name") + "/" + text("lv_name");
    }
  }

  List<LvmRow> logicalVolumes() throws IOException, InterruptedException {
    return report("lvs", "vg_name,lv_name,lv_size,lv_tags,lv_device_open");
  }

  public List<LvmRow> physicalVolumes() throws IOException, InterruptedException {
    return report(
        "pvs",
        "pv_name,pv_uuid,pv_free,pv_used,pv_tags,"
            + "vg_name,vg_free,vg_extent_size,vg_tags,lv_count,vg_missing_pv_count");
  }

  List<ExtentRange> extents() throws IOException, InterruptedException {
    return report("lvs", "vg_name,lv_name,seg_pe_ranges").stream()
        .flatMap(row ->
            RANGE
                .matcher(row.text("seg_pe_ranges"))
                .results()
                .map(match -> {
                  long first = Long.parseLong(match.group(2));
                  return new ExtentRange(
                      row.text("vg_name"),
                      row.text("lv_name"),
                      match.group(1),
                      first,
                      Long.parseLong(match.group(3)) - first + 1);
                }))
        .toList();
  }

  List<ExtentRange> extents(ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    return extents().stream()
        .filter(range ->
            range.volumeGroup().equals(replica.volumeGroup())
                && range.logicalVolume().equals(replica.logicalVolume()))
        .toList();
  }

  /** The current path of a physical volume. A reboot may have renamed the disks. */
  String diskPath(String uuid) throws IOException, InterruptedException {
    return physicalVolume(uuid)
        .orElseThrow(() -> new IOException("the disk with the LVM UUID " + uuid + " is missing"))
        .text("pv_name");
  }

  Optional<LvmRow> find(ManagedVolume.Backing replica) throws IOException, InterruptedException {
    return logicalVolumes().stream().filter(row -> row.name().equals(name(replica))).findFirst();
  }

  public LvmRow requireOwn(ManagedVolume volume, ManagedVolume.Backing replica)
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
  LvmRow createPhysicalVolume(String disk, String uuid) throws IOException, InterruptedException {
    if (physicalVolume(uuid).isEmpty()) {
      Optional<String> obstacle = new DiskInspector(tools).inspect(disk).obstacle();
      if (obstacle.isPresent()) {
        throw new IOException(disk + " " + obstacle.get());
      }
      run("pvcreate", "--uuid", uuid, "--norestorefile", disk);
    }
    return physicalVolume(uuid).orElseThrow(() -> new IOException("LVM does not list " + disk));
  }

  void createVolumeGroup(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    LvmRow disk = createPhysicalVolume(replica.disk().orElseThrow(), uuid(volume, replica));
    if (!disk.text("vg_name").equals(replica.volumeGroup())) {
      run(
          "vgcreate",
          "--physicalextentsize=4m",
          "--addtag",
          tag(volume),
          replica.volumeGroup(),
          disk.text("pv_name"));
    }
  }

  void createLogicalVolume(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    Optional<String> chosen = replica.physicalVolume();
    createLogicalVolume(
        volume,
        replica,
        volume.backingBytes(),
        chosen.isPresent() ? List.of(diskPath(chosen.get())) : List.of());
  }

  /** LVM chooses the disks if {@code disks} is empty. */
  void createLogicalVolume(
      ManagedVolume volume, ManagedVolume.Backing replica, long bytes, List<String> disks)
      throws IOException, InterruptedException {
    if (find(replica).isEmpty()) {
      Stream<String> options =
          Stream.of(
              "--yes",
              "--size=" + bytes + "b",
              "--name",
              replica.logicalVolume(),
              "--addtag",
              tag(volume),
              "--addtag",
              UNUSED_TAG,
              replica.volumeGroup());
      run("lvcreate", Stream.concat(options, disks.stream()).toArray(String[]::new));
    }
    requireUnused(volume, replica);
  }

  /** Each node zeroes its own disk, which is much faster than copying one disk to the other. */
  void zero(ManagedVolume volume, ManagedVolume.Backing replica, IntConsumer progress)
      throws IOException, InterruptedException {
    requireUnused(volume, replica);
    long size = requireOwn(volume, replica).number("lv_size");
    for (long offset = 0; offset < size; offset += ZERO_CHUNK_BYTES) {
      if (offset > 0) {
        progress.accept((int) (100 * offset / size));
      }
      tools.zero(replica.path(), offset, Math.min(ZERO_CHUNK_BYTES, size - offset));
    }
    tools.run("sync", replica.path());
  }

  void protect(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (requireOwn(volume, replica).isUnused()) {
      run("lvchange", "--deltag", UNUSED_TAG, name(replica));
    }
    tools.run("sync", replica.path());
  }

  /**
   * Moves the extents of the unused logical volume {@code space}, with their content, to the
   * replica.
   */
  void append(ManagedVolume volume, ManagedVolume.Backing replica, ManagedVolume.Backing space)
      throws IOException, InterruptedException {
    requireUnused(volume, space);
    List<String> ranges =
        extents(space).stream().map(range -> range.argument(range.count())).toList();
    // Discarded blocks need not read as zeros.
    tools.run(
        "lvm",
        "lvremove",
        "--config",
        "devices { " + FILTER + " issue_discards = 0 }",
        "--yes",
        name(space));
    extend(volume, replica, ranges);
  }

  /** LVM chooses the extents if {@code ranges} is empty. */
  void extend(ManagedVolume volume, ManagedVolume.Backing replica, List<String> ranges)
      throws IOException, InterruptedException {
    remap(
        "lvextend",
        Stream.concat(
                Stream.of("--size=" + volume.backingBytes() + "b", name(replica)), ranges.stream())
            .toArray(String[]::new));
    tools.run("sync", replica.path());
  }

  /**
   * For a command that briefly suspends a logical volume. Killing it could leave the I/O blocked.
   */
  public void remap(String command, String... arguments) throws IOException, InterruptedException {
    StorageTools.runToCompletion(
        () -> tools.run(REMAP_TIMEOUT, List.of(command(command, arguments))));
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
  public void remove(LvmRow logicalVolume) throws IOException, InterruptedException {
    run("lvremove", "--yes", logicalVolume.name());
    flush(logicalVolume.text("vg_name"));
  }

  /** Continues after an error, because the other logical volumes may be on healthy disks. */
  void removeAllExcept(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    List<String> errors = new ArrayList<>();
    for (LvmRow row : logicalVolumes()) {
      if (row.isOf(volume) && !row.name().equals(name(replica))) {
        try {
          remove(row);
        } catch (IOException e) {
          errors.add(row.name() + ": " + e.getMessage());
        }
      }
    }
    if (!errors.isEmpty()) {
      throw new IOException(String.join("; ", errors));
    }
  }

  /** LVM leaves its metadata in the disks' write caches, so a power loss can undo a change. */
  public void flush(String volumeGroup) throws IOException, InterruptedException {
    for (LvmRow disk : physicalVolumes()) {
      // A missing disk has the name "[unknown]".
      if (disk.text("vg_name").equals(volumeGroup) && disk.text("pv_name").startsWith("/")) {
        tools.run("sync", disk.text("pv_name"));
      }
    }
  }

  private Optional<LvmRow> physicalVolume(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    return replica.disk().isEmpty() ? Optional.empty() : physicalVolume(uuid(volume, replica));
  }

  private Optional<LvmRow> physicalVolume(String uuid) throws IOException, InterruptedException {
    return physicalVolumes().stream().filter(row -> row.uuid().equals(uuid)).findFirst();
  }

  private static String uuid(ManagedVolume volume, ManagedVolume.Backing replica) {
    return Sha256.hex(volume.id() + " " + replica.node() + " " + replica.volumeGroup())
        .substring(0, 32);
  }

  private static String tag(ManagedVolume volume) {
    return VOLUME_TAG + volume.id();
  }

  public static String name(ManagedVolume.Backing replica) {
    return replica.volumeGroup() + "/" + replica.logicalVolume();
  }

  public List<LvmRow> report(String command, String columns, String... more)
      throws IOException, InterruptedException {
    Stream<String> format =
        Stream.of("--reportformat=json", "--units=b", "--nosuffix", "--options=" + columns);
    String output =
        tools.query(
            command(command, Stream.concat(format, Stream.of(more)).toArray(String[]::new)));
    return StorageTools.json(output, Report.class).report().stream()
        .flatMap(report -> report.values().stream())
        .flatMap(List::stream)
        .map(LvmRow::new)
        .toList();
  }

  public void run(String command, String... arguments) throws IOException, InterruptedException {
    tools.run(command(command, arguments));
  }

  private static String[] command(String command, String... arguments) {
    return Stream.concat(
            Stream.of("lvm", command, "--config", "devices { " + FILTER + " }"),
            Stream.of(arguments))
        .toArray(String[]::new);
  }
}
