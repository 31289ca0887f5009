package ha.membership.links;

import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * A session of another process, as far as we know it: first only its key, then, once it answered
 * our challenge, whose it is and which counters came. Owned by the wire's thread.
 */
final class IncomingSession {
  /**
   * Names a session. Whoever has the cluster's key can use another's salt, but not with its pair.
   *
   * @param seal as its datagrams say
   * @param pair null if they are sealed with the cluster's key alone
   */
  record Id(Salt salt, byte seal, @Nullable PairSecret pair) {
    // As in Salt.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Id that
          && salt.equals(that.salt)
          && seal == that.seal
          && pair == that.pair;
    }

    @Override
    public int hashCode() {
      return salt.hashCode();
    }
  }

  private static final long ANSWER_PAUSE_NANOS = Duration.ofMillis(20).toNanos();

  final Id id;
  final Salt salt;
  final PacketFragments pieces = new PacketFragments();
  private final SecretKey key;
  private Cipher cipher;
  private final byte[] nonce = new byte[12];
  private @Nullable Peer peer;
  private @Nullable ReplayWindow window;
  private final @Nullable ReplayWindow[] perLink = new ReplayWindow[LinksConfig.MOST_LINKS];
  private long floor;

  private long answeredNanos;

  IncomingSession(Id id, KeyRing.Key root, Cipher cipher) {
    this.id = id;
    this.salt = id.salt;
    this.key = id.pair == null ? root.session(salt) : id.pair.opening(root, salt);
    this.cipher = cipher;
  }

  /**
   * Opens a datagram into {@code plain}.
   *
   * @return length of type and body, or -1 if the datagram is not authentic
   */
  int open(byte[] datagram, int length, byte[] plain) {
    BigEndian.putLong(nonce, 4, BigEndian.longAt(datagram, Datagram.COUNTER));
    try {
      cipher.init(Cipher.DECRYPT_MODE, key, new GCMParameterSpec(Datagram.TAG * Byte.SIZE, nonce));
      cipher.updateAAD(datagram, 0, Datagram.HEADER);
      return cipher.doFinal(datagram, Datagram.HEADER, length - Datagram.HEADER, plain, 0);
    } catch (GeneralSecurityException e) {
      return -1;
    }
  }

  /** The peer that answered our challenge in this session; null before. */
  @Nullable Peer peer() {
    return peer;
  }

  /** The session is alive: from now on its datagrams count, those after {@code counter}. */
  void prove(Peer by, long counter) {
    peer = by;
    // One that is shared expands the key anew whenever the speaker changes.
    cipher = Sender.newCipher();
    floor = counter;
    window = new ReplayWindow(counter);
  }

  /** Whether a hello of this session, which is not proven, is answered now: not each one is. */
  boolean mayAnswer(long now) {
    boolean may = now - answeredNanos >= ANSWER_PAUSE_NANOS;
    answeredNanos = may ? now : answeredNanos;
    return may;
  }

  /** Whether this is the first copy. */
  boolean first(long counter) {
    return window != null && window.accept(counter);
  }

  /** Whether this is the first copy over {@code link}. */
  boolean firstOver(int link, long counter) {
    ReplayWindow own = perLink[link];
    if (own == null) {
      own = new ReplayWindow(floor);
      perLink[link] = own;
    }
    return own.accept(counter);
  }
}
