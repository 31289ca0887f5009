package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PowerOffMarkerTest {
  @Test
  void survivesTheDaemonButNotAReboot(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("power-off");
    PowerOffMarker marker = new PowerOffMarker(file, Path.of("/proc/sys/kernel/random/boot_id"));
    assertThat(marker.isSet()).isFalse();
    marker.set();
    assertThat(marker.isSet()).isTrue();
    Path nextBoot = Files.writeString(directory.resolve("boot_id"), "another\n");
    assertThat(new PowerOffMarker(file, nextBoot).isSet()).isFalse();
    marker.clear();
    assertThat(marker.isSet()).isFalse();
  }
}
