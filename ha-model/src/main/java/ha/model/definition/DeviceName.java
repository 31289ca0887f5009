package ha.model.definition;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The canonical name of a block device: {@code UUID=…} is {@code /dev/disk/by-uuid/…}, and {@code
 * /dev/mapper/vg-lv} is {@code /dev/vg/lv}.
 */
public record DeviceName(String path) {
  /** The tags of mount(8). For each, udev creates links under the lowercase name. */
  private static final Pattern TAG =
      Pattern.compile("((?:PART)?(?:UUID|LABEL))=\\s*\"?([^\"]*)\"?");

  private static final String MAPPER = "/dev/mapper/";
  private static final String MAPPED = "/dev/disk/by-id/dm-name-";

  /** LVM doubles hyphens in names, so a single hyphen separates the group from the volume. */
  private static final Pattern SINGLE_HYPHEN = Pattern.compile("(?<!-)-(?!-)");

  /** Names that are derived from the disk's own identity or from a DRBD resource. */
  private static final Pattern EVERYWHERE =
      Pattern.compile("/dev/(drbd.*|disk/by-(id|uuid|partuuid)/.*)");

  /** Empty if {@code written} is not a device, such as {@code server:/path}. */
  public static Optional<DeviceName> of(String written) {
    // ocf:heartbeat:Filesystem knows mount's -U and -L, too.
    String text = written.strip().replaceFirst("^-U", "UUID=").replaceFirst("^-L", "LABEL=");
    Matcher tag = TAG.matcher(text);
    if (tag.matches()) {
      String link = "/dev/disk/by-" + tag.group(1).toLowerCase(Locale.ROOT) + "/";
      return Optional.of(new DeviceName(link + tag.group(2)));
    }
    return text.startsWith("/") && !text.startsWith("//")
        ? Optional.of(new DeviceName(unmapped(clean(text))))
        : Optional.empty();
  }

  /** Removes redundant slashes and {@code ./} segments. */
  static String clean(String path) {
    String single = path.replaceAll("/(\\./)*/*", "/");
    return single.length() > 1 && single.endsWith("/")
        ? single.substring(0, single.length() - 1)
        : single;
  }

  private static String unmapped(String path) {
    String name =
        path.startsWith(MAPPER)
            ? path.substring(MAPPER.length())
            : path.startsWith(MAPPED) ? path.substring(MAPPED.length()) : "";
    String[] parts = SINGLE_HYPHEN.split(name, -1);
    if (parts.length == 2) {
      return "/dev/" + parts[0].replace("--", "-") + "/" + parts[1].replace("--", "-");
    }
    return name.isEmpty() ? path : MAPPER + name;
  }

  /** Whether the name refers to the same disk on all nodes, rather than a local disk. */
  public boolean sameEverywhere() {
    return EVERYWHERE.matcher(path).matches();
  }

  @Override
  public String toString() {
    return path;
  }
}
