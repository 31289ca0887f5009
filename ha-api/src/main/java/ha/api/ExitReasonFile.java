package ha.api;

import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file next to the socket that records why the daemon exited. Clients read it if they cannot
 * connect. The next daemon deletes it.
 */
public final class ExitReasonFile {
  private ExitReasonFile() {}

  private static Path file(Path socket) {
    return socket.resolveSibling("why-ended");
  }

  /** Writes the first line of {@code why}. If that fails, only the log has the reason. */
  public static void write(Path socket, String why) {
    try {
      Files.writeString(file(socket), why.lines().findFirst().orElse(""));
    } catch (IOException e) {
      // The directory may be missing or full.
    }
  }

  /** Deletes the file when a daemon has started. */
  public static void forget(Path socket) {
    try {
      Files.deleteIfExists(file(socket));
    } catch (IOException e) {
      // Harmless, because the file is read only if no daemon responds.
    }
  }

  static Optional<String> read(Path socket) {
    return OptionalFiles.anyText(file(socket)).filter(why -> !why.isBlank());
  }
}
