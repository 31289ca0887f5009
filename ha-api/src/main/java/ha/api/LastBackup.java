package ha.api;

import ha.model.json.Json;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The time and the configuration revision of a node's latest {@code hactl node backup}. */
public record LastBackup(Instant at, long revision) {
  private static final String FILE = "last-backup";

  /** Empty if the record is missing or damaged. The next backup replaces it in both cases. */
  public static Optional<LastBackup> read(Path stateDirectory) {
    try {
      return OptionalFiles.bytes(stateDirectory.resolve(FILE))
          .map(json -> Json.read(json, LastBackup.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public void write(Path stateDirectory) throws IOException {
    PrivateFiles.replace(stateDirectory.resolve(FILE), Json.bytes(this));
  }
}
