package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.ToolRun;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.host.drbd.Events2;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A Primary has lost its disk, and has no peer. It must not continue with old data (S15). */
final class LastCopyTest {
  private static final String ATTACH = "drbdadm attach r0";
  private static final String AHEAD_OF_PEER = "1111111111111110";

  private final DrbdDouble drbd = new DrbdDouble();

  LastCopyTest() {
    drbd.version84 = true;
    drbd.configured = true;
    drbd.role = "Primary";
    drbd.disk = "Diskless";
    drbd.suspended = "no-data";
  }

  @Test
  void aDiskIsAttachedOnlyIfItIsAheadOfThePeer() throws InterruptedException {
    assertThat(recover(false)).doesNotContain(ATTACH);
    drbd.bitmap = AHEAD_OF_PEER;
    assertThat(recover(false)).contains(ATTACH);
  }

  @Test
  void aDiskThatIsMarkedAsOutdatedIsNotAttached() throws InterruptedException {
    drbd.bitmap = AHEAD_OF_PEER;
    assertThat(recover(true)).doesNotContain(ATTACH);
  }

  /** Returns the commands so far. */
  private List<String> recover(boolean outdated) throws InterruptedException {
    AgentCall call = new Calls("drbd", "disk:0").running(drbd).of(Operation.MONITOR);
    String events =
        new ToolRun(call).query(call.timeout(), DrbdDriver.statistics("r0")).orElseThrow();
    DrbdState state = Events2.read("r0", events).orElseThrow();
    var commands = new DiskCommands(call, state, state.volumes().getFirst(), call.deadline());
    assertThat(
            new LastCopy()
                .recover(commands, DrbdStatistics.parse("r0", events).orElseThrow(), outdated))
        .contains(LastCopy.LastCopyFault.NO_DISK);
    return drbd.asked;
  }
}
