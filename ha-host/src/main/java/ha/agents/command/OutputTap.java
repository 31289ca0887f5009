package ha.agents.command;

import java.io.IOException;
import java.io.InputStream;

/**
 * Reads a program's available output without blocking. Waiting for end of file is not possible,
 * because a background child, such as a daemon or an ARP sender, may keep the pipe open. Not
 * thread-safe.
 */
final class OutputTap {
  private final InputStream stream;
  private final CapturedOutput captured = new CapturedOutput();

  OutputTap(InputStream stream) {
    this.stream = stream;
  }

  /** Returns true if there was new output. After the program has exited, this reads the rest. */
  boolean take() {
    try {
      byte[] bytes = stream.readNBytes(stream.available());
      captured.append(bytes, bytes.length);
      return bytes.length > 0;
    } catch (IOException e) {
      return false; // The stream was closed when the program was killed.
    }
  }

  String text() {
    take();
    return captured.text();
  }
}
