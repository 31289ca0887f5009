package ha.storage.simulated;

import ha.storage.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Checks the accesses to a simulated device. Each write is durable immediately. */
record OpenDisk(SimulatedHost host, SimulatedBlockDevice device, boolean writable)
    implements DiskFile {
  @Override
  public void read(ByteBuffer target, long position) throws IOException {
    synchronized (host) {
      requireSize(position + target.remaining());
      target.put(device.read(position, target.remaining()));
    }
  }

  @Override
  public void write(ByteBuffer source, long position) throws IOException {
    if (!writable) {
      throw new IOException("the device is open only for reading");
    }
    byte[] data = new byte[source.remaining()];
    source.get(data);
    synchronized (host) {
      requireSize(position + data.length);
      device.write(position, data);
    }
  }

  private void requireSize(long bytes) throws IOException {
    if (bytes > device.bytes()) {
      throw new IOException("the device has only " + device.bytes() + " bytes");
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
