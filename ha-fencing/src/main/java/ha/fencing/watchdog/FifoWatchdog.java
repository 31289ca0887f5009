package ha.fencing.watchdog;

import java.io.IOException;
import java.nio.file.Path;

/** A pipe to a program that resets the host: any byte feeds it, {@code V} ends the countdown. */
final class FifoWatchdog implements ArmedWatchdog {
  private static final int WOULD_WAIT = 11;

  private final DeviceFile pipe;

  private FifoWatchdog(DeviceFile pipe) {
    this.pipe = pipe;
  }

  static FifoWatchdog begin(Path path) throws IOException {
    FifoWatchdog begun = new FifoWatchdog(DeviceFile.openWithoutWaiting(path));
    begun.feed();
    return begun;
  }

  @Override
  public void feed() throws IOException {
    write('.');
  }

  @Override
  public boolean disarm() throws IOException {
    write('V');
    pipe.close();
    return true;
  }

  private void write(char sign) throws IOException {
    try {
      pipe.write((byte) sign);
    } catch (DeviceFile.CallFailed e) {
      // A full pipe already contains unread feed bytes, so another one is unnecessary.
      if (e.number() != WOULD_WAIT || sign == 'V') {
        throw e;
      }
    }
  }
}
