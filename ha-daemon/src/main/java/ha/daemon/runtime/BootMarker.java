package ha.daemon.runtime;

import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of a stored record in the run directory, which survives neither a reboot nor a restore. If
 * the two match, a daemon has written the record since this boot and it is current.
 */
final class BootMarker {
  private static final Logger LOG = LoggerFactory.getLogger(BootMarker.class);

  private final Path file;
  private Optional<?> stored;

  /**
   * @param stored the record that the state directory holds at startup
   */
  BootMarker(Path file, Optional<?> stored) {
    this.file = file;
    this.stored = stored;
  }

  /** Whether the stored record was written since this boot. */
  boolean isCurrent() {
    try {
      return stored.isPresent() && Files.readString(file).equals(Json.text(stored.get()));
    } catch (IOException e) {
      return false;
    }
  }

  /** Call this before the record is stored, so that a crash cannot leave a stale copy. */
  void update(Optional<?> next) {
    if (next.equals(stored)) {
      return;
    }
    stored = next;
    try {
      Files.deleteIfExists(file);
      if (next.isPresent()) {
        PrivateFiles.replace(file, Json.text(next.get()));
      }
    } catch (IOException e) {
      LOG.warn("cannot update {}: {}", file, e.getMessage());
    }
  }
}
