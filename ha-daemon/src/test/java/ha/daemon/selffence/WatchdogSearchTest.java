package ha.daemon.selffence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches a directory tree in the layout of sysfs. No device is opened. */
final class WatchdogSearchTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final Path root;
  private final List<String> commands = new ArrayList<>();
  private boolean hasSoftdog = true;

  WatchdogSearchTest(@TempDir Path root) {
    this.root = root;
  }

  private void add(int number, String identity, int nowayout) {
    try {
      Path entry = Files.createDirectories(root.resolve("sys/class/watchdog/watchdog" + number));
      Files.writeString(entry.resolve("identity"), identity + "\n");
      Files.writeString(entry.resolve("nowayout"), nowayout + "\n");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private WatchdogSearch search(String busy) {
    return new WatchdogSearch(
        root,
        root,
        (command, _) -> {
          commands.add(command.toString());
          if (!hasSoftdog) {
            return new CommandOutcome.NotStarted("modprobe is missing");
          }
          // As in a kernel with CONFIG_WATCHDOG_NOWAYOUT.
          add(2, "Software Watchdog", command.arguments().contains("nowayout=0") ? 0 : 1);
          return new CommandOutcome.Exited(0, "", Duration.ZERO);
        },
        (device, _) -> {
          if (device.endsWith(busy)) {
            throw new IOException(device + " is busy");
          }
        });
  }

  @Test
  void prefersHardwareAndRemembersItForTheNextDaemon() throws Exception {
    add(0, "Software Watchdog", 0);
    add(1, "iTCO_wdt", 0);
    NodeConfig.Watchdog found = search("none").find(TIMEOUT);

    assertThat(found.path()).isEqualTo(root.resolve("dev/watchdog1"));
    assertThat(search("none").earlier()).contains(found);
    assertThat(commands).isEmpty();
  }

  @Test
  void loadsSoftdogIfTheHardwareIsBusyOrCannotBeStopped() throws Exception {
    add(0, "iTCO_wdt", 0);
    add(1, "wdat_wdt", 1);

    assertThat(search("watchdog0").find(TIMEOUT).path()).isEqualTo(root.resolve("dev/watchdog2"));
  }

  @Test
  void reportsEveryCause() throws Exception {
    add(0, "iTCO_wdt", 0);
    hasSoftdog = false;

    assertThatThrownBy(() -> search("watchdog0").find(TIMEOUT))
        .hasMessageContainingAll("watchdog0 is busy", "modprobe softdog");
    assertThat(search("none").earlier()).isEmpty();
  }
}
