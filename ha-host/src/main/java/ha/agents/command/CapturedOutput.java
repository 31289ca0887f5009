package ha.agents.command;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The first and the last part of an output of any length. */
final class CapturedOutput {
  static final int LIMIT_BYTES = 64 * 1024;
  private static final String CUT = "[... ";
  private static final String CUT_END = " bytes left out ...]";

  private final byte[] head = new byte[LIMIT_BYTES / 2];
  private final byte[] tail = new byte[LIMIT_BYTES / 2];
  private int headLength;
  private long tailWritten;

  /** True if {@code line} is the marker for omitted output. */
  static boolean isCut(String line) {
    return line.startsWith(CUT) && line.endsWith(CUT_END);
  }

  void append(byte[] bytes, int length) {
    int toHead = Math.min(length, head.length - headLength);
    System.arraycopy(bytes, 0, head, headLength, toHead);
    headLength += toHead;
    for (int i = toHead; i < length; i++) {
      tail[(int) (tailWritten++ % tail.length)] = bytes[i];
    }
  }

  /** The whole output, or its head and tail around a line that gives the omitted size. */
  String text() {
    if (tailWritten <= tail.length) {
      // Decoded as one, so that no character is cut where head and tail meet.
      byte[] all = Arrays.copyOf(head, headLength + (int) tailWritten);
      System.arraycopy(tail, 0, all, headLength, (int) tailWritten);
      return new String(all, StandardCharsets.UTF_8);
    }
    String first = new String(head, 0, headLength, StandardCharsets.UTF_8);
    int split = (int) (tailWritten % tail.length);
    byte[] last = Arrays.copyOfRange(tail, split, split + tail.length);
    System.arraycopy(tail, 0, last, tail.length - split, split);
    return first
        + "\n"
        + CUT
        + (tailWritten - tail.length)
        + CUT_END
        + "\n"
        + new String(last, StandardCharsets.UTF_8);
  }
}
