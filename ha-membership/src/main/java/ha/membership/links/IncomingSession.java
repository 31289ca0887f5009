package ha.membership.links;

import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of another process's session. Initially only the key is known. After the
 * handshake, the session also has a peer and a replay window. Owned by the wire's thread.
 */
final class IncomingSession {
  /**
   * Identifies a session. Any holder of the cluster key can copy a salt, but not a pair secret.
   *
   * @param keyId the cluster key from which the session key is derived
   * @param seal the encryption mode from the packet header
   * @param pair null if the packets are encrypted with the cluster key only
   */
  record Id(Salt salt, int keyId, byte seal, @Nullable PairSecret pair) {
    // Faster than the generated method, which matters because it runs for every packet.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Id that
          && salt.equals(that.salt)
          && keyId == that.keyId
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
  private final @Nullable ReplayWindow[] perLink = new ReplayWindow[LinksConfig.MAX_LINKS];
  private long floor;

  private long answeredNanos;

  IncomingSession(Id id, KeyRing.Key root, Cipher cipher) {
    this.id = id;
    this.salt = id.salt;
    this.key = id.pair == null ? root.session(salt) : id.pair.opening(root, salt);
    this.cipher = cipher;
  }

  /**
   * Decrypts a packet into {@code plain}.
   *
   * @return length of type and body, or -1 if authentication fails
   */
  int open(byte[] datagram, int length, byte[] plain) {
    BigEndian.putLong(nonce, 4, BigEndian.longAt(datagram, PacketFormat.COUNTER));
    try {
      cipher.init(
          Cipher.DECRYPT_MODE, key, new GCMParameterSpec(PacketFormat.TAG * Byte.SIZE, nonce));
      cipher.updateAAD(datagram, 0, PacketFormat.HEADER);
      return cipher.doFinal(datagram, PacketFormat.HEADER, length - PacketFormat.HEADER, plain, 0);
    } catch (GeneralSecurityException e) {
      return -1;
    }
  }

  /** The peer that answered our challenge in this session; null before. */
  @Nullable Peer peer() {
    return peer;
  }

  /** Completes the handshake. Packets after {@code counter} are accepted from now on. */
  void prove(Peer by, long counter) {
    peer = by;
    // A shared cipher would repeat the key expansion whenever the sender changes.
    cipher = Sender.newCipher();
    floor = counter;
    window = new ReplayWindow(counter);
  }

  /** Limits the rate of replies to hellos before the handshake is complete. */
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
