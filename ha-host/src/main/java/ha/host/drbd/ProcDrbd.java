package ha.host.drbd;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The text of {@code /proc/drbd}. In DRBD 8.4, each device has its own role, and {@code drbdsetup
 * events2} reports only the highest one. DRBD 9 lists no devices in this file.
 */
public record ProcDrbd(String text) {
  private static final Pattern VERSION_9 = Pattern.compile("(?m)^version: (9|[1-9][0-9])\\.");

  public boolean isDrbd9() {
    return VERSION_9.matcher(text).find();
  }

  public Optional<String> role(int minor) {
    return Pattern.compile("(?m)^ *" + minor + ": cs:\\S+ ro:(Primary|Secondary)/")
        .matcher(text)
        .results()
        .findFirst()
        .map(match -> match.group(1));
  }

  /** The same counters as those of {@code drbdsetup}; empty if the device is not listed. */
  public Optional<DrbdStatistics.IoCounters> io(int minor) {
    return Pattern.compile("(?m)^ *" + minor + ": cs:.*\\n +(ns:.*)")
        .matcher(text)
        .results()
        .findFirst()
        .map(match -> match.group(1))
        .map(line ->
            new DrbdStatistics.IoCounters(
                sum(line, "ap"),
                sum(line, "lo"),
                sum(line, "pe"),
                sum(line, "dr|dw"),
                sum(line, "ns|nr")));
  }

  private static long sum(String line, String names) {
    return Pattern.compile("\\b(?:" + names + "):(\\d{1,15})")
        .matcher(line)
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .sum();
  }

  /** The flags at the end of a device's line start with {@code s} while its I/O is suspended. */
  public boolean isSuspended(int minor) {
    return Pattern.compile("(?m)^ *" + minor + ": cs:.* s[a-zA-Z-]{5}$").matcher(text).find();
  }

  /** True if only some of these devices are Primary. */
  public boolean hasMixedRoles(List<Integer> minors) {
    return minors.stream().flatMap(minor -> role(minor).stream()).distinct().count() > 1;
  }
}
