package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.vm.MigrationWatch.TransferState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SaveHelperTest {
  @TempDir Path system;

  private void helper(int pid, int domain, long written) throws IOException {
    Path process = Files.createDirectories(system.resolve("proc/" + pid));
    Files.writeString(
        process.resolve("cmdline"),
        "/usr/lib/xen-4.17/bin/libxl-save-helper --save-domain 12 0 %d 1 0 "
            .formatted(domain)
            .replace(' ', '\0'));
    Files.writeString(process.resolve("io"), "rchar: 7\nwchar: " + written + "\n");
  }

  @Test
  void followsItsOwnDomainEvenIfTheProcessIdIsReused() throws IOException {
    SaveHelper transfer = new SaveHelper(system, 3, 1000);
    helper(40, 2, 900);
    assertThat(transfer.state()).isEmpty();
    helper(41, 3, 250);
    assertThat(transfer.state()).contains(new TransferState(1000, 750, 250));
    helper(41, 4, 500);
    assertThat(transfer.state()).isEmpty();
  }

  @Test
  void laterPassesCountAsProgress() throws IOException {
    helper(41, 3, 2500);
    assertThat(new SaveHelper(system, 3, 1000).state()).contains(new TransferState(1000, 0, 2500));
  }
}
