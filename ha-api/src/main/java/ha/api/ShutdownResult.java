package ha.api;

import ha.model.json.Json;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The result of a cluster shutdown on one node. The daemon has closed its socket by then, so it
 * leaves the result in a file beside the socket.
 */
public record ShutdownResult(boolean ok, String text) {
  private static Path file(Path socket) {
    return socket.resolveSibling("shutdown-result");
  }

  public void write(Path socket) throws IOException {
    Path temporary = socket.resolveSibling("shutdown-result.new");
    Files.writeString(temporary, Json.text(this));
    Files.move(temporary, file(socket), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Removes the result of an earlier daemon. */
  public static void delete(Path socket) throws IOException {
    Files.deleteIfExists(file(socket));
  }

  public static Optional<ShutdownResult> read(Path socket) {
    return OptionalFiles.anyText(file(socket)).map(text -> Json.read(text, ShutdownResult.class));
  }
}
