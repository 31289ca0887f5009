package ha.daemon.selffence;

import ha.daemon.runtime.loop.WorkThread;
import ha.fencing.watchdog.ArmedWatchdog;
import ha.model.json.Json;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files and the kernel of the server on which this daemon runs. */
public final class LocalWatchdogHost implements WatchdogHost {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration LAST_WRITE = Duration.ofSeconds(2);

  private final Path root;
  private final Path trialFile;
  private final Path armedFile;
  private final String boot;
  private final Optional<WatchdogTrial> earlierTrial;
  private final Optional<String> leftArmed;
  private final WorkThread writer =
      new WorkThread(
          Thread.ofPlatform().daemon().name("watchdog-files").factory(),
          e -> LOG.error("Bug: the state of the watchdog was not saved", e));
  private volatile Optional<Path> device = Optional.empty();

  /** The content of the run directory's file. That directory may survive a reboot. */
  record ArmedDriver(String boot, String driver) {}

  /** {@code root} contains the directory {@code proc}. */
  public LocalWatchdogHost(Path root, Path stateDirectory, Path runDirectory) {
    this.root = root;
    trialFile = stateDirectory.resolve("watchdog-trial");
    armedFile = runDirectory.resolve("watchdog-armed");
    boot = OptionalFiles.anyText(root.resolve("proc/sys/kernel/random/boot_id")).orElse("").strip();
    earlierTrial = read(trialFile, WatchdogTrial.class);
    leftArmed =
        read(armedFile, ArmedDriver.class)
            .filter(armed -> armed.boot().equals(boot))
            .map(ArmedDriver::driver);
  }

  private static <T> Optional<T> read(Path file, Class<T> type) {
    try {
      return OptionalFiles.bytes(file).map(json -> Json.read(json, type));
    } catch (IllegalArgumentException e) {
      LOG.warn("{} is damaged, and is ignored: {}", file, e.getMessage());
      return Optional.empty();
    }
  }

  /** Sets the watchdog device. {@link #reset} does nothing if it is a pipe. */
  public void use(Path watchdog) {
    device = Optional.of(watchdog);
  }

  @Override
  public String boot() {
    return boot;
  }

  @Override
  public Optional<WatchdogTrial> earlierTrial() {
    return earlierTrial;
  }

  @Override
  public Optional<String> leftArmed() {
    return leftArmed;
  }

  @Override
  public void save(Optional<WatchdogTrial> trial) {
    write(trialFile, trial);
  }

  @Override
  public void noteArmed(Optional<String> driver) {
    write(armedFile, driver.map(name -> new ArmedDriver(boot, name)));
  }

  private void write(Path file, Optional<? extends Record> content) {
    writer.execute(() -> {
      try {
        if (content.isPresent()) {
          PrivateFiles.replaceForGood(file, Json.bytes(content.get()));
        } else {
          PrivateFiles.deleteForGood(file);
        }
      } catch (IOException e) {
        LOG.warn("{} cannot be written: {}", file, e.toString());
      }
    });
  }

  @Override
  public void reset() {
    Thread.ofPlatform().name("host-reset").start(this::resetNow);
  }

  /** The key b reboots at once, whatever kernel.sysrq permits; see admin-guide/sysrq. */
  void resetNow() {
    try {
      // The program behind a pipe may stand for a container or a lab node, not for this kernel.
      if (device.isPresent() && !ArmedWatchdog.isPipe(device.get())) {
        close();
        Files.writeString(root.resolve("proc/sysrq-trigger"), "b", StandardOpenOption.WRITE);
      }
    } catch (IOException e) {
      LOG.error("this server could not be reset; power it off now: {}", e.toString());
    }
  }

  @Override
  public void close() {
    writer.finish(LAST_WRITE);
  }
}
