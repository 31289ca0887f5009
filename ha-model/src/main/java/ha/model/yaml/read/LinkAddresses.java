package ha.model.yaml.read;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates link addresses without name resolution. */
public final class LinkAddresses {
  private static final Pattern DIGITS_AND_DOTS = Pattern.compile("[0-9.]+");

  /** Stricter than Java, which also accepts fewer parts, leading zeros and brackets. */
  private static final Pattern FIGURES =
      Pattern.compile(
          "([0-9a-fA-F]{0,4}:){2,8}[0-9a-fA-F]{0,4}|(([0-9a-fA-F]{0,4}:){2,7})?((0|[1-9][0-9]{0,2})\\.){3}(0|[1-9][0-9]{0,2})");

  private static final Pattern LABEL =
      Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?");

  private LinkAddresses() {}

  /** Whether {@code text} is the address of some host (IPv4 or IPv6), or a host name. */
  static boolean good(String text) {
    if (text.equals("::") || text.equals("0.0.0.0")) {
      return false;
    }
    return isName(text)
        ? hostName(text)
        : figures(text.replaceFirst("(:.*?)%.*", "$1")).isPresent();
  }

  /** Parses a literal host address, ignoring any interface or prefix length after it. */
  public static Optional<InetAddress> read(String text) {
    String address = text.split("[%/]", 2)[0];
    return good(address) ? figures(address) : Optional.empty();
  }

  private static Optional<InetAddress> figures(String text) {
    try {
      return Optional.of(text).filter(FIGURES.asMatchPredicate()).map(InetAddress::ofLiteral);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Whether a valid address is a host name that must be resolved. */
  static boolean isName(String text) {
    return text.indexOf(':') < 0 && !DIGITS_AND_DOTS.matcher(text).matches();
  }

  private static boolean hostName(String text) {
    if (text.isEmpty() || text.length() > 253) {
      return false;
    }
    for (String label : text.split("\\.", -1)) {
      if (!LABEL.matcher(label).matches()) {
        return false;
      }
    }
    return true;
  }
}
