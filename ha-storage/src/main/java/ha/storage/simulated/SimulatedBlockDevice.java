package ha.storage.simulated;

/** A block device. Positions and lengths are in bytes. */
interface SimulatedBlockDevice {
  long bytes();

  byte[] read(long position, int length);

  void write(long position, byte[] data);
}
