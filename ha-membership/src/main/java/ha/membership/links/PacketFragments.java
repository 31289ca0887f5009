package ha.membership.links;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Fragments of packets that are too large for a link, and their reassembly. Each fragment is
 * encrypted separately. It carries the sequence number of the whole packet, so that copies from
 * other links are recognized as duplicates.
 */
final class PacketFragments {
  /** The header size: the original packet's counter and length, and the fragment's offset. */
  static final int HEADER = Long.BYTES + 2 * Integer.BYTES;

  private static final int MAX_OPEN = 64;

  private final Map<Key, Reassembly> open =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Reassembly> eldest) {
          return size() > MAX_OPEN;
        }
      };

  private record Key(int link, long counter) {}

  /** A partly or fully reassembled packet. */
  static final class Reassembly {
    final long counter;

    /** Type and body. */
    final byte[] content;

    private int missing;

    private Reassembly(long counter, int length) {
      this.counter = counter;
      this.content = new byte[length];
      this.missing = length;
    }
  }

  /**
   * Writes one fragment of a packet into {@code out}.
   *
   * @param begin the offset into the type byte followed by the body
   * @return the fragment's length, at most {@code room}
   */
  static int cut(long counter, byte type, ByteBuffer body, int begin, int room, byte[] out) {
    int total = 1 + body.remaining();
    int length = Math.min(room - HEADER, total - begin);
    ByteBuffer piece = ByteBuffer.wrap(out).putLong(counter).putInt(total).putInt(begin);
    int first = begin == 0 ? 1 : 0;
    if (first == 1) {
      piece.put(type);
    }
    piece.put(body.slice(body.position() + begin + first - 1, length - first));
    return HEADER + length;
  }

  /**
   * Adds a fragment, and returns the packet if it is complete. The caller filters duplicates.
   *
   * @param own the fragment's counter, which must exceed the original packet's counter
   */
  Optional<Reassembly> add(int link, long own, byte[] bytes, int offset, int length) {
    if (length <= HEADER) {
      return Optional.empty();
    }
    ByteBuffer piece = ByteBuffer.wrap(bytes, offset, length);
    long counter = piece.getLong();
    int total = piece.getInt();
    int begin = piece.getInt();
    boolean fits =
        total <= PacketFormat.MAX_LENGTH && begin >= 0 && begin <= total - piece.remaining();
    if (counter >= own || !fits) {
      return Optional.empty();
    }
    Key key = new Key(link, counter);
    Reassembly whole = open.computeIfAbsent(key, k -> new Reassembly(counter, total));
    if (whole.content.length != total) {
      return Optional.empty();
    }
    whole.missing -= piece.remaining();
    piece.get(whole.content, begin, piece.remaining());
    if (whole.missing > 0) {
      return Optional.empty();
    }
    open.remove(key);
    return Optional.of(whole);
  }
}
