package ha.membership.links;

import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** 128 random bits, used as a session ID or a challenge. */
record Salt(long high, long low) {
  static final int BYTES = 16;

  /** Represents an absent value. {@link #draw} never returns it. */
  static final Salt NONE = new Salt(0, 0);

  private static final SecureRandom RANDOM = new SecureRandom();

  static Salt draw() {
    Salt drawn = new Salt(RANDOM.nextLong(), RANDOM.nextLong());
    return drawn.equals(NONE) ? draw() : drawn;
  }

  static Salt at(byte[] bytes, int offset) {
    return new Salt(BigEndian.longAt(bytes, offset), BigEndian.longAt(bytes, offset + Long.BYTES));
  }

  // Faster than the generated method, which matters because it runs several times per packet.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Salt that && high == that.high && low == that.low;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(low);
  }

  void put(byte[] bytes, int offset) {
    BigEndian.putLong(bytes, offset, high);
    BigEndian.putLong(bytes, offset + Long.BYTES, low);
  }

  byte[] bytes() {
    byte[] bytes = new byte[BYTES];
    put(bytes, 0);
    return bytes;
  }
}
