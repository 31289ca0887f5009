package ha.storage.host;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The first bytes of a block device. The device is reopened regularly, because Linux drops its
 * pages from the cache when its last user closes it.
 */
public final class DiskStream extends InputStream {
  static final long WINDOW_BYTES = 64 << 20;

  private final StorageHost host;
  private final String device;
  private final long bytes;
  private Optional<DiskFile> file = Optional.empty();
  private long position;
  private long openedAt;

  public DiskStream(StorageHost host, String device, long bytes) {
    this.host = host;
    this.device = device;
    this.bytes = bytes;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (position == bytes) {
      return length == 0 ? 0 : -1;
    }
    if (file.isEmpty() || position - openedAt >= WINDOW_BYTES) {
      close();
      file = Optional.of(host.open(device, false));
      openedAt = position;
    }
    int count = (int) Math.min(length, bytes - position);
    file.get().read(ByteBuffer.wrap(target, offset, count), position);
    position += count;
    return count;
  }

  @Override
  public void close() throws IOException {
    Optional<DiskFile> open = file;
    file = Optional.empty();
    if (open.isPresent()) {
      open.get().close();
    }
  }
}
