package ha.fencing.redfish.https;

import ha.fencing.device.Deadline;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;

/** A direct connection whose reads end at a deadline, even if the peer keeps sending slowly. */
final class DeadlineSocket extends Socket {
  private Deadline deadline;

  DeadlineSocket(Deadline deadline) {
    super(Proxy.NO_PROXY);
    this.deadline = deadline;
  }

  void setDeadline(Deadline next) {
    deadline = next;
  }

  /** The remaining time as a socket timeout, for which 0 would mean no limit. */
  int remainingMillis() throws SocketTimeoutException {
    if (deadline.passed()) {
      throw new SocketTimeoutException("timed out");
    }
    return Math.clamp(deadline.remaining().toMillis(), 1, Integer.MAX_VALUE);
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        setSoTimeout(remainingMillis());
        return in.read();
      }

      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        setSoTimeout(remainingMillis());
        return in.read(buffer, offset, length);
      }
    };
  }
}
