package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.model.volume.ManagedVolume;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import ha.storage.simulated.SimulatedLvm;
import ha.storage.simulated.SimulatedLvm.LogicalVolume;
import ha.storage.simulated.SimulatedLvm.PendingMove;
import ha.storage.simulated.ToolCall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host on which every LVM change fails, except the abort of a move. */
final class LvmFailuresTest {
  private static final long BYTES = 16 << 20;
  private static final String OWN = "ha.volume=id100";

  private final SimulatedHost host = new SimulatedHost();
  private final SimulatedLvm.Group group = host.lvm.addGroup("ha", "/dev/sda", 1 << 30);
  private final LogicalVolume home = host.lvm.addVolume(group, "home", BYTES);
  private final LogicalVolume replica = host.lvm.addVolume(group, "web", BYTES, OWN);

  LvmFailuresTest() {
    host.intercept((call, command) ->
        call.has("lvs") || call.has("pvs") || call.has("--abort") || call.has("sync")
            ? command.run()
            : new CommandOutcome.Exited(5, "", Duration.ZERO));
  }

  /** The brackets depend on LVM's setting {@code mark_hidden_devices}. */
  @ParameterizedTest
  @ValueSource(strings = {"[pvmove1]", "pvmove1"})
  void aFailedMoveDoesNotAbortTheMoveOfAnotherVolume(String mirror) {
    host.lvm.marksHiddenDevices = mirror.startsWith("[");
    home.move = Optional.of(new PendingMove("pvmove0", "/dev/sda"));
    replica.move = Optional.of(new PendingMove("pvmove1", "/dev/sdb"));
    host.lvm.addVolume(host.lvm.addGroup("other", "/dev/sdd", BYTES), "web", BYTES).move =
        Optional.of(new PendingMove("pvmove0", "/dev/sdd"));
    ExtentCopy copy = new ExtentCopy(new Lvm(new StorageTools(host)), "ha");
    assertThatThrownBy(() -> copy.run("web", "/dev/sdb:0-3", "/dev/sdc"))
        .isInstanceOf(IOException.class);
    assertThat(targetsOf("--abort")).containsExactly("/dev/sdb");
    assertThat(replica.move).isEmpty();
    assertThat(home.move).isPresent();
  }

  @Test
  void aFailedRemovalDoesNotKeepTheOtherLeftovers() {
    host.lvm.addVolume(host.lvm.addGroup("failed", "/dev/sdb", BYTES), "web", BYTES, OWN);
    host.lvm.addVolume(group, "web_grow", BYTES, OWN);
    Lvm lvm = new Lvm(new StorageTools(host));
    ManagedVolume web = TestVolumes.WEB;
    assertThatThrownBy(() -> lvm.removeAllExcept(web, web.replicas().getFirst()))
        .hasMessageContaining("failed/web");
    assertThat(targetsOf("lvremove")).containsExactly("failed/web", "ha/web_grow");
  }

  /** Otherwise a repeated copy would skip holes in which the first attempt has left data. */
  @Test
  void aReplicaCountsAsBlankOnlyAfterItsMarkWasRemoved() throws Exception {
    Lvm lvm = new Lvm(new StorageTools(host));
    ManagedVolume web = TestVolumes.WEB;
    replica.tags.add("ha.unused");
    assertThat(lvm.takeBlankMark(web, web.replicas().getFirst())).isFalse();

    replica.tags.add("ha.blank");
    assertThatThrownBy(() -> lvm.takeBlankMark(web, web.replicas().getFirst()))
        .isInstanceOf(IOException.class);
    assertThat(targetsOf("--deltag")).containsExactly("ha/web");
  }

  private List<String> targetsOf(String argument) {
    return host.commands().stream().filter(call -> call.has(argument)).map(ToolCall::last).toList();
  }

  @AfterEach
  void noFileWasChanged() {
    assertThat(host.paths(PathUse.WRITE, PathUse.DELETE)).isEmpty();
  }
}
