package ha.backup.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskCourtesyTest {
  private static final Duration READ = Duration.ofMillis(10);

  /** The snapshot dm-3 lies on dm-1, and that on a partition. */
  @Test
  void aBackupPausesOnlyWhileOthersUseItsDisk(@TempDir Path sysfs) throws IOException {
    for (String device : List.of("dm-3", "dm-1", "sdb1", "sdc")) {
      Files.createDirectories(sysfs.resolve(device + "/slaves"));
      Files.writeString(sysfs.resolve(device + "/inflight"), "       0        0\n");
    }
    Files.createSymbolicLink(sysfs.resolve("dm-3/slaves/dm-1"), sysfs.resolve("dm-1"));
    Files.createSymbolicLink(sysfs.resolve("dm-1/slaves/sdb1"), sysfs.resolve("sdb1"));
    Path snapshot = Files.createSymbolicLink(sysfs.resolve("web_hasnap"), sysfs.resolve("dm-3"));
    DiskCourtesy courtesy = new DiskCourtesy(sysfs, snapshot);

    Files.writeString(sysfs.resolve("sdc/inflight"), "       0       10\n");
    assertThat(courtesy.pauseAfter(READ)).isZero();

    Files.writeString(sysfs.resolve("sdb1/inflight"), "       0       10\n");
    assertThat(courtesy.pauseAfter(READ)).hasMillis(30);
    assertThat(courtesy.pauseAfter(Duration.ofMinutes(1))).hasSeconds(1);
  }

  @Test
  void aFileUsesTheDiskOfItsFileSystem(@TempDir Path sysfs, @TempDir Path directory)
      throws Exception {
    Path file = Files.createFile(directory.resolve("web.raw"));
    Process stat = new ProcessBuilder("stat", "--format=%Hd:%Ld", file.toString()).start();
    Files.createDirectories(sysfs.resolve("drbd100"));
    Files.write(sysfs.resolve("drbd100/dev"), stat.getInputStream().readAllBytes());
    Files.writeString(sysfs.resolve("drbd100/inflight"), "       0       10\n");

    assertThat(new DiskCourtesy(sysfs, file).pauseAfter(READ)).hasMillis(30);
  }
}
