package ha.membership.links;

import ha.model.NodeName;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The packet layout. The header is authenticated but not encrypted: magic number (2 bytes), version
 * (1), encryption mode (1), key ID (4), name hash (4), session salt (16), counter (8). The name is
 * the sender's in {@link #FOR_PAIR} mode, otherwise the cluster's. The encrypted type (1) and body
 * follow, and then the authentication tag (16).
 */
final class PacketFormat {
  static final int SEAL = 3;
  static final int KEY_ID = 4;
  static final int CLUSTER = 8;
  static final int SALT = 12;
  static final int COUNTER = 28;
  static final int HEADER = 36;
  static final int TAG = 16;
  static final int MIN_LENGTH = HEADER + 1 + TAG;

  /** The maximum UDP payload over IPv4. */
  static final int MAX_LENGTH = 65_507;

  static final int MAX_BODY = MAX_LENGTH - MIN_LENGTH;

  static final byte VERSION = 1;
  private static final byte MAGIC_0 = 'H';
  private static final byte MAGIC_1 = 'A';

  /** Encrypted with the cluster key alone. */
  static final byte FOR_ALL = 1;

  /** Encrypted with the cluster key and a {@link PairSecret}. */
  static final byte FOR_PAIR = 2;

  static final byte HELLO = 1;
  static final byte BEAT = 2;
  static final byte STACK = 3;
  static final byte PING = 4;
  static final byte PONG = 5;

  /** A {@link LinkReport}. */
  static final byte LINK_REPORT = 6;

  /** See {@link PacketFragments}; only for peers that send receipts. */
  static final byte FRAGMENT = 7;

  /** A {@link KeyAnnouncement}. */
  static final byte KEY_ANNOUNCEMENT = 8;

  /**
   * A {@link Hello} whose {@code echoOf} names the session of a duplicate; see {@link
   * DuplicateDetector}.
   */
  static final byte DUPLICATE = 9;

  private PacketFormat() {}

  static void putHeader(byte[] to, byte seal, int keyId, int nameTag, Salt salt, long counter) {
    to[0] = MAGIC_0;
    to[1] = MAGIC_1;
    to[2] = VERSION;
    to[SEAL] = seal;
    BigEndian.putInt(to, KEY_ID, keyId);
    BigEndian.putInt(to, CLUSTER, nameTag);
    salt.put(to, SALT);
    BigEndian.putLong(to, COUNTER, counter);
  }

  static boolean hasMagic(byte[] datagram, int length) {
    return length >= MIN_LENGTH
        && length <= MAX_LENGTH
        && datagram[0] == MAGIC_0
        && datagram[1] == MAGIC_1;
  }

  /** A short hash of the name, used only to recognize packets of other clusters early. */
  static int clusterTag(String cluster) {
    return BigEndian.intAt(digest(cluster), 0);
  }

  /** A short hash of the name, from which the receiver selects the node key. */
  static int nodeTag(NodeName node) {
    return BigEndian.intAt(digest(node.value()), 0);
  }

  static byte[] digest(String name) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(BigEndian.utf8(name));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
