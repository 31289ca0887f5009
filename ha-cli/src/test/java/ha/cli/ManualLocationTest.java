package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualLocationTest {
  @Test
  void namesTheDirectoryOfThePackage(@TempDir Path share) throws IOException {
    Path docs = Files.createDirectories(share.resolve("doc/ha/docs"));
    String classPath = share.resolve("ha/lib/ha-cli.jar") + ":other.jar";

    assertThat(ManualLocation.note("see docs/guides/fencing/configure.md", classPath))
        .hasValue("The manual (docs/) is in " + docs);
    assertThat(ManualLocation.note("path: /srv/docs/README.md", classPath)).isEmpty();
  }
}
