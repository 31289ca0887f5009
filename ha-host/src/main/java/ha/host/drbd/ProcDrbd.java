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

  /** True if only some of these devices are Primary. */
  public boolean hasMixedRoles(List<Integer> minors) {
    return minors.stream().flatMap(minor -> role(minor).stream()).distinct().count() > 1;
  }
}
