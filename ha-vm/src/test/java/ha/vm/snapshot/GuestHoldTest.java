package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.storage.simulated.SimulatedHost;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedLibvirt;
import ha.vm.simulated.SimulatedXen;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A guest is thawed and resumed whatever happens. */
final class GuestHoldTest {
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final CommandOutcome NO_ANSWER =
      new CommandOutcome.Exited(
          1,
          "error: Guest agent is not responding: Guest agent not available for now",
          Duration.ZERO);

  private final SimulatedHost host = new SimulatedHost();
  private final SimulatedDomain guest = new SimulatedDomain(7, "web");
  private final List<String> actions = new ArrayList<>();
  private int callsUntilCrash = -1;
  private boolean thawFails;
  private MonoTime now = new MonoTime(1234);
  private final GuestHold hold = new GuestHold(host, DISK, () -> now);
  private final SnapshotKeeper keeper = new SnapshotKeeper(host, new NodeName("alice"), () -> now);

  /** Thrown in place of a crash of the daemon. */
  private static final class DaemonDied extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  GuestHoldTest() {
    SimulatedLibvirt.installOn(host, new SimulatedDomain(3, "web2"), guest);
    SimulatedXen.installOn(host, guest);
    host.intercept((call, command) -> {
      if (!call.has("list") && !call.has("systemd-run")) {
        assertThat(call.words()).contains(Integer.toString(guest.id));
        actions.add(call.verb());
      }
      CommandOutcome outcome = thawFails && call.has("domfsthaw") ? NO_ANSWER : command.run();
      if (callsUntilCrash-- == 0) {
        throw new DaemonDied();
      }
      return outcome;
    });
  }

  @Test
  void freezesBeforeThePauseAndThawsAfterIt() throws Exception {
    assertThat(hold.hold("a", vm(Map.of()), true)).contains(SnapshotConsistency.FROZEN);
    now = now.plus(Duration.ofSeconds(2));
    assertThat(keeper.releaseOverdueGuests()).isTrue();
    var thawed = hold.finish("a", SnapshotConsistency.FROZEN);

    assertThat(thawed.consistency()).isEqualTo(SnapshotConsistency.FROZEN);
    assertThat(thawed.held()).hasSeconds(2);
    assertThat(actions)
        .containsExactly("qemu-agent-command", "domfsfreeze", "suspend", "resume", "domfsthaw");
    assertReleased();
  }

  @Test
  void theNextDaemonReleasesTheGuestAfterACrashAtAnyCommand() throws Exception {
    int crashes = 0;
    while (true) {
      callsUntilCrash = crashes;
      try {
        hold.finish("a", hold.hold("a", vm(Map.of()), true).orElseThrow());
        break;
      } catch (DaemonDied e) {
        crashes++;
        keeper.recover();
        assertReleased();
        assertThatThrownBy(() -> hold.finish("a", SnapshotConsistency.FROZEN))
            .hasMessageContaining("too early");
      }
    }
    assertThat(crashes).isEqualTo(8);
  }

  @Test
  void theDeadlineReleasesTheGuestAndFailsTheSnapshot() throws Exception {
    hold.hold("a", vm(Map.of()), true);
    now = now.plus(GuestHold.LIMIT);

    assertThat(keeper.releaseOverdueGuests()).isFalse();
    assertReleased();
    assertThatThrownBy(() -> hold.finish("a", SnapshotConsistency.FROZEN))
        .hasMessageContaining("too early");
  }

  @Test
  void aTimerOutsideTheDaemonReleasesOnlyThisHold() throws Exception {
    hold.hold("a", vm(Map.of()), true);

    List<String> timer =
        host.commands().stream().filter(call -> call.has("systemd-run")).toList().getLast().words();
    assertThat(timer).contains("--on-active=50");
    assertThat(timer.getLast())
        .isEqualTo(
            "if grep -qs 1234 /run/ha-snapshots/web-disk.guest; then virsh --connect=qemu:///system"
                + " resume 7; virsh --connect=qemu:///system domfsthaw 7; fi");
    assertThat(host.files.contents.get("/run/ha-snapshots/web-disk.guest")).contains("1234");
  }

  @Test
  void aHangingFreezeGivesACrashConsistentSnapshotAndIsThawedLater() throws Exception {
    // A guest may complete a freeze for which the host has stopped waiting.
    host.intercept((call, command) -> {
      CommandOutcome outcome = command.run();
      return call.has("domfsfreeze") ? NO_ANSWER : outcome;
    });
    thawFails = true;
    SnapshotConsistency held = hold.hold("a", vm(Map.of()), true).orElseThrow();
    assertThat(hold.finish("a", held).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
    assertThat(keeper.releaseOverdueGuests()).isTrue();
    assertThat(guest.paused).isFalse();

    thawFails = false;
    assertThat(keeper.releaseOverdueGuests()).isFalse();
    assertReleased();
  }

  @Test
  void aFailedThawFailsTheJob() throws Exception {
    hold.hold("a", vm(Map.of()), false);
    thawFails = true;

    assertThatThrownBy(() -> hold.finish("a", SnapshotConsistency.FROZEN))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("keeps trying");
  }

  @Test
  void aGuestThatHasThawedItselfIsCrashConsistent() throws Exception {
    hold.hold("a", vm(Map.of()), false);
    guest.frozen = false;

    assertThat(hold.finish("a", SnapshotConsistency.FROZEN).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
  }

  @Test
  void aWindowsGuestThatHasEndedTheFreezeIsCrashConsistent() throws Exception {
    host.intercept((call, command) -> {
      CommandOutcome outcome = command.run();
      return call.has("domfsthaw")
          ? agentError("couldn't hold writes: fsfreeze is limited up to 10 seconds")
          : outcome;
    });
    SnapshotConsistency held = hold.hold("a", vm(Map.of()), false).orElseThrow();

    assertThat(hold.finish("a", held).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
    assertReleased();
  }

  @Test
  void anAgentWithoutTheFreezeCommandsNeedsNoThaw() throws Exception {
    host.intercept((call, command) ->
        call.verb().startsWith("domfs") || call.last().contains("fsfreeze")
            ? agentError("this feature or command is not currently supported")
            : command.run());
    hold.finish("a", hold.hold("a", vm(Map.of()), false).orElseThrow());

    assertReleased();
  }

  @Test
  void doesNotFreezeWithoutAnAgentOrIfTheVmForbidsIt() throws Exception {
    hold.finish("a", hold.hold("a", vm(Map.of("freeze", "false")), false).orElseThrow());
    assertThat(actions).isEmpty();

    guest.hasAgent = false;
    hold.finish("b", hold.hold("b", vm(Map.of()), false).orElseThrow());
    assertThat(actions).containsExactly("qemu-agent-command");
    assertReleased();
  }

  @Test
  void pausesAXenGuest() throws Exception {
    SnapshotConsistency held = hold.hold("a", vm(Map.of("hypervisor", "xen")), true).orElseThrow();
    assertThat(hold.finish("a", held).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
    assertThat(actions).containsExactly("pause", "unpause");
    assertReleased();
  }

  @Test
  void resumesNeitherAnAdministratorsPauseNorAnotherRunOfTheVm() throws Exception {
    guest.paused = true;
    hold.finish("a", hold.hold("a", vm(Map.of()), true).orElseThrow());
    assertThat(actions).isEmpty();

    guest.paused = false;
    hold.hold("b", vm(Map.of()), true);
    guest.id++;
    keeper.recover();
    assertThat(guest.paused).isTrue();
    assertThat(host.files.contents).isEmpty();
  }

  private static CommandOutcome agentError(String cause) {
    return new CommandOutcome.Exited(
        1, "error: internal error: unable to execute QEMU agent command: " + cause, Duration.ZERO);
  }

  private void assertReleased() {
    assertThat(guest.frozen).as("frozen").isFalse();
    assertThat(guest.paused).as("paused").isFalse();
    assertThat(host.files.contents).isEmpty();
  }

  static VmRecord vm(Map<String, String> values) {
    return new VmRecord(
        new ResourceId("web"),
        "5d1c7a40-0000-4000-8000-0000000000aa",
        new VmPlatform("pc-q35-7.2", "qemu64", List.of()),
        DISK,
        "id",
        List.of(),
        new VmSpec(List.of(), List.of(), false, new TreeMap<>(values)),
        Optional.empty(),
        true);
  }
}
