package ha.daemon.runtime.host;

import ha.model.MonoTime;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
  /** On Linux, all processes of one boot share the monotonic clock. */
  void set(MonoTime deadline) {
    try {
      PrivateFiles.replace(file, Files.readString(bootId) + deadline.nanos());
    } catch (IOException e) {
      warn(e);
    }
  }

  /** The time until the deadline, in whole seconds. Empty unless it was set during this boot. */
  Optional<Duration> timeLeft(MonoTime now) {
    String boot = OptionalFiles.anyText(bootId).orElse("");
    return OptionalFiles.anyText(file)
        .filter(text -> text.startsWith(boot))
        .map(text -> text.substring(boot.length()).strip())
        .filter(nanos -> nanos.matches("\\d{1,18}"))
        .map(nanos -> new MonoTime(Long.parseLong(nanos)).max(now).since(now))
        .map(left -> Duration.ofSeconds(left.toSeconds()));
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
