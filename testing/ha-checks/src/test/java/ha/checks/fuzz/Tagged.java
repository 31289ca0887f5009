package ha.checks.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Builds fuzz inputs whose first byte selects the format of the remaining bytes. */
public final class Tagged {
  private Tagged() {}

  public static byte[] of(int tag, byte[] body) {
    byte[] input = new byte[body.length + 1];
    input[0] = (byte) tag;
    System.arraycopy(body, 0, input, 1, body.length);
    return input;
  }

  static byte[] of(int tag, String body) {
    return of(tag, body.getBytes(StandardCharsets.UTF_8));
  }

  /** The tag, from 0 to {@code count - 1}. */
  public static int tag(byte[] input, int count) {
    return input.length == 0 ? 0 : Byte.toUnsignedInt(input[0]) % count;
  }

  public static byte[] body(byte[] input) {
    return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
  }

  static String text(byte[] input) {
    return new String(body(input), StandardCharsets.UTF_8);
  }
}
