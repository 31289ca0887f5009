package ha.host.lvm;

import static ha.host.ToolText.concat;

import ha.host.ToolQuery;
import ha.host.ToolText;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The commands of LVM. A logical volume is given as {@code GROUP/VOLUME} or by its path. */
public final class LvmDriver {
  public static final String PROGRAM = "lvm";

  /** Opening a DRBD device would block while its I/O is suspended, and would show a guest's LVM. */
  private static final String FILTER = "filter = [\"r|^/dev/drbd|\"]";

  private static final Pattern FREE_GROUP = Pattern.compile("(?m)^ *(\\S+) +[1-9]\\d* *$");

  private record Report(List<SortedMap<String, List<SortedMap<String, String>>>> report) {}

  private LvmDriver() {}

  public static ToolQuery<List<LvmRow>> logicalVolumes() {
    return report("lvs", "vg_name,lv_name,lv_size,lv_tags,lv_device_open");
  }

  /** All logical volumes, with the columns that describe a snapshot. */
  public static ToolQuery<List<LvmRow>> snapshotUsage() {
    return report(
        "lvs",
        "vg_name,lv_name,lv_size,lv_tags,lv_attr,origin,origin_size,data_percent,vg_free,"
            + "vg_extent_size");
  }

  public static ToolQuery<List<LvmRow>> physicalVolumes() {
    return report(
        "pvs",
        "pv_name,pv_uuid,pv_free,pv_used,pv_tags,"
            + "vg_name,vg_free,vg_extent_size,vg_tags,lv_count,vg_missing_pv_count");
  }

  public static ToolQuery<List<ExtentRange>> extents() {
    return report("lvs", "vg_name,lv_name,seg_pe_ranges")
        .map(rows -> rows.stream().flatMap(LvmRow::extents).toList());
  }

  /** The temporary volumes of pvmove, whose names LVM reserves. */
  public static ToolQuery<List<LvmRow>> moveVolumes(String group) {
    return report("lvs", "vg_name,lv_name,lv_attr,copy_percent,move_pv", "--all", group)
        .map(rows ->
            rows.stream()
                .filter(row -> row.volume().matches("\\[?pvmove[0-9]+]?|pvmove[0-9]+_mimage_[01]"))
                .toList());
  }

  public static ToolQuery<List<String>> groupsWithFreeSpace() {
    return new ToolQuery<>(
        List.of("vgs", "--noheadings", "-o", "vg_name,vg_free_count"),
        output -> ToolText.found(FREE_GROUP, output).toList());
  }

  /** Like {@link #logicalVolumes}, but also on the disks that the devices file does not list. */
  public static ToolQuery<List<LvmRow>> logicalVolumesOnAllDisks() {
    return report("lvs", "vg_name,lv_name,lv_tags", "--devicesfile", "");
  }

  /** Call this only if the devices file exists. A new one would hide all other groups. */
  public static List<String> addToDevicesFile(String group) {
    return lvm("vgimportdevices", group);
  }

  public static List<String> activateGroup(String group) {
    return lvm("vgchange", "--activate", "ay", group);
  }

  public static List<String> initializeDisk(String disk, String uuid) {
    return lvm("pvcreate", "--uuid", uuid, "--norestorefile", disk);
  }

  public static List<String> tagDisk(String disk, String tag) {
    return lvm("pvchange", "--addtag", tag, disk);
  }

  public static List<String> releaseDisk(String disk) {
    return lvm("pvremove", disk);
  }

  /** The name of the next volume group that the cluster creates: ha, ha2, and so on. */
  public static String newGroupName(Predicate<String> isTaken) {
    return IntStream.iterate(1, n -> n + 1)
        .mapToObj(n -> n == 1 ? "ha" : "ha" + n)
        .filter(isTaken.negate())
        .findFirst()
        .orElseThrow();
  }

  public static List<String> createGroup(String group, String disk, String tag) {
    return lvm("vgcreate", "--physicalextentsize=4m", "--addtag", tag, group, disk);
  }

  public static List<String> extendGroup(String group, String disk) {
    return lvm("vgextend", group, disk);
  }

  public static List<String> reduceGroup(String group, String disk) {
    return lvm("vgreduce", group, disk);
  }

  public static List<String> removeGroup(String group) {
    return lvm("vgremove", group);
  }

  /** LVM chooses the disks if {@code disks} is empty. */
  public static List<String> create(
      String group, String name, long bytes, List<String> tags, List<String> disks) {
    List<String> words =
        new ArrayList<>(lvm("lvcreate", "--yes", "--size=" + bytes + "b", "--name", name));
    tags.forEach(tag -> words.addAll(List.of("--addtag", tag)));
    words.add(group);
    return concat(words, disks);
  }

  /** The snapshot is read-only. */
  public static List<String> createSnapshot(
      String origin, String name, long bytes, long chunkBytes, List<String> tags) {
    List<String> words =
        new ArrayList<>(
            lvm(
                "lvcreate",
                "--snapshot",
                "--permission=r",
                "--chunksize=" + chunkBytes + "b",
                "--size=" + Math.ceilDiv(bytes, 1 << 20) + "m",
                "--name=" + name));
    tags.forEach(tag -> words.add("--addtag=" + tag));
    return concat(words, origin);
  }

  public static List<String> activate(String volume) {
    return lvm("lvchange", "--activate", "y", volume);
  }

  /** Also activates a volume that {@code lvm.conf} or its own flag excludes from activation. */
  public static List<String> activateExcluded(String group, String name) {
    String settings = "devices { %s } activation { volume_list=[\"%s\"] }".formatted(FILTER, group);
    return List.of(
        PROGRAM,
        "lvchange",
        "--config",
        settings,
        "--activate",
        "y",
        "--ignoreactivationskip",
        group + "/" + name);
  }

  /** Loads the volume's mapping again, and resumes its I/O. */
  public static List<String> refresh(String volume) {
    return lvm("lvchange", "--refresh", volume);
  }

  public static List<String> addTag(String volume, String tag) {
    return lvm("lvchange", "--addtag", tag, volume);
  }

  public static List<String> removeTag(String volume, String tag) {
    return lvm("lvchange", "--deltag", tag, volume);
  }

  /** LVM chooses the extents if {@code ranges} is empty. */
  public static List<String> extendTo(String volume, long bytes, List<String> ranges) {
    return concat(lvm("lvextend", "--size=" + bytes + "b", volume), ranges);
  }

  public static List<String> extendBy(String volume, long extents) {
    return lvm("lvextend", "--extents=+" + extents, volume);
  }

  public static List<String> remove(String volume) {
    return lvm("lvremove", "--yes", volume);
  }

  /** The freed extents keep their content. */
  public static List<String> removeWithoutDiscard(String volume) {
    return List.of(
        PROGRAM,
        "lvremove",
        "--config",
        "devices { " + FILTER + " issue_discards = 0 }",
        "--yes",
        volume);
  }

  /** Starts the copy and sleeps, because of the "+". All segments are later switched together. */
  public static List<String> startMove(String name, String extents, String target) {
    return List.of(
        PROGRAM,
        "pvmove",
        "--config",
        "devices { " + FILTER + " } global { use_lvmpolld = 0 }",
        "--atomic",
        "--interval=+86400",
        "--name",
        name,
        extents,
        target);
  }

  /** With a source, pvmove would start a new move if the old one has just ended. */
  public static List<String> finishMoves() {
    return lvm("pvmove", "--interval=1");
  }

  public static List<String> abortMove(String source) {
    return lvm("pvmove", "--abort", source);
  }

  private static ToolQuery<List<LvmRow>> report(String command, String columns, String... more) {
    return new ToolQuery<>(
        concat(
            lvm(command, "--reportformat=json", "--units=b", "--nosuffix", "--options=" + columns),
            more),
        output ->
            ToolText.json(output, Report.class).report().stream()
                .flatMap(report -> report.values().stream())
                .flatMap(List::stream)
                .map(LvmRow::new)
                .toList());
  }

  private static List<String> lvm(String command, String... arguments) {
    return concat(List.of(PROGRAM, command, "--config", "devices { " + FILTER + " }"), arguments);
  }
}
