package ha.fencing.watchdog;

import java.io.IOException;

/** An open Linux watchdog device; see Documentation/watchdog/watchdog-api. */
interface WatchdogFile extends AutoCloseable {
  /** Calls an ioctl with an integer argument, and returns the value that the driver wrote back. */
  int control(long request, int number) throws IOException;

  /** Calls an ioctl that fills a structure of the given size. */
  byte[] ask(long request, int bytes) throws IOException;

  void write(byte value) throws IOException;

  @Override
  void close() throws IOException;
}
