package ha.daemon.runtime.bridge;

import java.io.IOException;
import java.util.List;

/** The port of a bridge through which a node exchanges test packets. */
public interface ProbePort extends AutoCloseable {
  long address();

  /** The MTU of the bridge. */
  int mtu() throws IOException;

  /** Takes the next step to connect the port. True if the bridge forwards its frames. */
  boolean connect() throws IOException, InterruptedException;

  void send(ProbeFrame frame) throws IOException;

  List<ProbeFrame> receive() throws IOException;

  /** Removes the port until the next {@link #connect}. */
  @Override
  void close();
}
