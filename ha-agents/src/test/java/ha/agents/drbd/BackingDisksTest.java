package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import ha.host.drbd.DrbdState;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackingDisksTest {
  private static final String COUNTERS =
      """
      exists resource name:r0 role:Primary suspended:no write-ordering:flush
      exists device name:r0 volume:0 minor:0 disk:UpToDate written:8 upper-pending:1 lower-pending:1
      """;

  private final BackingDisks disks = new BackingDisks(ClusterView.NONE);
  private final Calls calls =
      new Calls("drbd", "disk:0")
          .every(Duration.ofSeconds(10))
          .running((_, _) -> new CommandOutcome.Exited(0, COUNTERS, Duration.ZERO));
  private MonoTime now = new MonoTime(0);
  @TempDir Path system;

  @BeforeEach
  void setUp() throws IOException {
    Files.createDirectory(system.resolve("proc"));
    calls.clock = () -> now;
  }

  @Test
  void aStallIsStillReportedWhenTheToolsBlock() throws Exception {
    monitor();
    monitor();
    assertThat(monitorWithBlockedTools(8, 1)).endsWith("disk=Unknown stalled=disk");
  }

  @Test
  void aStallIsFoundAndEndsWhileTheToolsBlock() throws Exception {
    monitor();
    assertThat(disks.isAnyHanging()).isFalse();
    assertThat(monitorWithBlockedTools(8, 1)).endsWith("stalled=disk");
    assertThat(disks.isAnyHanging()).isTrue();
    assertThat(monitorWithBlockedTools(12, 1)).endsWith("disk=Unknown");
    assertThat(disks.isAnyHanging()).isFalse();
  }

  private void monitor() throws InterruptedException {
    var volume = new DrbdState.Volume(0, 0, DrbdState.UP_TO_DATE, false);
    DrbdState state = new DrbdState("r0", "Primary", "no", List.of(volume), List.of());
    AgentCall call = calls.of(Operation.MONITOR);
    disks.check(call, new Drbd(call, "r0", system), state, false);
    now = now.plus(Duration.ofSeconds(20));
  }

  private @Nullable String monitorWithBlockedTools(int writtenKib, int pending) throws IOException {
    Files.writeString(
        system.resolve("proc/drbd"),
        """
         0: cs:Timeout ro:Primary/Unknown ds:UpToDate/DUnknown C r-----
            ns:8 nr:0 dw:%d dr:0 al:1 bm:0 lo:%d pe:0 ua:0 ap:1 ep:1 wo:f oos:4
        """
            .formatted(writtenKib, pending));
    AgentCall call = calls.of(Operation.MONITOR);
    disks.unanswered(call, new Drbd(call, "r0", system), new AgentResult.TimedOut("drbdsetup"));
    return calls.attributes.get("drbd-disk");
  }
}
