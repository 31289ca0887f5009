package ha.membership.links;

import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** 128 random bits: names a session, or challenges one. */
record Salt(long high, long low) {
  static final int BYTES = 16;

  /** Stands for "none"; never drawn. */
  static final Salt NONE = new Salt(0, 0);

  private static final SecureRandom RANDOM = new SecureRandom();

  static Salt draw() {
    Salt drawn = new Salt(RANDOM.nextLong(), RANDOM.nextLong());
    return drawn.equals(NONE) ? draw() : drawn;
  }

  static Salt at(byte[] bytes, int offset) {
    return new Salt(BigEndian.longAt(bytes, offset), BigEndian.longAt(bytes, offset + Long.BYTES));
  }

  // As a record's own, which takes its time: each datagram asks several times.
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
