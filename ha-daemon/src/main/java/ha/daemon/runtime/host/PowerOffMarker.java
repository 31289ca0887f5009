package ha.daemon.runtime.host;

import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Records that this server must power off. Without it, a daemon that systemd restarts after a crash
 * could start the resources again on battery.
 *
 * @param bootId a file whose content changes with each boot, in case the run directory survives a
 *     reboot
 */
record PowerOffMarker(Path file, Path bootId) {
  void set() {
    try {
      PrivateFiles.replace(file, Files.readString(bootId));
    } catch (IOException e) {
      warn(e);
    }
  }

  boolean isSet() {
    Optional<String> marked = OptionalFiles.anyText(file);
    return marked.isPresent() && marked.equals(OptionalFiles.anyText(bootId));
  }

  void clear() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      warn(e);
    }
  }

  private void warn(IOException e) {
    LoggerFactory.getLogger("had").warn("cannot update {}: {}", file, e.toString());
  }
}
