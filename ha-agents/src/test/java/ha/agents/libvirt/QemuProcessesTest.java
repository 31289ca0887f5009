package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.Seen;
import ha.agents.command.ProcessView;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shared scan may delay the report of a second process, and nothing else. */
final class QemuProcessesTest {
  private static final ManagedDomain WEB = ManagedDomain.named("web").withUuid("abc");
  private static final MonoTime NOW = new MonoTime(0);

  @TempDir private Path proc;

  @Test
  void aMonitorFindsASecondProcessWithTheNextSharedScan() throws IOException {
    QemuProcesses processes = monitored();
    qemu(11, "ABC");
    assertThat(pids(processes.ofRunning(WEB, NOW))).containsExactly(10L);
    assertThat(pids(processes.ofRunning(WEB, NOW.plus(Duration.ofSeconds(10)))))
        .containsExactly(10L, 11L);
  }

  @Test
  void aStopNeverUsesTheSharedScan() throws IOException {
    QemuProcesses processes = monitored();
    qemu(11, "abc");
    assertThat(pids(processes.of(WEB))).containsExactly(10L, 11L);
  }

  @Test
  void aMonitorScansAgainWhenItsProcessIsGone() throws IOException {
    QemuProcesses processes = monitored();
    qemu(10, "another");
    qemu(11, "abc");
    assertThat(pids(processes.ofRunning(WEB, NOW))).containsExactly(11L);
  }

  private QemuProcesses monitored() throws IOException {
    qemu(10, "abc");
    QemuProcesses processes = new QemuProcesses(proc);
    assertThat(pids(processes.of(WEB))).containsExactly(10L);
    assertThat(pids(processes.ofRunning(WEB, NOW))).containsExactly(10L);
    return processes;
  }

  private void qemu(long pid, String uuid) throws IOException {
    Path directory = Files.createDirectories(proc.resolve("" + pid));
    Files.writeString(directory.resolve("stat"), pid + " (qemu-system-x86) S" + " 1".repeat(20));
    Files.writeString(directory.resolve("cmdline"), "qemu\0-uuid\0" + uuid + "\0");
  }

  private static List<Long> pids(Seen<List<ProcessView>> seen) {
    return seen.known().orElseThrow().stream().map(ProcessView::pid).sorted().toList();
  }
}
