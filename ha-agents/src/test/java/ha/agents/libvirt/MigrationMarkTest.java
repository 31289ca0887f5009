package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import ha.host.libvirt.LibvirtMigration.MigrationMark;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MigrationMarkTest {
  private static MigrationMark mark(int exitCode, String output) throws InterruptedException {
    Calls calls =
        new Calls("libvirt", "web")
            .running((_, _) -> new CommandOutcome.Exited(exitCode, output, Duration.ZERO));
    return Virsh.local(calls.of(Operation.MONITOR)).migrationMark("1234");
  }

  @Test
  void recognizesAMissingMarkWithOldAndNewVirsh() throws Exception {
    assertThat(mark(1, "error: metadata not found: Requested metadata element is not present\n"))
        .isEqualTo(MigrationMark.NONE);
    assertThat(mark(0, "\n")).isEqualTo(MigrationMark.NONE);
  }

  @Test
  void readsWhetherTheGuestWasPaused() throws Exception {
    assertThat(mark(0, "<migration/>\n")).isEqualTo(MigrationMark.RESUME);
    assertThat(mark(0, "<migration paused=\"yes\"/>\n")).isEqualTo(MigrationMark.STAY_PAUSED);
  }
}
