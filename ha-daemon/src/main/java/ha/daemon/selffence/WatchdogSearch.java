package ha.daemon.selffence;

import ha.agents.Tools;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.json.Json;
import ha.model.system.PrivateFiles;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds a watchdog for a node whose {@code had.yaml} names none. It blocks, so the main loop must
 * not call it.
 *
 * @param root the host's root directory
 * @param runDirectory a directory that a reboot empties
 */
public record WatchdogSearch(Path root, Path runDirectory, Commands commands, WatchdogProbe probe) {
  private static final Duration MODPROBE_TIMEOUT = Duration.ofSeconds(30);
  private static final String SOFTDOG = "Software Watchdog";

  /** Arms and disarms a device, and fails if it is busy or unsuitable. */
  @FunctionalInterface
  public interface WatchdogProbe {
    void test(Path device, Duration timeout) throws IOException;
  }

  private record WatchdogChoice(String device, Duration timeout) {}

  private Path choiceFile() {
    return runDirectory.resolve("watchdog-choice");
  }

  /** The choice of an earlier daemon in this boot. That device may be counting down. */
  public Optional<NodeConfig.Watchdog> earlier() throws IOException {
    if (!Files.exists(choiceFile())) {
      return Optional.empty();
    }
    WatchdogChoice choice = Json.read(Files.readAllBytes(choiceFile()), WatchdogChoice.class);
    return Optional.of(new NodeConfig.Watchdog(Path.of(choice.device()), choice.timeout()));
  }

  /** Prefers hardware, and loads softdog if no device works. */
  public NodeConfig.Watchdog find(Duration timeout) throws IOException, InterruptedException {
    Map<String, String> failures = new TreeMap<>();
    Optional<Path> found = firstUsable(timeout, failures);
    if (found.isEmpty()) {
      // The default of nowayout depends on the kernel, which may not even show it.
      CommandOutcome loaded =
          commands.run(
              Tools.command("modprobe", "softdog", "nowayout=0"),
              MonoClock.SYSTEM.now().plus(MODPROBE_TIMEOUT));
      failures.put(
          "softdog", "'modprobe softdog' added no usable device" + Tools.said(loaded.output()));
      found = firstUsable(timeout, failures);
    }
    Path device = found.orElseThrow(() -> new IOException(String.join("; ", failures.values())));
    PrivateFiles.replace(choiceFile(), Json.text(new WatchdogChoice(device.toString(), timeout)));
    return new NodeConfig.Watchdog(device, timeout);
  }

  private Optional<Path> firstUsable(Duration timeout, Map<String, String> failures)
      throws IOException {
    for (Path entry : entries()) {
      Path device = root.resolve("dev/" + entry.getFileName());
      if (has(entry, "nowayout", "1")) {
        // Stopping the daemon for an upgrade would reset the server and its VMs.
        failures.put(device.toString(), device + " cannot be stopped (nowayout)");
        continue;
      }
      try {
        probe.test(device, timeout);
        return Optional.of(device);
      } catch (IOException e) {
        failures.put(device.toString(), String.valueOf(e.getMessage()));
      }
    }
    return Optional.empty();
  }

  private List<Path> entries() throws IOException {
    Path directory = root.resolve("sys/class/watchdog");
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.sorted(
              Comparator.comparing((Path entry) -> has(entry, "identity", SOFTDOG))
                  .thenComparing(Comparator.naturalOrder()))
          .toList();
    }
  }

  private static boolean has(Path entry, String attribute, String value) {
    try {
      return Files.readString(entry.resolve(attribute)).strip().equals(value);
    } catch (IOException e) {
      return false; // The attributes are optional in the kernel's configuration.
    }
  }
}
