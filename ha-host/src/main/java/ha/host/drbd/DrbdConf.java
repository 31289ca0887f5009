package ha.host.drbd;

import ha.host.ToolText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A resource's settings in {@code drbd.conf}.
 *
 * @param hosts the hosts of the resource; empty if unknown
 * @param isFenced whether DRBD suspends the writes and calls our fence-peer handler when it loses a
 *     peer, so that a replica that misses writes is marked outdated
 * @param diskless the hosts without a backing disk
 * @param numbers the hosts by DRBD 9 node-id
 */
public record DrbdConf(
    Set<String> hosts, boolean isFenced, Set<String> diskless, Map<Integer, String> numbers) {
  /** With {@code resource-only}, DRBD acknowledges writes while its handler waits. */
  public static final String POLICY = "resource-and-stonith";

  public static final DrbdConf UNKNOWN = new DrbdConf(Set.of(), false);

  private static final Pattern HOSTS = Pattern.compile("(?m)^\\s*on\\s+([^{]+)\\{");
  private static final Pattern NUMBER = Pattern.compile("(?m)^\\s*node-id\\s+([0-9]{1,3})\\s*;");
  private static final Pattern DISK = Pattern.compile("(?m)^\\s*disk\\s+\"?([^\\s;{\"]+)\"?\\s*;");
  private static final Pattern FENCING =
      Pattern.compile("(?m)(?:^|[{;])\\s*fencing\\s+([\\w-]+)\\s*;");
  private static final Pattern HANDLER = Pattern.compile("(?m)(?:^|[{;])\\s*fence-peer\\s+([^;]*)");

  public DrbdConf {
    hosts = Set.copyOf(hosts);
    diskless = Set.copyOf(diskless);
    numbers = Map.copyOf(numbers);
  }

  /** A configuration without known diskless hosts. */
  public DrbdConf(Set<String> hosts, boolean isFenced) {
    this(hosts, isFenced, Set.of(), Map.of());
  }

  /** Parses {@code drbdadm dump --verbose}, which includes the settings from {@code common}. */
  public static DrbdConf read(String dump) {
    Set<String> hosts = new HashSet<>();
    Set<String> diskless = new HashSet<>();
    Map<Integer, String> numbers = new TreeMap<>();
    Matcher host = HOSTS.matcher(dump);
    while (host.find()) {
      List<String> names = List.of(host.group(1).replace("\"", " ").strip().split("\\s+"));
      String section = section(dump, host.end());
      hosts.addAll(names);
      Matcher number = NUMBER.matcher(section);
      if (number.find()) {
        numbers.put(Integer.valueOf(number.group(1)), names.getFirst());
      }
      Set<String> disks = new HashSet<>();
      DISK.matcher(section).results().forEach(found -> disks.add(found.group(1)));
      if (disks.equals(Set.of("none"))) {
        diskless.addAll(names);
      }
    }
    boolean handler =
        ToolText.found(HANDLER, dump).reduce("", (_, last) -> last).contains("had-fence-peer");
    return new DrbdConf(hosts, handler && hasPolicy(dump), diskless, numbers);
  }

  /**
   * For a dump, in which the resource follows and overrides "common", or {@code drbdsetup show}.
   */
  public static boolean hasPolicy(String settings) {
    return ToolText.found(FENCING, settings).reduce("", (_, last) -> last).equals(POLICY);
  }

  /** The text from just after an opening brace through the matching closing brace. */
  static String section(String dump, int from) {
    int depth = 1;
    int end = from;
    while (end < dump.length() && depth > 0) {
      char c = dump.charAt(end++);
      depth += c == '{' ? 1 : c == '}' ? -1 : 0;
    }
    return dump.substring(from, end);
  }
}
