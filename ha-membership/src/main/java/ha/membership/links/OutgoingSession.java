package ha.membership.links;

import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts outgoing packets. A combination of salt and counter must never be reused. A new session
 * therefore starts after a pause or a clock jump, because a VM snapshot may have restored both
 * values. Callers hold the sender's lock.
 */
final class OutgoingSession {
  private static final long PAUSE_NANOS = 3_000_000_000L;
  private static final long JUMP_MILLIS = 1_000;
  private static final int REMEMBERED = 8;

  private final int clusterTag;
  private final int nodeTag;
  private final Cipher cipher;
  private final byte[] nonce = new byte[12];
  private final ArrayDeque<Salt> earlier = new ArrayDeque<>();
  private KeyRing.Key root;
  private volatile Salt salt = Salt.NONE;
  private SecretKey key;
  private long counter;
  private long lastNanos;
  private long lastMillis;

  OutgoingSession(KeyRing.Key root, int clusterTag, int nodeTag, Cipher cipher) {
    this.nodeTag = nodeTag;
    this.clusterTag = clusterTag;
    this.cipher = cipher;
    this.root = root;
    this.salt = Salt.draw();
    this.key = root.session(salt);
    this.lastNanos = System.nanoTime();
    this.lastMillis = System.currentTimeMillis();
  }

  /** Begins a new session, with this key. */
  void renew(KeyRing.Key with) {
    synchronized (earlier) {
      earlier.addFirst(salt);
      if (earlier.size() > REMEMBERED) {
        earlier.removeLast();
      }
    }
    root = with;
    Salt drawn = Salt.draw();
    key = with.session(drawn);
    counter = 0;
    salt = drawn;
  }

  void renew() {
    renew(root);
  }

  /** The counter of the last encrypted packet. */
  long lastCounter() {
    return counter - 1;
  }

  Salt salt() {
    return salt;
  }

  /** Whether {@code other} identifies the current session or a recent one of this process. */
  boolean isOurs(Salt other) {
    if (salt.equals(other)) {
      return true;
    }
    synchronized (earlier) {
      return earlier.contains(other);
    }
  }

  /**
   * Encrypts the type and body into {@code out}. Uses only the cluster key if {@code pair} is null.
   *
   * @return the packet length
   */
  int seal(@Nullable PairSecret pair, byte type, byte[] body, int offset, int length, byte[] out) {
    renewAfterPause(System.nanoTime(), System.currentTimeMillis());
    long number = counter++;
    if (pair == null) {
      PacketFormat.putHeader(out, PacketFormat.FOR_ALL, root.id, clusterTag, salt, number);
    } else {
      PacketFormat.putHeader(out, PacketFormat.FOR_PAIR, root.id, nodeTag, salt, number);
    }
    SecretKey with = pair == null ? key : pair.sealing(root, salt);
    BigEndian.putLong(nonce, 4, number);
    out[PacketFormat.HEADER] = type;
    try {
      cipher.init(
          Cipher.ENCRYPT_MODE, with, new GCMParameterSpec(PacketFormat.TAG * Byte.SIZE, nonce));
      cipher.updateAAD(out, 0, PacketFormat.HEADER);
      int done = cipher.update(out, PacketFormat.HEADER, 1, out, PacketFormat.HEADER);
      int at = PacketFormat.HEADER + done;
      return at + cipher.doFinal(body, offset, length, out, at);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES/GCM refuses to seal", e);
    }
  }

  /** Starts a new session after a pause or a clock jump. */
  void renewAfterPause(long nanos, long millis) {
    long passed = nanos - lastNanos;
    long drift = millis - lastMillis - passed / 1_000_000;
    lastNanos = nanos;
    lastMillis = millis;
    if (passed > PAUSE_NANOS || Math.abs(drift) > JUMP_MILLIS) {
      renew();
    }
  }
}
