package ha.model.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileOwnerTest {
  @TempDir private Path directory;

  @Test
  void trustsFilesCreatedByThisProcess() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(FileOwner.processUser());
    assertThat(FileOwner.isRootOrUs(file)).isTrue();
  }

  @Test
  void trustsFilesOwnedByRoot() throws IOException {
    assertThat(FileOwner.isRootOrUs(Path.of("/proc/sys"))).isTrue();
  }
}
