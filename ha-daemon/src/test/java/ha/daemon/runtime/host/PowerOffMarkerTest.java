package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PowerOffMarkerTest {
  @Test
  void survivesTheDaemonButNotAReboot(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("power-off");
    PowerOffMarker marker = new PowerOffMarker(file, Path.of("/proc/sys/kernel/random/boot_id"));
    MonoTime now = new MonoTime(5);
    assertThat(marker.timeLeft(now)).isEmpty();
    marker.set(now.plus(Duration.ofSeconds(60)));
    assertThat(marker.timeLeft(now.plus(Duration.ofSeconds(20)))).contains(Duration.ofSeconds(40));
    assertThat(marker.timeLeft(now.plus(Duration.ofSeconds(90)))).contains(Duration.ZERO);
    Path nextBoot = Files.writeString(directory.resolve("boot_id"), "another\n");
    assertThat(new PowerOffMarker(file, nextBoot).timeLeft(now)).isEmpty();
    marker.clear();
    assertThat(marker.timeLeft(now)).isEmpty();
  }
}
