package ha.setup;

import ha.api.ServerCertificate;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32;

/**
 * The code that the user copies from {@code hactl init} to {@code hactl join}. It has only
 * lowercase letters and digits, so a double click selects it, and it needs no shell quoting.
 *
 * @param addresses the listener's addresses, best first; at most {@value #MAX_ADDRESSES}
 * @param fingerprint the first 128 bits of the SHA-256 hash of its certificate, in hexadecimal
 * @param secret 128 random bits, in hexadecimal
 */
record JoinCode(List<InetAddress> addresses, int port, String fingerprint, String secret) {
  static final int SECRET_BYTES = 16;
  static final int MAX_ADDRESSES = 8;
  private static final int RADIX = 36;
  private static final byte VERSION = 1;
  private static final int CHECK_BYTES = 2;

  JoinCode {
    addresses = List.copyOf(addresses);
  }

  String text() {
    ByteBuffer bytes = ByteBuffer.allocate(512).put(VERSION).putShort((short) port);
    bytes.put(HexFormat.of().parseHex(fingerprint)).put(HexFormat.of().parseHex(secret));
    for (InetAddress address : addresses) {
      bytes.put((byte) address.getAddress().length).put(address.getAddress());
    }
    bytes.putShort(check(bytes.array(), bytes.position()));
    return new BigInteger(1, Arrays.copyOf(bytes.array(), bytes.position())).toString(RADIX);
  }

  /**
   * Parses a code.
   *
   * @throws IllegalArgumentException with a message for the user if the code is invalid
   */
  static JoinCode parse(String text) {
    byte[] all = digits(text);
    int length = all.length - CHECK_BYTES;
    if (length < 0 || ByteBuffer.wrap(all, length, CHECK_BYTES).getShort() != check(all, length)) {
      throw new IllegalArgumentException("the code is incomplete or mistyped");
    }
    if (all[0] != VERSION) {
      throw new IllegalArgumentException("the code is from a different version of hactl");
    }
    ByteBuffer bytes = ByteBuffer.wrap(all, 1, length - 1);
    int port = Short.toUnsignedInt(bytes.getShort());
    String fingerprint = HexFormat.of().formatHex(take(bytes, SECRET_BYTES));
    String secret = HexFormat.of().formatHex(take(bytes, SECRET_BYTES));
    List<InetAddress> addresses = new ArrayList<>();
    while (bytes.hasRemaining()) {
      try {
        addresses.add(InetAddress.getByAddress(take(bytes, bytes.get())));
      } catch (UnknownHostException e) {
        throw new IllegalArgumentException("the code contains no address", e);
      }
    }
    return new JoinCode(addresses, port, fingerprint, secret);
  }

  private static byte[] digits(String text) {
    try {
      String typed = text.replaceAll("\\s", "").toLowerCase(Locale.ROOT);
      return new BigInteger(typed, RADIX).toByteArray();
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("the code may contain only letters and digits", e);
    }
  }

  private static byte[] take(ByteBuffer bytes, int count) {
    byte[] taken = new byte[count];
    bytes.get(taken);
    return taken;
  }

  private static short check(byte[] bytes, int length) {
    CRC32 crc = new CRC32();
    crc.update(bytes, 0, length);
    return (short) crc.getValue();
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "JoinCode[" + addresses + ":" + port + "]";
  }

  /** The first 128 bits of a certificate's SHA-256 hash. */
  static String fingerprint(X509Certificate certificate) {
    return HexFormat.of().formatHex(ServerCertificate.fingerprint(certificate), 0, SECRET_BYTES);
  }
}
