package ha.host.drbd;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One line of {@code drbdadm get-gi}. The command reads the metadata on the disk if the disk is not
 * attached.
 *
 * @param current the generation of the data
 * @param bitmap the generation since which the peer lacks writes; zero if it lacks none
 * @param inUse whether the replica is connected or Primary. On a detached disk, this shows that the
 *     replica was not stopped cleanly.
 */
public record DrbdGeneration(long current, long bitmap, boolean inUse) {
  private static final Pattern LINE =
      Pattern.compile(
          "(\\p{XDigit}{16}):(\\p{XDigit}{16})(?::\\p{XDigit}{16}){0,2}((?::[01]){0,32})");

  /** Returns one element for each volume and peer. */
  public static List<DrbdGeneration> parse(String output) {
    return LINE.matcher(output)
        .results()
        .map(line ->
            new DrbdGeneration(
                uuid(line.group(1)), uuid(line.group(2)), isInUse(line.group(3).replace(":", ""))))
        .toList();
  }

  /** The lowest bit is only the role. */
  private static long uuid(String hex) {
    return Long.parseUnsignedLong(hex, 16) & ~1L;
  }

  /** DRBD 8.4 has 7 flags, and DRBD 9 has 10 or 12. {@code drbdadm show-gi} explains them. */
  private static boolean isInUse(String flags) {
    int primary = 2;
    int connected = flags.length() <= 7 ? 3 : flags.length() < 12 ? 6 : 7;
    return flags.startsWith("1", primary) || flags.startsWith("1", connected);
  }

  /** {@code CURRENT,BITMAP}, for the replica's attribute. */
  public String text() {
    return "%016X,%016X".formatted(current, bitmap);
  }

  /** Combines two volumes, so that a split brain of either one is visible. */
  public DrbdGeneration plus(DrbdGeneration other) {
    return new DrbdGeneration(current + other.current, bitmap | other.bitmap, inUse || other.inUse);
  }
}
