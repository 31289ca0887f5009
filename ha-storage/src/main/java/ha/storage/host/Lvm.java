package ha.storage.host;

import ha.host.lvm.ExtentRange;
import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.model.Sha256;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Manages the logical volumes of replicas. Every logical volume of a managed volume has a tag with
 * the volume's ID, and a second tag until it is handed to the cluster. Without both, nothing here
 * overwrites it (safety rule S14), whatever the cluster state says.
 */
public record Lvm(StorageTools tools) {
  private static final String UNUSED_TAG = "ha.unused";
  private static final String BLANK_TAG = "ha.blank";

  static final Duration REMAP_TIMEOUT = Duration.ofHours(1);
  private static final long ZERO_CHUNK_BYTES = 1L << 30;

  List<LvmRow> logicalVolumes() throws IOException, InterruptedException {
    return tools.query(LvmDriver.logicalVolumes());
  }

  public List<LvmRow> physicalVolumes() throws IOException, InterruptedException {
    return tools.query(LvmDriver.physicalVolumes());
  }

  List<ExtentRange> extents() throws IOException, InterruptedException {
    return tools.query(LvmDriver.extents());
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
        .disk();
  }

  Optional<LvmRow> find(ManagedVolume.Backing replica) throws IOException, InterruptedException {
    return logicalVolumes().stream().filter(row -> row.name().equals(name(replica))).findFirst();
  }

  public LvmRow requireOwn(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    return find(replica)
        .filter(row -> belongsTo(row, volume))
        .orElseThrow(() ->
            new IOException(replica.path() + " does not exist, or lacks the tag " + tag(volume)));
  }

  /** Call this before anything that destroys data. */
  public void requireUnused(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (!isUnused(requireOwn(volume, replica))) {
      throw new IOException(replica.path() + " may already hold data, so it is left as it is");
    }
    run(LvmDriver.activate(name(replica)));
  }

  /** The physical volume gets a known UUID, so that a repeated step recognizes it. */
  LvmRow createPhysicalVolume(String disk, String uuid) throws IOException, InterruptedException {
    if (physicalVolume(uuid).isEmpty()) {
      Optional<String> obstacle = new DiskInspector(tools).inspect(disk).obstacle();
      if (obstacle.isPresent()) {
        throw new IOException(disk + " " + obstacle.get());
      }
      run(LvmDriver.initializeDisk(disk, uuid));
    }
    return physicalVolume(uuid).orElseThrow(() -> new IOException("LVM does not list " + disk));
  }

  void createVolumeGroup(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    LvmRow disk = createPhysicalVolume(replica.disk().orElseThrow(), uuid(volume, replica));
    if (!disk.group().equals(replica.volumeGroup())) {
      run(LvmDriver.createGroup(replica.volumeGroup(), disk.disk(), tag(volume)));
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

      run(
          LvmDriver.create(
              replica.volumeGroup(),
              replica.logicalVolume(),
              bytes,
              List.of(tag(volume), UNUSED_TAG),
              disks));
    }
    requireUnused(volume, replica);
  }

  /** Each node zeroes its own disk, which is much faster than copying one disk to the other. */
  void zero(ManagedVolume volume, ManagedVolume.Backing replica, IntConsumer progress)
      throws IOException, InterruptedException {
    requireUnused(volume, replica);
    long size = requireOwn(volume, replica).bytes();
    for (long offset = 0; offset < size; offset += ZERO_CHUNK_BYTES) {
      if (offset > 0) {
        progress.accept((int) (100 * offset / size));
      }
      tools.zero(replica.path(), offset, Math.min(ZERO_CHUNK_BYTES, size - offset));
    }
    tools.run("sync", replica.path());
  }

  void markBlank(ManagedVolume.Backing replica) throws IOException, InterruptedException {
    run(LvmDriver.addTag(name(replica), BLANK_TAG));
  }

  /**
   * Call this before the first write. Returns true if the replica still has only zeros, and false
   * for a step that is repeated after a crash.
   */
  public boolean takeBlankMark(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    boolean blank = requireOwn(volume, replica).volumeTags().contains(BLANK_TAG);
    if (blank) {
      run(LvmDriver.removeTag(name(replica), BLANK_TAG));
    }
    flush(replica.volumeGroup());
    return blank;
  }

  void protect(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    if (isUnused(requireOwn(volume, replica))) {
      run(LvmDriver.removeTag(name(replica), UNUSED_TAG));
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
    tools.run(LvmDriver.removeWithoutDiscard(name(space)));
    extend(volume, replica, ranges);
  }

  /** LVM chooses the extents if {@code ranges} is empty. */
  void extend(ManagedVolume volume, ManagedVolume.Backing replica, List<String> ranges)
      throws IOException, InterruptedException {
    remap(LvmDriver.extendTo(name(replica), volume.backingBytes(), ranges));
    tools.run("sync", replica.path());
  }

  /**
   * For a command that briefly suspends a logical volume. Killing it could leave the I/O blocked.
   */
  public void remap(List<String> command) throws IOException, InterruptedException {
    StorageTools.runToCompletion(() -> tools.run(REMAP_TIMEOUT, command));
  }

  /**
   * Removes the unused logical volume, and the volume group if it was created for it and is empty.
   */
  void discard(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    Optional<LvmRow> own = find(replica).filter(row -> belongsTo(row, volume));
    if (own.isPresent()) {
      requireUnused(volume, replica);
      remove(own.get());
    }
    LvmRow disk =
        physicalVolume(volume, replica).filter(row -> row.volumeCount() == 0).orElse(null);
    if (disk == null || !(disk.group().isEmpty() || disk.groupTags().contains(tag(volume)))) {
      return;
    }
    if (!disk.group().isEmpty()) {
      run(LvmDriver.removeGroup(disk.group()));
    }
    run(LvmDriver.releaseDisk(disk.disk()));
  }

  /** LVM refuses this while the logical volume is open. */
  public void remove(LvmRow logicalVolume) throws IOException, InterruptedException {
    run(LvmDriver.remove(logicalVolume.name()));
    flush(logicalVolume.group());
  }

  /** Continues after an error, because the other logical volumes may be on healthy disks. */
  void removeAllExcept(ManagedVolume volume, ManagedVolume.Backing replica)
      throws IOException, InterruptedException {
    List<String> errors = new ArrayList<>();
    for (LvmRow row : logicalVolumes()) {
      if (belongsTo(row, volume) && !row.name().equals(name(replica))) {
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
      if (disk.group().equals(volumeGroup) && disk.disk().startsWith("/")) {
        tools.run("sync", disk.disk());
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
    return LvmRow.VOLUME_TAG + volume.id();
  }

  public static String name(ManagedVolume.Backing replica) {
    return replica.volumeGroup() + "/" + replica.logicalVolume();
  }

  public void run(List<String> command) throws IOException, InterruptedException {
    tools.run(command);
  }

  static boolean belongsTo(LvmRow row, ManagedVolume volume) {
    return row.volumeTags().contains(tag(volume));
  }

  static boolean isUnused(LvmRow row) {
    return row.volumeTags().contains(UNUSED_TAG);
  }
}
