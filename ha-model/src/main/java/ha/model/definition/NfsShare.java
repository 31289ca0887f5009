package ha.model.definition;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An NFS share with a fence disk, which each node mounts itself. */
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

  public static Optional<NfsShare> of(FenceDeviceDefinition device) {
    return Optional.ofNullable(device.parameters().get(PARAMETER))
        .filter(_ -> device.has(DeviceTrait.MESSAGE_DISK))
        .flatMap(NfsShare::parse);
  }

  /** Each share has its own directory, so a changed configuration never uses the old mount. */
  public String mountPoint() {
    return "/run/had-nfs/" + host + export.replace('/', ':').replace(' ', '%');
  }

  @Override
  public String toString() {
    return host + ":" + export;
  }
}
