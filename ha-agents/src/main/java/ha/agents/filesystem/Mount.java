package ha.agents.filesystem;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One line of {@code /proc/PID/mountinfo} (proc_pid_mountinfo(5)).
 *
 * @param id the mount ID, valid until the next boot
 * @param parent the ID of the parent mount
 * @param device major and minor number of the file system, {@code 147:0}
 * @param root the directory of the file system that is mounted at {@code point}
 * @param options the options of the mount and of the file system
 */
record Mount(
    long id,
    long parent,
    String device,
    Path root,
    Path point,
    String type,
    String source,
    List<String> options) {
  /** The device number prefix of file systems that are not on a single block device. */
  static final String NO_BLOCK_DEVICE = "0:";

  /** The registered major device number of DRBD. */
  private static final String DRBD = "147:";

  /** Parses a line; empty if it is malformed. */
  static Optional<Mount> parse(String line) {
    List<String> words = List.of(line.split(" ", -1));
    int dash = words.indexOf("-");
    if (dash < 6
        || words.size() < dash + 4
        || !words.getFirst().matches("[0-9]{1,18}")
        || !words.get(1).matches("[0-9]{1,18}")
        || plain(line).indexOf(0) >= 0) {
      return Optional.empty();
    }
    String options = words.get(5) + "," + words.get(dash + 3);
    return Optional.of(
        new Mount(
            Long.parseLong(words.getFirst()),
            Long.parseLong(words.get(1)),
            words.get(2),
            Path.of(plain(words.get(3))),
            Path.of(plain(words.get(4))),
            words.get(dash + 1),
            plain(words.get(dash + 2)),
            List.of(options.split(","))));
  }

  /** White space and backslashes are written as three octal digits. */
  static String plain(String written) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < written.length(); i++) {
      char c = written.charAt(i);
      boolean octal =
          c == '\\'
              && i + 3 < written.length()
              && written.substring(i + 1, i + 4).matches("[0-7]{3}");
      text.append(octal ? (char) Integer.parseInt(written.substring(i + 1, i + 4), 8) : c);
      i += octal ? 3 : 0;
    }
    return text.toString();
  }

  /** True if this mount matches the type {@code wanted}, which mount(8) may have detected. */
  boolean isOf(String wanted) {
    return wanted.equals("auto") || type.startsWith(wanted) || type.endsWith("." + wanted);
  }

  /**
   * The block device number, such as {@code 8:17}; empty if there is no block device. For btrfs, it
   * includes the subvolume, as in {@code 8:17/subvolid=5}, because subvolumes are mounted
   * independently and do not use the device's number.
   */
  Optional<String> tree() {
    if (!device.startsWith(NO_BLOCK_DEVICE)) {
      return Optional.of(device);
    }
    return source.startsWith("/dev/")
        ? BlockDevice.number(Path.of(source)).map(number -> number + "/" + subvolume())
        : Optional.empty();
  }

  /** True if these mount options select the same btrfs subvolume. */
  boolean isSubvolume(List<String> wanted) {
    Optional<String> number = wanted.stream().filter(o -> o.startsWith("subvolid=")).findFirst();
    String path =
        wanted.stream()
            .filter(o -> o.startsWith("subvol="))
            .map(o -> o.substring("subvol=".length()))
            .findFirst()
            .orElse("");
    return number.map(options::contains).orElseGet(() -> root.equals(Path.of("/").resolve(path)));
  }

  private String subvolume() {
    return options.stream().filter(o -> o.startsWith("subvolid=")).findFirst().orElse("");
  }

  boolean isNfs() {
    return Nfs.isType(type);
  }

  /** True for a DRBD device, whose I/O is suspended while the peer is being fenced. */
  boolean isOnDrbd() {
    return device.startsWith(DRBD);
  }

  boolean readOnly() {
    return options.contains("ro");
  }

  @Override
  public String toString() {
    return source + " (" + type + ") on " + point;
  }
}
