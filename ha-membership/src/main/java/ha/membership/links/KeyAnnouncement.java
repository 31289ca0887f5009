package ha.membership.links;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Announces the sender's public key before each hello. It is encrypted with the cluster key only
 * and does not authenticate the sender. It lets the receiver learn an unknown key, and lets both
 * sides report a key mismatch.
 *
 * @param key the sender's public key
 * @param expected the key that the sender expects the receiver to have, if it knows one
 * @param hello the sender's identity, without a challenge
 */
record KeyAnnouncement(NodeKey key, Optional<NodeKey> expected, Hello hello) {
  private static final int KEYS = 2 * NodeKey.BYTES;
  private static final NodeKey NONE = NodeKey.of(new byte[NodeKey.BYTES]);

  byte[] encode() {
    byte[] rest = hello.encode();
    ByteBuffer out = ByteBuffer.allocate(KEYS + rest.length);
    return out.put(key.bytes()).put(expected.orElse(NONE).bytes()).put(rest).array();
  }

  /** Decodes an authenticated body; empty if it is malformed. */
  static Optional<KeyAnnouncement> decode(byte[] bytes, int offset, int length) {
    return length < KEYS
        ? Optional.empty()
        : Hello.decode(bytes, offset + KEYS, length - KEYS)
            .map(hello ->
                new KeyAnnouncement(
                    keyAt(bytes, offset),
                    Optional.of(keyAt(bytes, offset + NodeKey.BYTES)).filter(k -> !k.equals(NONE)),
                    hello));
  }

  private static NodeKey keyAt(byte[] bytes, int offset) {
    return NodeKey.of(Arrays.copyOfRange(bytes, offset, offset + NodeKey.BYTES));
  }
}
