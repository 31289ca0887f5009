package ha.membership.links;

import ha.model.NodeName;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Layout of a datagram. In clear, but covered by the tag: magic (2 bytes), version (1), how it is
 * sealed (1), key id (4), tag of the cluster's name or, if sealed for a pair, of the sender's (4),
 * salt of the session (16), counter (8). Then, encrypted, the type (1) and the body; then the tag
 * (16).
 */
final class Datagram {
  static final int SEAL = 3;
  static final int KEY_ID = 4;
  static final int CLUSTER = 8;
  static final int SALT = 12;
  static final int COUNTER = 28;
  static final int HEADER = 36;
  static final int TAG = 16;
  static final int SHORTEST = HEADER + 1 + TAG;

  /** Most that UDP over IPv4 carries. */
  static final int LONGEST = 65_507;

  static final int LONGEST_BODY = LONGEST - SHORTEST;

  static final byte VERSION = 1;
  private static final byte MAGIC_0 = 'H';
  private static final byte MAGIC_1 = 'A';

  /** Sealed with the cluster's key, by an older daemon that has no other. */
  static final byte BY_KEYLESS = 0;

  /** Sealed with the cluster's key, by a daemon that has its own. Older ones see no difference. */
  static final byte FOR_ALL = 1;

  /** Sealed with the cluster's key and a {@link PairSecret}. */
  static final byte FOR_PAIR = 2;

  static final byte HELLO = 1;
  static final byte BEAT = 2;
  static final byte STACK = 3;
  static final byte PING = 4;
  static final byte PONG = 5;

  /** See {@link LinkReport}; older daemons overlook it, and so send none. */
  static final byte RECEIPT = 6;

  /** See {@link PacketFragments}; only for peers that send receipts. */
  static final byte PIECE = 7;

  /** See {@link KeyAnnouncement}; older daemons overlook it. */
  static final byte CARD = 8;

  /**
   * A {@link Hello} whose {@code echoOf} names the session of a duplicate; see {@link
   * DuplicateDetector}. Older daemons ignore it.
   */
  static final byte DUPLICATE = 9;

  private Datagram() {}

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
    return length >= SHORTEST
        && length <= LONGEST
        && datagram[0] == MAGIC_0
        && datagram[1] == MAGIC_1;
  }

  /** First bytes of the name's digest; only tells early that a datagram is not meant for us. */
  static int clusterTag(String cluster) {
    return BigEndian.intAt(digest(cluster), 0);
  }

  /** Tells whose key to try. */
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
