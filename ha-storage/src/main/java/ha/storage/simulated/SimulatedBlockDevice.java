package ha.storage.simulated;

import java.io.IOException;

/** A block device. Positions and lengths are in bytes. */
interface SimulatedBlockDevice {
  long bytes();

  byte[] read(long position, int length) throws IOException;

  void write(long position, byte[] data) throws IOException;
}
