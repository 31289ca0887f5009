package ha.vm.export;

import static org.assertj.core.api.Assertions.assertThat;

import ha.vm.SparseFiles;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExportStepsTest {
  @Test
  void aCopyKeepsItsHolesAndItsLengthAndIsPrivate(@TempDir Path directory) throws Exception {
    byte[] disk = new byte[(3 << 20) + 512];
    disk[(2 << 20) - 1] = 7;
    Path file = Files.writeString(directory.resolve("web.root.raw"), "an interrupted attempt");

    SparseFiles.write(new ByteArrayInputStream(disk), file, _ -> {});

    assertThat(Files.readAllBytes(file)).isEqualTo(disk);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }
}
