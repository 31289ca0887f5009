package ha.daemon.selffence;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Incarnation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory takes the place of the host, so no test can reset the real one. */
final class LocalWatchdogHostTest {
  private static final WatchdogTrial TRIAL =
      new WatchdogTrial(
          "iTCO_wdt", "one", new Incarnation(7), true, WatchdogTrial.TrialState.OUTLIVED);

  @TempDir private Path root;

  private LocalWatchdogHost boot(String id) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("proc/sys/kernel/random")).resolve("boot_id"),
        id + "\n");
    Files.writeString(root.resolve("proc/sysrq-trigger"), "");
    return new LocalWatchdogHost(root, root, root);
  }

  @Test
  void theTrialIsOnDiskBeforeADeviceIsReplacedByAReset() throws IOException {
    LocalWatchdogHost host = boot("one");
    host.use(Files.createFile(root.resolve("watchdog0")));
    host.save(Optional.of(TRIAL));

    host.resetNow();

    assertThat(root.resolve("proc/sysrq-trigger")).hasContent("b");
    assertThat(boot("two").earlierTrial()).contains(TRIAL);
  }

  @Test
  void aPipeNeverResetsTheKernel() throws Exception {
    Path pipe = root.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    LocalWatchdogHost host = boot("one");
    host.use(pipe);

    host.resetNow();
    host.close();

    assertThat(root.resolve("proc/sysrq-trigger")).isEmptyFile();
  }

  @Test
  void anArmedWatchdogIsRememberedOnlyWithinItsBoot() throws IOException {
    LocalWatchdogHost host = boot("one");
    host.noteArmed(Optional.of("iTCO_wdt"));
    host.close();

    assertThat(boot("one").leftArmed()).contains("iTCO_wdt");
    assertThat(boot("two").leftArmed()).isEmpty();
  }

  @Test
  void aDamagedTrialIsIgnored() throws IOException {
    Files.writeString(root.resolve("watchdog-trial"), "{\"driver\":");

    assertThat(boot("one").earlierTrial()).isEmpty();
  }
}
