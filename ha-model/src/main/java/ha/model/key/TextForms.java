package ha.model.key;

import ha.model.Sizes;
import ha.model.vm.LibraryImage;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;

/** Validators for the value types in VM settings, such as sizes, paths and MAC addresses. */
public final class TextForms {
  public static final String SIZE = "size with unit";

  public static final Kind IDENTIFIER = named("identifier").orElseThrow();

  private TextForms() {}

  static Optional<Kind> named(String name) {
    return switch (name) {
      case SIZE ->
          form(text -> bytes(text).isPresent(), "a whole number and a unit (M, G, T)", "4G");
      case "identifier" ->
          matching("\\w[\\w.-]{0,254}", "a name of letters, digits and ._-", "name-1");
      case "image name or absolute path" ->
          matching(
              "/\\P{Cc}+|" + LibraryImage.NAME,
              "an absolute path, or a name from hactl image list",
              "/var/tmp/debian.qcow2");
      case "image name or plain path" ->
          matching(
              "/[\\w.+@/-]+|" + LibraryImage.NAME,
              "an absolute path of letters, digits and ._+@/-, or a name from hactl image list",
              "/srv/debian.iso");
      case "user name" ->
          matching(
              "[a-z_][a-z0-9_-]{0,31}", "a user name of lowercase letters, digits and _-", "admin");
      case "MAC address" ->
          matching(
              "(?i)(?![0:]+$)[0-9a-f][02468ace](:[0-9a-f]{2}){5}",
              "a unicast MAC address with colons", "52:54:00:12:34:56");
      case "IP address" -> form(TextForms::isAddress, "an IP address", "10.0.0.254");
      case "IP address/prefix" ->
          form(TextForms::hasPrefix, "an IP address with a prefix length", "10.0.0.50/24");
      default -> Optional.empty();
    };
  }

  /** A number without a unit is in bytes. The minimum of 1 MiB catches a forgotten unit. */
  public static Optional<Long> bytes(String size) {
    return Sizes.read(Sizes.meant(size).orElse(size))
        .filter(bytes -> bytes >= 1 << 20 && bytes <= 1L << 50);
  }

  private static Optional<Kind> matching(String pattern, String expected, String example) {
    return form(text -> text.matches(pattern), expected, example);
  }

  private static Optional<Kind> form(Predicate<String> test, String expected, String example) {
    return Optional.of(Kind.Form.of(test, expected, example));
  }

  public static boolean hasPrefix(String text) {
    String[] parts = text.split("/", -1);
    return parts.length == 2
        && isAddress(parts[0])
        && parts[1].matches("[1-9]\\d{0,2}")
        && Integer.parseInt(parts[1]) <= (text.contains(":") ? 128 : 32);
  }

  /** Java also accepts short forms such as 10.1, which cloud-init does not. */
  public static boolean isAddress(String text) {
    try {
      return text.matches("[0-9A-Fa-f:]+|[0-9.]+")
          && (InetAddress.ofLiteral(text).getHostAddress().equals(text) || text.contains(":"));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
