package ha.agents.clusterfs;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;

/**
 * One node's block in an O2CB disk heartbeat region, with its latest heartbeat and its generation.
 * A node that leaves writes the generation 0, and the others stop waiting for it immediately.
 *
 * <p>The layout is little endian, from byte 0: sequence (8), node number (1), unused (3), checksum
 * (4), generation (8), {@code dead_ms} (4); the rest is zero. The checksum is CRC-32 over the whole
 * block with the checksum field zeroed, initialized with 0 and not inverted (Linux, {@code
 * crc32_le}).
 */
final class HeartbeatBlock {
  private static final int NODE = 8;
  private static final int CHECKSUM = 12;
  private static final int GENERATION = 16;
  private static final int HEADER = 28;

  private final ByteBuffer bytes;

  HeartbeatBlock(byte[] block) {
    if (block.length < HEADER) {
      throw new IllegalArgumentException("a block of " + block.length + " bytes");
    }
    bytes = ByteBuffer.wrap(block.clone()).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** True if the checksum is valid and the block belongs to {@code node}. */
  boolean isOf(int node) {
    return bytes.getInt(CHECKSUM) == checksum() && Byte.toUnsignedInt(bytes.get(NODE)) == node;
  }

  /** True if the node has left cleanly or has never joined. */
  boolean hasLeft() {
    return bytes.getLong(GENERATION) == 0;
  }

  /** Changes with each heartbeat. */
  long sequence() {
    return bytes.getLong(0);
  }

  /** Changes with each incarnation of the node. */
  long generation() {
    return bytes.getLong(GENERATION);
  }

  /** The block that the node would have written when leaving cleanly. */
  byte[] afterLeaving() {
    HeartbeatBlock left = new HeartbeatBlock(bytes.array());
    left.bytes.putLong(GENERATION, 0);
    left.bytes.putInt(CHECKSUM, left.checksum());
    return left.bytes.array();
  }

  private int checksum() {
    CRC32 sum = new CRC32();
    // Java initializes the CRC register to all ones. This resets it to the kernel's initial 0.
    sum.update(new byte[] {-1, -1, -1, -1});
    sum.update(bytes.array(), 0, CHECKSUM);
    sum.update(new byte[Integer.BYTES]);
    sum.update(bytes.array(), GENERATION, bytes.capacity() - GENERATION);
    return ~(int) sum.getValue();
  }
}
