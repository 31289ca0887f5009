package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A guest is thawed and resumed whatever happens. */
final class GuestHoldTest {
  private static final ResourceId DISK = new ResourceId("web-disk");

  private final GuestHost host = new GuestHost();
  private MonoTime now = new MonoTime(1234);
  private final GuestHold hold = new GuestHold(host, DISK, () -> now);
  private final SnapshotKeeper keeper = new SnapshotKeeper(host, new NodeName("alice"), () -> now);

  /** Thrown in place of a crash of the daemon. */
  private static final class DaemonDied extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private static final class GuestHost implements StorageHost {
    final Map<String, String> files = new TreeMap<>();
    final List<String> actions = new ArrayList<>();
    final Set<String> failing = new HashSet<>();
    List<String> timer = List.of();
    int id = 7;
    int callsUntilCrash = -1;
    boolean frozen;
    boolean paused;

    @Override
    public CommandOutcome run(Command command, Duration timeout) {
      CommandOutcome outcome = answer(command.arguments());
      if (callsUntilCrash-- == 0) {
        throw new DaemonDied();
      }
      return outcome;
    }

    private CommandOutcome answer(List<String> words) {
      if (words.getFirst().equals("systemd-run")) {
        timer = words;
        return exited(0, "");
      }
      String verb =
          words.stream().skip(1).filter(word -> !word.startsWith("-")).findFirst().orElseThrow();
      if (verb.equals("list")) {
        return exited(
            0,
            words.getFirst().equals("xl")
                ? "Name   ID   Mem VCPUs\tState\tTime(s)\n"
                    + "Domain-0   0   750   4   r-----   11794.3\n"
                    + "web   %d   96   1   %s   32.9\n".formatted(id, paused ? "--p---" : "-b----")
                : " 3   web2   running\n %d   web    %s\n"
                    .formatted(id, paused ? "paused" : "running"));
      }
      assertThat(words).contains(Integer.toString(id));
      actions.add(verb);
      boolean wasFrozen = frozen;
      // A guest may complete a freeze for which the host has stopped waiting.
      frozen |= verb.equals("domfsfreeze");
      if (failing.contains(verb) || (paused && verb.startsWith("domfs"))) {
        return exited(1, "error: Guest agent is not responding: Guest agent not available for now");
      }
      frozen &= !verb.equals("domfsthaw");
      paused =
          List.of("suspend", "pause").contains(verb)
              || (paused && !List.of("resume", "unpause").contains(verb));
      return exited(
          0,
          verb.equals("domfsthaw") ? "Thawed %d filesystem(s)\n".formatted(wasFrozen ? 2 : 0) : "");
    }

    private static CommandOutcome exited(int code, String output) {
      return new CommandOutcome.Exited(code, output, Duration.ZERO);
    }

    @Override
    public Optional<String> read(String path) {
      return Optional.ofNullable(files.get(path));
    }

    @Override
    public void write(String path, String text) {
      files.put(path, text);
    }

    @Override
    public void delete(String path) {
      files.remove(path);
    }

    @Override
    public List<String> list(String directory) {
      return files.keySet().stream().map(path -> path.substring(directory.length() + 1)).toList();
    }

    @Override
    public boolean hasProgram(String program) {
      return true;
    }

    @Override
    public String fenceHandler() {
      return "";
    }
  }

  @Test
  void freezesBeforeThePauseAndThawsAfterIt() throws Exception {
    assertThat(hold.hold("a", vm(Map.of()), true)).contains(SnapshotConsistency.FROZEN);
    now = now.plus(Duration.ofSeconds(2));
    assertThat(keeper.releaseOverdueGuests()).isTrue();
    var thawed = hold.finish("a", SnapshotConsistency.FROZEN);

    assertThat(thawed.consistency()).isEqualTo(SnapshotConsistency.FROZEN);
    assertThat(thawed.held()).hasSeconds(2);
    assertThat(host.actions)
        .containsExactly("qemu-agent-command", "domfsfreeze", "suspend", "resume", "domfsthaw");
    assertReleased();
  }

  @Test
  void theNextDaemonReleasesTheGuestAfterACrashAtAnyCommand() throws Exception {
    int crashes = 0;
    while (true) {
      host.callsUntilCrash = crashes;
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

    assertThat(host.timer).contains("--on-active=50");
    assertThat(host.timer.getLast())
        .isEqualTo(
            "if grep -qs 1234 /run/ha-snapshots/web-disk.guest; then virsh --connect=qemu:///system"
                + " resume 7; virsh --connect=qemu:///system domfsthaw 7; fi");
    assertThat(host.files.get("/run/ha-snapshots/web-disk.guest")).contains("1234");
  }

  @Test
  void aHangingFreezeGivesACrashConsistentSnapshotAndIsThawedLater() throws Exception {
    host.failing.addAll(List.of("domfsfreeze", "domfsthaw"));
    SnapshotConsistency held = hold.hold("a", vm(Map.of()), true).orElseThrow();
    assertThat(hold.finish("a", held).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
    assertThat(keeper.releaseOverdueGuests()).isTrue();
    assertThat(host.paused).isFalse();

    host.failing.clear();
    assertThat(keeper.releaseOverdueGuests()).isFalse();
    assertReleased();
  }

  @Test
  void aFailedThawFailsTheJob() throws Exception {
    hold.hold("a", vm(Map.of()), false);
    host.failing.add("domfsthaw");

    assertThatThrownBy(() -> hold.finish("a", SnapshotConsistency.FROZEN))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("keeps trying");
  }

  @Test
  void aGuestThatHasThawedItselfIsCrashConsistent() throws Exception {
    hold.hold("a", vm(Map.of()), false);
    host.frozen = false;

    assertThat(hold.finish("a", SnapshotConsistency.FROZEN).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
  }

  @Test
  void doesNotFreezeWithoutAnAgentOrIfTheVmForbidsIt() throws Exception {
    hold.finish("a", hold.hold("a", vm(Map.of("freeze", "false")), false).orElseThrow());
    assertThat(host.actions).isEmpty();

    host.failing.add("qemu-agent-command");
    hold.finish("b", hold.hold("b", vm(Map.of()), false).orElseThrow());
    assertThat(host.actions).containsExactly("qemu-agent-command");
    assertReleased();
  }

  @Test
  void pausesAXenGuest() throws Exception {
    SnapshotConsistency held = hold.hold("a", vm(Map.of("hypervisor", "xen")), true).orElseThrow();
    assertThat(hold.finish("a", held).consistency())
        .isEqualTo(SnapshotConsistency.CRASH_CONSISTENT);
    assertThat(host.actions).containsExactly("pause", "unpause");
    assertReleased();
  }

  @Test
  void resumesNeitherAnAdministratorsPauseNorAnotherRunOfTheVm() throws Exception {
    host.paused = true;
    hold.finish("a", hold.hold("a", vm(Map.of()), true).orElseThrow());
    assertThat(host.actions).isEmpty();

    host.paused = false;
    hold.hold("b", vm(Map.of()), true);
    host.id++;
    keeper.recover();
    assertThat(host.paused).isTrue();
    assertThat(host.files).isEmpty();
  }

  private void assertReleased() {
    assertThat(host.frozen).as("frozen").isFalse();
    assertThat(host.paused).as("paused").isFalse();
    assertThat(host.files).isEmpty();
  }

  private static VmRecord vm(Map<String, String> values) {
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
