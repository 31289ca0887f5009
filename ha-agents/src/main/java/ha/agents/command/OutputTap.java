package ha.agents.command;

import java.io.IOException;
import java.io.InputStream;

/**
 * Takes what a program has written so far, and never waits for more. The end of its output cannot
 * be waited for: what it leaves in the background, a daemon or the announcement of an address,
 * holds it open. Of one thread.
 */
final class OutputTap {
  private final InputStream stream;
  private final CapturedOutput captured = new CapturedOutput();

  OutputTap(InputStream stream) {
    this.stream = stream;
  }

  /** Whether there was anything new. Once the program has ended, that is all that it wrote. */
  boolean take() {
    try {
      byte[] bytes = stream.readNBytes(stream.available());
      captured.append(bytes, bytes.length);
      return bytes.length > 0;
    } catch (IOException e) {
      return false; // Closed, by whoever killed the program.
    }
  }

  String text() {
    take();
    return captured.text();
  }
}
