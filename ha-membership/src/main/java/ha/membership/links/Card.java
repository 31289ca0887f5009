package ha.membership.links;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Goes before every hello, sealed with the cluster's key alone, and proves nothing: it tells one
 * who does not know the sender's key which it is, and lets both say why they do not hear each
 * other.
 *
 * @param key the sender's
 * @param expected the key that the sender seals for, if it has one for us
 * @param hello who sends; it holds no challenge
 */
record Card(NodeKey key, Optional<NodeKey> expected, Hello hello) {
  private static final int KEYS = 2 * NodeKey.BYTES;
  private static final NodeKey NONE = NodeKey.of(new byte[NodeKey.BYTES]);

  byte[] encode() {
    byte[] rest = hello.encode();
    ByteBuffer out = ByteBuffer.allocate(KEYS + rest.length);
    return out.put(key.bytes()).put(expected.orElse(NONE).bytes()).put(rest).array();
  }

  /** Reads an authentic body; empty if it is none. */
  static Optional<Card> decode(byte[] bytes, int offset, int length) {
    return length < KEYS
        ? Optional.empty()
        : Hello.decode(bytes, offset + KEYS, length - KEYS)
            .map(hello ->
                new Card(
                    keyAt(bytes, offset),
                    Optional.of(keyAt(bytes, offset + NodeKey.BYTES)).filter(k -> !k.equals(NONE)),
                    hello));
  }

  private static NodeKey keyAt(byte[] bytes, int offset) {
    return NodeKey.of(Arrays.copyOfRange(bytes, offset, offset + NodeKey.BYTES));
  }
}
