package ha.membership.links;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's report on the packets that it received from a peer: the total count on each link, and
 * the largest recent size. A report that is padded to a given length also probes the path's MTU.
 */
record LinkReport(List<Entry> links) {
  private static final int ENTRY = Long.BYTES + Integer.BYTES;

  /**
   * The packet count and the largest recent packet size on one link.
   *
   * @param interfacePayload the largest UDP payload of the reporting node's interface, or 0 if it
   *     is unknown. These values follow the entries, where version 1.2.0 expects padding.
   */
  record Entry(long received, int longest, int interfacePayload) {}

  /** Encodes the packet body, padded to at least {@code length} bytes. */
  byte[] encode(int length) {
    ByteBuffer out =
        ByteBuffer.allocate(Math.max(length, 1 + links.size() * (ENTRY + Character.BYTES)));
    out.put((byte) links.size());
    links.forEach(link -> out.putLong(link.received()).putInt(link.longest()));
    links.forEach(link -> out.putChar((char) link.interfacePayload()));
    return out.array();
  }

  /** Decodes an authenticated body; empty if it is malformed. */
  static Optional<LinkReport> decode(byte[] bytes, int offset, int length) {
    ByteBuffer in = ByteBuffer.wrap(bytes, offset, length);
    int count = in.hasRemaining() ? in.get() : -1;
    if (count < 0 || count > LinksConfig.MAX_LINKS || in.remaining() < count * ENTRY) {
      return Optional.empty();
    }
    int sizes = in.position() + count * ENTRY;
    boolean hasSizes = in.limit() >= sizes + count * Character.BYTES;
    List<Entry> links = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int payload = hasSizes ? in.getChar(sizes + i * Character.BYTES) : 0;
      links.add(new Entry(in.getLong(), in.getInt(), payload));
    }
    return Optional.of(new LinkReport(links));
  }
}
