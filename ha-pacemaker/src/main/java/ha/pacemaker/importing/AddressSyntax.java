package ha.pacemaker.importing;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;

/** IP addresses and netmasks as other cluster managers write them. Never looks up a name. */
final class AddressSyntax {
  private static final Pattern LITERAL =
      Pattern.compile(
          "(?:(?:0|[1-9]\\d{0,2})\\.){3}(?:0|[1-9]\\d{0,2})|\\p{XDigit}*:[\\p{XDigit}:.]*");

  private AddressSyntax() {}

  static Optional<InetAddress> address(String text) {
    try {
      return Optional.of(text).filter(LITERAL.asMatchPredicate()).map(InetAddress::ofLiteral);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static int bits(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }

  /** The prefix length for {@code 26} or {@code 255.255.255.192}; empty if it is not valid. */
  static Optional<Integer> prefix(InetAddress address, String netmask) {
    if (netmask.matches("\\d{1,3}")) {
      return Optional.of(Integer.parseInt(netmask)).filter(length -> length <= bits(address));
    }
    return address(netmask)
        .filter(mask -> bits(mask) == Integer.SIZE && bits(address) == Integer.SIZE)
        .map(mask -> ByteBuffer.wrap(mask.getAddress()).getInt())
        .filter(mask -> Integer.bitCount(mask) == Integer.numberOfLeadingZeros(~mask))
        .map(Integer::bitCount);
  }
}
