package ha.api;

import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Why a daemon could not go on, in a file beside its socket: for whoever finds nobody there. Gone
 * once a daemon runs.
 */
public final class ExitReasonFile {
  private ExitReasonFile() {}

  private static Path file(Path socket) {
    return socket.resolveSibling("why-ended");
  }

  /** Leaves the first line of {@code why} behind; without that place the log has to do. */
  public static void tell(Path socket, String why) {
    try {
      Files.writeString(file(socket), why.lines().findFirst().orElse(""));
    } catch (IOException e) {
      // There may be no directory yet, or no room in it.
    }
  }

  /** A daemon runs. */
  public static void forget(Path socket) {
    try {
      Files.deleteIfExists(file(socket));
    } catch (IOException e) {
      // It is only read where no daemon answers.
    }
  }

  static Optional<String> read(Path socket) {
    return OptionalFiles.anyText(file(socket)).filter(why -> !why.isBlank());
  }
}
