package ha.host.lvm;

import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One line of a report. A column that the query did not select is empty or zero. */
public record LvmRow(SortedMap<String, String> columns) {
  /** The start of the tag that has the ID of a managed volume. */
  public static final String VOLUME_TAG = "ha.volume=";

  private static final Pattern RANGE = Pattern.compile("(\\S+):([0-9]{1,12})-([0-9]{1,12})");

  public String group() {
    return text("vg_name");
  }

  /** Whether the cluster has created the row's volume group. */
  public boolean isClusterGroup() {
    return groupTags().stream().anyMatch(tag -> tag.startsWith(VOLUME_TAG));
  }

  public String volume() {
    return text("lv_name");
  }

  public String disk() {
    return text("pv_name");
  }

  public String origin() {
    return text("origin");
  }

  public String moveSource() {
    return text("move_pv");
  }

  public long bytes() {
    return number("lv_size");
  }

  public long originBytes() {
    return number("origin_size");
  }

  public long diskFreeBytes() {
    return number("pv_free");
  }

  public long diskUsedBytes() {
    return number("pv_used");
  }

  public long groupFreeBytes() {
    return number("vg_free");
  }

  public long extentBytes() {
    return number("vg_extent_size");
  }

  public long volumeCount() {
    return number("lv_count");
  }

  public long missingDisks() {
    return number("vg_missing_pv_count");
  }

  public List<String> volumeTags() {
    return tags("lv_tags");
  }

  public List<String> diskTags() {
    return tags("pv_tags");
  }

  public List<String> groupTags() {
    return tags("vg_tags");
  }

  /** {@code GROUP/VOLUME}. */
  public String name() {
    return group() + "/" + volume();
  }

  /** The physical volume's UUID, without hyphens. */
  public String uuid() {
    return text("pv_uuid").replace("-", "");
  }

  public boolean isOpen() {
    return !text("lv_device_open").isEmpty();
  }

  public boolean isInvalidSnapshot() {
    return text("lv_attr").matches("....[IS].*");
  }

  public long snapshotUsedBytes() {
    String percent = text("data_percent");
    return percent.matches("[0-9]{1,3}\\.[0-9]+")
        ? (long) (bytes() * Double.parseDouble(percent) / 100)
        : 0;
  }

  public boolean isMoveMirror() {
    return text("lv_attr").startsWith("p");
  }

  public boolean isVirtual() {
    return text("lv_attr").startsWith("v");
  }

  public boolean isCopied() {
    return text("copy_percent").startsWith("100");
  }

  Stream<ExtentRange> extents() {
    return RANGE
        .matcher(text("seg_pe_ranges"))
        .results()
        .map(match -> {
          long first = Long.parseLong(match.group(2));
          return new ExtentRange(
              group(), volume(), match.group(1), first, Long.parseLong(match.group(3)) - first + 1);
        });
  }

  private String text(String column) {
    return columns.getOrDefault(column, "");
  }

  private long number(String column) {
    return text(column).matches("[0-9]{1,18}") ? Long.parseLong(text(column)) : 0;
  }

  private List<String> tags(String column) {
    return List.of(text(column).split(",", -1));
  }
}
