package ha.storage.simulated;

import ha.storage.host.DiskOverwrite;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The contents of a disk. Only chunks that have had data use memory. Thread-safe, so that hosts can
 * share it.
 */
public final class SparseBlocks implements SimulatedBlockDevice {
  private static final int CHUNK = DiskOverwrite.CHUNK_BYTES;
  private static final byte[] ZEROS = new byte[CHUNK];

  /** A write replaces a chunk's array, so that copies can share the others. */
  private final Map<Long, byte[]> chunks = new ConcurrentHashMap<>();

  private volatile long bytes;
  private long writes;

  SparseBlocks(long bytes) {
    this.bytes = bytes;
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public byte[] read(long position, int length) {
    ByteBuffer data = ByteBuffer.allocate(length);
    while (data.hasRemaining()) {
      long at = position + data.position();
      int offset = (int) (at % CHUNK);
      data.put(chunk(at / CHUNK), offset, Math.min(data.remaining(), CHUNK - offset));
    }
    return data.array();
  }

  @Override
  public synchronized void write(long position, byte[] data) {
    writes++;
    for (ByteBuffer rest = ByteBuffer.wrap(data); rest.hasRemaining(); ) {
      long at = position + rest.position();
      int offset = (int) (at % CHUNK);
      int start = rest.position();
      int length = Math.min(rest.remaining(), CHUNK - offset);
      if (!chunks.containsKey(at / CHUNK)
          && Arrays.equals(data, start, start + length, ZEROS, 0, length)) {
        chunks.put(at / CHUNK, ZEROS);
        rest.position(start + length);
        continue;
      }
      byte[] changed = chunk(at / CHUNK).clone();
      rest.get(changed, offset, length);
      chunks.put(at / CHUNK, changed);
    }
  }

  /** Stands for the modification time. */
  synchronized long writes() {
    return writes;
  }

  void growTo(long size) {
    bytes = size;
  }

  synchronized void zero(long position, long length) {
    for (long index : List.copyOf(chunks.keySet())) {
      long from = Math.max(position, index * CHUNK);
      long to = Math.min(position + length, (index + 1) * CHUNK);
      if (from < to) {
        write(from, new byte[(int) (to - from)]);
      }
    }
  }

  SparseBlocks copy() {
    SparseBlocks copy = new SparseBlocks(bytes);
    copy.chunks.putAll(chunks);
    return copy;
  }

  /** Writes the chunks that differ. */
  synchronized void resyncFrom(SparseBlocks source) {
    Stream.concat(chunks.keySet().stream(), source.chunks.keySet().stream())
        .filter(index -> !Arrays.equals(chunk(index), source.chunk(index)))
        .toList()
        .forEach(index -> write(index * CHUNK, source.chunk(index)));
  }

  /** Counts whole chunks, even those that were overwritten with the same data. */
  long bytesWrittenSince(SparseBlocks copy) {
    // The entries compare their arrays by identity.
    return CHUNK
        * chunks.entrySet().stream()
            .filter(chunk -> !copy.chunks.entrySet().contains(chunk))
            .count();
  }

  private byte[] chunk(long index) {
    return chunks.getOrDefault(index, ZEROS);
  }
}
