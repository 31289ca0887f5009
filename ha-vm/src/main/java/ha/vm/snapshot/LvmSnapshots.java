package ha.vm.snapshot;

import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.model.NodeName;
import ha.model.Sizes;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.storage.host.DiskOverwrite;
import ha.storage.host.Lvm;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Manages the LVM snapshots of replicas. A snapshot is never merged into its origin: that would
 * also restore DRBD's metadata, and leave two different replicas that both claim to be up to date.
 */
record LvmSnapshots(StorageTools tools) {
  private static final String ID_TAG = "ha.snapshot=";
  private static final String VOLUME_TAG = "ha.snapshot-of=";
  private static final String NOTE = ".lvm";
  private static final String UDEV_FILE = "/etc/udev/rules.d/59-ha_snapshots.rules";

  /** Otherwise the host could assemble a guest's RAID array or volume group from a snapshot. */
  private static final String UDEV_RULE =
      """
      ENV{DM_LV_NAME}=="*%s*", ENV{DM_UDEV_DISABLE_DISK_RULES_FLAG}="1", \
      ENV{DM_UDEV_DISABLE_OTHER_RULES_FLAG}="1"
      """
          .formatted(SnapshotSpec.INFIX);

  /** A logical volume, which need not be a snapshot. */
  record ListedVolume(LvmRow row) {
    /** Present only for a snapshot that the cluster has created. */
    Optional<String> snapshotId() {
      return tag(ID_TAG).filter(_ -> !row.origin().isEmpty());
    }

    /** Also present for the ordinary logical volume that an interrupted lvcreate has left. */
    Optional<String> deletableId() {
      return snapshotId()
          .or(() -> tag(ID_TAG).filter(id -> row.name().endsWith(SnapshotSpec.INFIX + id)));
    }

    boolean isSnapshotOf(ManagedVolume volume) {
      return tag(VOLUME_TAG).equals(Optional.of(volume.id()));
    }

    boolean is(ManagedVolume.Backing backing) {
      return row.name().equals(Lvm.name(backing));
    }

    /** True after an overflow or an I/O error. The origin is not affected. */
    boolean isInvalid() {
      return row.isInvalidSnapshot();
    }

    private String origin() {
      return row.group() + "/" + row.origin();
    }

    private Optional<String> tag(String prefix) {
      return row.volumeTags().stream()
          .filter(tag -> tag.startsWith(prefix))
          .map(tag -> tag.substring(prefix.length()))
          .findFirst();
    }
  }

  List<ListedVolume> list() throws IOException, InterruptedException {
    return tools.query(LvmDriver.snapshotUsage()).stream().map(ListedVolume::new).toList();
  }

  /** Does everything that need not happen while the guest is frozen. */
  void prepare(ManagedVolume volume, NodeName self) throws IOException, InterruptedException {
    for (ManagedVolume disk : volume.disks()) {
      lvm().requireOwn(disk, disk.on(self).orElseThrow());
    }
    if (!tools.host().read(UDEV_FILE).equals(Optional.of(UDEV_RULE))) {
      tools.host().write(UDEV_FILE, UDEV_RULE);
      tools.succeeds("udevadm", "control", "--reload");
    }
  }

  void create(SnapshotSpec spec, ManagedVolume volume, int number, NodeName self)
      throws IOException, InterruptedException {
    ManagedVolume disk = volume.disk(number);
    ManagedVolume.Backing origin = disk.on(self).orElseThrow();
    change(
        Lvm.name(origin),
        LvmDriver.createSnapshot(
            Lvm.name(origin),
            spec.of(origin).logicalVolume(),
            SnapshotSpec.initialBytes(spec.name().isPresent(), disk.backingBytes()),
            DiskOverwrite.CHUNK_BYTES,
            List.of(ID_TAG + spec.id(), VOLUME_TAG + volume.id())));
  }

  /** The disks' write caches may still have LVM's metadata, and data that the snapshot includes. */
  void flush(ManagedVolume volume, NodeName self) throws IOException, InterruptedException {
    for (String group :
        volume.disks().stream()
            .map(disk -> disk.on(self).orElseThrow().volumeGroup())
            .distinct()
            .toList()) {
      lvm().flush(group);
    }
  }

  /**
   * Extends a snapshot that has less than half of its reserve left.
   *
   * @param withheld the bytes that must stay free
   * @throws IOException also if the volume group is full
   */
  void extendIfNeeded(ListedVolume snapshot, long withheld)
      throws IOException, InterruptedException {
    LvmRow row = snapshot.row();
    long size = row.bytes();
    long reserve = SnapshotSpec.reserveBytes(row.originBytes());
    long missing = SnapshotSpec.maxBytes(row.originBytes()) - size;
    if (missing <= 0 || size - row.snapshotUsedBytes() >= reserve / 2) {
      return;
    }
    long extent = Math.max(1, row.extentBytes());
    long extents =
        Math.min(
            Math.ceilDiv(Math.min(reserve, missing), extent),
            (row.groupFreeBytes() - withheld) / extent);
    if (extents <= 0) {
      throw new IOException(
          "the volume group '"
              + row.group()
              + "' is full"
              + (withheld > 0 ? ", apart from the space for backups" : ""));
    }
    change(snapshot.origin(), LvmDriver.extendBy(row.name(), extents));
  }

  /**
   * Gives each other snapshot of the volume room for the chunks that a rollback to {@code target}
   * writes. Those are the chunks that the target has saved. Without the target, they are unknown.
   */
  void reserveForRollback(ManagedVolume volume, String target)
      throws IOException, InterruptedException {
    List<ListedVolume> valid =
        list().stream().filter(one -> one.isSnapshotOf(volume) && !one.isInvalid()).toList();
    Map<ListedVolume, Long> extents = new LinkedHashMap<>();
    Map<String, Long> needed = new TreeMap<>();
    for (ListedVolume other : valid) {
      LvmRow row = other.row();
      if (other.snapshotId().equals(Optional.of(target))) {
        continue;
      }
      long written =
          valid.stream()
              .filter(one ->
                  one.snapshotId().equals(Optional.of(target))
                      && one.origin().equals(other.origin()))
              .mapToLong(one -> one.row().snapshotUsedBytes())
              .findFirst()
              .orElse(row.originBytes());
      // LVM rounds the usage, and the guest writes until it has stopped.
      long margin = row.bytes() / 20;
      long size =
          Math.min(
              SnapshotSpec.maxBytes(row.originBytes()), row.snapshotUsedBytes() + written + margin);
      long count = Math.ceilDiv(size - row.bytes(), Math.max(1, row.extentBytes()));
      if (count > 0) {
        extents.put(other, count);
        if (needed.merge(row.group(), count * row.extentBytes(), Long::sum)
            > row.groupFreeBytes()) {
          throw new IOException(
              "the other snapshots would overflow during the rollback: they need %s more, but the volume group '%s' has %s free; add space, or remove a snapshot"
                  .formatted(
                      Sizes.rounded(needed.getOrDefault(row.group(), 0L)),
                      row.group(),
                      Sizes.rounded(row.groupFreeBytes())));
        }
      }
    }
    for (Map.Entry<ListedVolume, Long> growth : extents.entrySet()) {
      change(
          growth.getKey().origin(),
          LvmDriver.extendBy(growth.getKey().row().name(), growth.getValue()));
    }
  }

  void delete(String id) throws IOException, InterruptedException {
    for (ListedVolume listed : list()) {
      if (listed.deletableId().equals(Optional.of(id))) {
        delete(listed);
      }
    }
  }

  void delete(ListedVolume snapshot) throws IOException, InterruptedException {
    if (snapshot.row().origin().isEmpty()) {
      lvm().remove(snapshot.row());
      return;
    }
    change(snapshot.origin(), LvmDriver.remove(snapshot.row().name()));
    lvm().flush(snapshot.row().group());
  }

  /** LVM suspends the origin briefly. A command that fails or is killed can leave it suspended. */
  private void change(String origin, List<String> command)
      throws IOException, InterruptedException {
    String note = GuestHold.DIRECTORY + "/" + origin.replace('/', '=') + NOTE;
    tools.host().write(note, origin);
    StorageTools.runToCompletion(() -> {
      try {
        lvm().remap(command);
      } catch (IOException e) {
        try {
          resume(origin, note);
        } catch (IOException also) {
          e.addSuppressed(also);
        }
        throw e;
      }
      tools.host().delete(note);
    });
  }

  /** Resumes the logical volumes on which an earlier daemon was running a command. */
  void resumeInterrupted() throws IOException, InterruptedException {
    for (String file : tools.host().list(GuestHold.DIRECTORY)) {
      String note = GuestHold.DIRECTORY + "/" + file;
      Optional<String> origin = file.endsWith(NOTE) ? tools.host().read(note) : Optional.empty();
      if (origin.isPresent()) {
        resume(origin.get(), note);
      }
    }
  }

  private void resume(String origin, String note) throws IOException, InterruptedException {
    lvm().remap(LvmDriver.refresh(origin));
    tools.host().delete(note);
  }

  private Lvm lvm() {
    return new Lvm(tools);
  }
}
