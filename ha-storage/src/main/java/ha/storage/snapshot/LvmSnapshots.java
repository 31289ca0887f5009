package ha.storage.snapshot;

import ha.model.NodeName;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.storage.host.DiskOverwrite;
import ha.storage.host.Lvm;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The LVM commands for snapshots. A snapshot is never merged into its origin: that would also
 * restore DRBD's metadata, and leave two different replicas that both claim to be up to date.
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
  record ListedVolume(Lvm.LvmRow row) {
    /** Present only for a snapshot that the cluster has created. */
    Optional<String> snapshotId() {
      return tag(ID_TAG).filter(_ -> !row.text("origin").isEmpty());
    }

    boolean isSnapshotOf(ManagedVolume volume) {
      return tag(VOLUME_TAG).equals(Optional.of(volume.id()));
    }

    boolean is(ManagedVolume.Backing backing) {
      return row.name().equals(Lvm.name(backing));
    }

    /** True after an overflow or an I/O error. The origin is not affected. */
    boolean isInvalid() {
      return row.text("lv_attr").matches("....[IS].*");
    }

    long usedBytes() {
      String percent = row.text("data_percent");
      return percent.matches("[0-9]{1,3}\\.[0-9]+")
          ? (long) (row.number("lv_size") * Double.parseDouble(percent) / 100)
          : 0;
    }

    private String origin() {
      return row.text("vg_name") + "/" + row.text("origin");
    }

    private Optional<String> tag(String prefix) {
      return row.tags("lv_tags").stream()
          .filter(tag -> tag.startsWith(prefix))
          .map(tag -> tag.substring(prefix.length()))
          .findFirst();
    }
  }

  List<ListedVolume> list() throws IOException, InterruptedException {
    String columns =
        "vg_name,lv_name,lv_size,lv_tags,lv_attr,origin,origin_size,data_percent,vg_free,"
            + "vg_extent_size";
    return lvm().report("lvs", columns).stream().map(ListedVolume::new).toList();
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
        "lvcreate",
        "--snapshot",
        "--permission=r",
        "--chunksize=" + DiskOverwrite.CHUNK_BYTES + "b",
        "--size=" + Math.ceilDiv(SnapshotSpec.reserveBytes(disk.backingBytes()), 1 << 20) + "m",
        "--name=" + spec.of(origin).logicalVolume(),
        "--addtag=" + ID_TAG + spec.id(),
        "--addtag=" + VOLUME_TAG + volume.id(),
        Lvm.name(origin));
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
   * @throws IOException also if the volume group is full
   */
  void extendIfNeeded(ListedVolume snapshot) throws IOException, InterruptedException {
    Lvm.LvmRow row = snapshot.row();
    long size = row.number("lv_size");
    long reserve = SnapshotSpec.reserveBytes(row.number("origin_size"));
    long missing = SnapshotSpec.maxBytes(row.number("origin_size")) - size;
    if (missing <= 0 || size - snapshot.usedBytes() >= reserve / 2) {
      return;
    }
    long extent = Math.max(1, row.number("vg_extent_size"));
    long extents =
        Math.min(Math.ceilDiv(Math.min(reserve, missing), extent), row.number("vg_free") / extent);
    if (extents == 0) {
      throw new IOException("the volume group '" + row.text("vg_name") + "' is full");
    }
    change(snapshot.origin(), "lvextend", "--extents=+" + extents, row.name());
  }

  void delete(String id) throws IOException, InterruptedException {
    for (ListedVolume listed : list()) {
      if (listed.snapshotId().equals(Optional.of(id))) {
        delete(listed);
      }
    }
  }

  void delete(ListedVolume snapshot) throws IOException, InterruptedException {
    change(snapshot.origin(), "lvremove", "--yes", snapshot.row().name());
    lvm().flush(snapshot.row().text("vg_name"));
  }

  /** LVM suspends the origin briefly. A command that fails or is killed can leave it suspended. */
  private void change(String origin, String command, String... arguments)
      throws IOException, InterruptedException {
    String note = GuestHold.DIRECTORY + "/" + origin.replace('/', '=') + NOTE;
    tools.host().write(note, origin);
    StorageTools.runToCompletion(() -> {
      try {
        lvm().remap(command, arguments);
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
    lvm().remap("lvchange", "--refresh", origin);
    tools.host().delete(note);
  }

  private Lvm lvm() {
    return new Lvm(tools);
  }
}
