package ha.agents.xen;

import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A disk specification of xl-disk-configuration(5).
 *
 * @param target empty for a CD drive without a medium
 * @param backend the script or domain that interprets the target; empty if it is a local file
 */
record XlDisk(String target, String backend, boolean writable) {
  private static final Pattern PREFIX =
      Pattern.compile(
          "\\G\\s*(?:(iscsi|e?nbd|drbd)|phy|file|raw|qcow2?|vhd|tap2?|tapdisk|aio|ioemu):");
  private static final Set<String> FLAGS =
      Set.of(
          "cdrom",
          "direct-io-safe",
          "discard",
          "no-discard",
          "colo",
          "no-colo",
          "trusted",
          "untrusted");
  private static final Pattern READ_ONLY = Pattern.compile("(access=)?ro?|(devtype=|.*:)?cdrom");

  static XlDisk read(String specification) {
    String[] parts = specification.split("(?:^|,)\\s*target=", 2);
    Optional<String> target =
        parts.length == 2 ? Optional.of(parts[1].replaceFirst(",$", "")) : Optional.empty();
    String backend = "";
    boolean writable = true;
    for (String written : parts[0].split(",", -1)) {
      String field = written.strip();
      for (MatchResult prefix : PREFIX.matcher(written).results().toList()) {
        backend = prefix.group(1) == null ? backend : "block-" + prefix.group(1);
        field = written.substring(prefix.end()).strip();
      }
      if (field.startsWith("script=") || field.startsWith("backend=")) {
        backend = field.substring(field.indexOf('=') + 1);
      } else if (target.isEmpty() && !field.contains("=") && !FLAGS.contains(field)) {
        target = Optional.of(field);
      } else if (READ_ONLY.matcher(field).matches()) {
        writable = false;
      }
    }
    return new XlDisk(target.orElse(""), backend, writable);
  }

  boolean isLocalPath() {
    return backend.isEmpty() && target.startsWith("/");
  }

  /** The script {@code block-drbd} promotes and demotes the DRBD resource itself. */
  boolean switchesDrbdRole() {
    return backend.endsWith("block-drbd");
  }
}
