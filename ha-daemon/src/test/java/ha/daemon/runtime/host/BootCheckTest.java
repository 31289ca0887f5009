package ha.daemon.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.HostProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BootCheckTest {
  @TempDir private Path root;

  @Test
  void warnsUntilTheUnitIsEnabled() throws IOException {
    Path wants =
        Files.createDirectories(root.resolve("etc/systemd/system/multi-user.target.wants"));
    BootCheck check = new BootCheck(root);
    assertThat(check.run()).map(HostProblem::text).contains("had.service is not enabled");

    Files.createSymbolicLink(wants.resolve("had.service"), root.resolve("had.service"));

    assertThat(check.run()).isEmpty();
  }

  @Test
  void appliesOnlyToADaemonThatRunsAsTheService() throws IOException {
    Path cgroup = Files.createDirectories(root.resolve("proc/self")).resolve("cgroup");
    Files.writeString(cgroup, "0::/user.slice/session-1.scope\n");
    assertThat(new BootCheck(root).runsAsService()).isFalse();

    Files.writeString(cgroup, "0::/system.slice/had.service\n");

    assertThat(new BootCheck(root).runsAsService()).isTrue();
  }
}
