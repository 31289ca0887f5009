package ha.agents.drbd;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The location and the first words of a managed volume's DRBD file. */
public final class ManagedDrbdFile {
  /** DRBD's tools need two hosts, so the file of a volume with one replica names this one. */
  public static final String NO_PEER = "no-peer.invalid";

  private static final String MARK = "# Managed volume ";
  private static final Pattern NO_PEER_SECTION =
      Pattern.compile("(?m)^\\s*on\\s+" + Pattern.quote(NO_PEER) + "\\s*\\{");
  private static final Pattern VOLUME = Pattern.compile("\\bvolume\\s+([0-9]{1,5})\\s*\\{");

  private ManagedDrbdFile() {}

  public static String path(String resource) {
    return "/etc/drbd.d/" + resource + ".res";
  }

  public static String mark(String volumeId) {
    return MARK + volumeId + ".";
  }

  static boolean isManaged(String text) {
    return text.startsWith(MARK);
  }

  /** The numbers of the disks that the file lists. */
  public static Set<Integer> disks(String text) {
    Set<Integer> numbers = new TreeSet<>(Set.of(0));
    VOLUME.matcher(text).results().forEach(match -> numbers.add(Integer.valueOf(match.group(1))));
    return numbers;
  }

  /** True for a disk that a job is adding to a managed volume, or is deleting. */
  static boolean omits(String text, int disk) {
    return disk != 0 && isManaged(text) && !disks(text).contains(disk);
  }

  /** True for a managed volume with one replica. */
  public static boolean isSingle(String text) {
    return isManaged(text) && NO_PEER_SECTION.matcher(text).find();
  }
}
