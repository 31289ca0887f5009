package ha.agents.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Takes what a program has written so far, and never waits for more. The end of its output cannot
 * be waited for: what it leaves in the background, a daemon or the announcement of an address,
 * holds it open. Of one thread.
 */
final class OutputTap implements AutoCloseable {
  private static final Executor DRAINS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("output").factory());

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

  /** What comes later is read and dropped, for a pipe without a reader kills its writer. */
  @Override
  public void close() {
    DRAINS.execute(() -> {
      try (stream) {
        stream.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        return; // Closed already.
      }
    });
  }
}
