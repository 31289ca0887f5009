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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackingDisksTest {
  private static final String COUNTERS =
      """
      exists resource name:r0 role:Primary suspended:no write-ordering:flush
      exists device name:r0 volume:0 minor:0 disk:UpToDate written:8 upper-pending:1 lower-pending:1
      """;

  private MonoTime now = new MonoTime(0);

  @Test
  void aStallIsStillReportedWhenTheToolsBlock(@TempDir Path system) throws Exception {
    Files.createDirectory(system.resolve("proc"));
    Files.writeString(
        system.resolve("proc/drbd"), " 0: cs:Timeout ro:Primary/Unknown ds:UpToDate/DUnknown C\n");
    Calls calls =
        new Calls("drbd", "disk:0")
            .every(Duration.ofSeconds(10))
            .running((_, _) -> new CommandOutcome.Exited(0, COUNTERS, Duration.ZERO));
    calls.clock = () -> now;
    var volume = new DrbdState.Volume(0, 0, DrbdState.UP_TO_DATE, false);
    DrbdState state = new DrbdState("r0", "Primary", "no", List.of(volume), List.of());
    BackingDisks disks = new BackingDisks(ClusterView.NONE);
    for (int sample = 0; sample < 2; sample++) {
      AgentCall call = calls.of(Operation.MONITOR);
      disks.check(call, new Drbd(call, "r0", system), state, false);
      now = now.plus(Duration.ofSeconds(20));
    }
    AgentCall call = calls.of(Operation.MONITOR);
    disks.unanswered(call, new Drbd(call, "r0", system), new AgentResult.TimedOut("drbdsetup"));
    assertThat(calls.attributes.get("drbd-disk")).endsWith("disk=Unknown stalled=disk");
  }
}
