package ha.agents.filesystem;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One line of {@code /proc/PID/mountinfo} (proc_pid_mountinfo(5)).
 *
 * @param id of this very mount, in this boot
 * @param parent the mount on which it lies
 * @param device major and minor number of the file system, {@code 147:0}
 * @param root what of the file system is seen at {@code point}
 * @param options of the mount and of the file system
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
  /** With this the numbers begin of what does not lie on one block device. */
  static final String NO_BLOCK_DEVICE = "0:";

  /** The major number of DRBD's devices, in the kernel's list. */
  private static final String DRBD = "147:";

  /** Reads a line; empty if it is none. */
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

  /** Whether mount(8) means this by {@code wanted}; it falls back to what it finds on the disk. */
  boolean isOf(String wanted) {
    return wanted.equals("auto") || type.startsWith(wanted) || type.endsWith("." + wanted);
  }

  /**
   * What block device it uses, as {@code 8:17}; of btrfs also which of the trees on it, as {@code
   * 8:17/subvolid=5}: these are mounted apart from each other, and under a number that is not the
   * device's. Empty where there is no such device.
   */
  Optional<String> tree() {
    if (!device.startsWith(NO_BLOCK_DEVICE)) {
      return Optional.of(device);
    }
    return source.startsWith("/dev/")
        ? BlockDevice.number(Path.of(source)).map(number -> number + "/" + subvolume())
        : Optional.empty();
  }

  /** Whether mount(8) would mount the same tree of a btrfs with these options. */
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

  /** Over a network from a server that others may use as well. */
  boolean isNfs() {
    return Nfs.isType(type);
  }

  /** Whether writing and reading stop while DRBD waits for its peer to be fenced. */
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
