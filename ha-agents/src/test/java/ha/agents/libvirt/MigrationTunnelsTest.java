package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MigrationTunnelsTest {
  @TempDir private Path proc;

  @Test
  void findsOnlyTheClientsOfLibvirtForThatHost() throws IOException {
    process(10, 1, "libvirtd --timeout 120");
    process(11, 10, "ssh -T -e none -o BatchMode=yes -- 192.168.9.2 sh -c virt-ssh-helper");
    process(12, 10, "ssh -T -e none -o BatchMode=yes -- 192.168.9.22 sh -c virt-ssh-helper");
    process(13, 10, "ping 192.168.9.2");
    process(20, 1, "bash");
    process(21, 20, "ssh 192.168.9.2");
    assertThat(new MigrationTunnels(proc, "192.168.9.2").find()).containsExactly(11L);
  }

  private void process(long pid, long parent, String command) throws IOException {
    Path directory = Files.createDirectories(proc.resolve("" + pid));
    String name = command.split(" ", 2)[0];
    Files.writeString(
        directory.resolve("stat"), "%d (%s) S %d%s".formatted(pid, name, parent, " 1".repeat(19)));
    Files.writeString(directory.resolve("cmdline"), command.replace(' ', '\0') + "\0");
  }
}
