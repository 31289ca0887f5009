package ha.model;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An NFS share with a fence disk or with backups, which each node mounts itself. */
public record NfsShare(String host, String export) {
  public static final String PARAMETER = "nfs";
  public static final String VERSION_4_PARAMETER = "nfs4-fallback";
  public static final String EXPECTED = "HOST:/PATH, such as 10.0.0.9:/volume1/cluster";

  private static final Pattern FORM =
      Pattern.compile("(\\w[\\w.-]{0,60}|\\[[\\p{XDigit}:.]+]):(/[\\w ./+@-]{0,180})");

  public static Optional<NfsShare> parse(String text) {
    return Optional.of(FORM.matcher(text.strip()))
        .filter(Matcher::matches)
        .map(parts -> new NfsShare(parts.group(1), parts.group(2)));
  }

  /** Each share has its own directory, so a changed configuration never uses the old mount. */
  public String mountPoint() {
    return "/run/had-nfs/" + directoryName();
  }

  /** Backups need other mount options than a fence disk. */
  public String backupMountPoint() {
    return "/run/had-backup/" + directoryName();
  }

  private String directoryName() {
    return host + export.replace('/', ':').replace(' ', '%');
  }

  @Override
  public String toString() {
    return host + ":" + export;
  }
}
