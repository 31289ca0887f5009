package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.storage.host.StorageHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SnapshotWatchTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          new ResourceId("web"),
          "id",
          1,
          1,
          100,
          7900,
          List.of(new ManagedVolume.Backing(ALICE, "10.0.0.1", "ha", "web", Optional.empty())),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());
  private static final ClusterRecord RECORD =
      ClusterRecord.EMPTY.apply(
          new Position(Term.NONE, 1),
          new LedgerEntry.VolumeChanged(Instant.EPOCH, VOLUME.name(), Optional.of(VOLUME)));
  private static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "test", "cluster: {name: test, fencing: false}\nnodes: {alice: {links: [10.0.0.1]}}")
          .orElseThrow();
  private static final String FORGOTTEN =
      """
      {"vg_name": "ha", "lv_name": "web_hasnap_1", "origin": "web", "lv_attr": "sri-a-s---",
       "lv_tags": "ha.snapshot-of=id,ha.snapshot=1"}
      """;

  private final List<String> commands = new ArrayList<>();
  private final Map<String, String> files = new TreeMap<>();
  private String rows = "";
  private final VirtualTasks daemon = new VirtualTasks();

  SnapshotWatchTest() {
    SnapshotKeeper keeper = new SnapshotKeeper(new LvmHost(), ALICE, daemon.tasks::now);
    var _ = new SnapshotWatch(ALICE, keeper, daemon.tasks, _ -> {});
  }

  @Test
  void deletesNothingAfterTheLeaseHasExpired() {
    rows = FORGOTTEN;
    daemon.lease = false;
    tick(true);
    assertThat(commands).contains("lvs").doesNotContain("lvremove");
  }

  @Test
  void deletesAForgottenSnapshotOnlyWithARecentStateAndThenStartsNoMorePrograms() {
    rows = FORGOTTEN;
    tick(false);
    assertThat(commands).doesNotContain("lvremove");
    tick(true);
    assertThat(commands).contains("lvremove");
    tick(true);
    commands.clear();
    tick(true);
    assertThat(commands).isEmpty();
  }

  @Test
  void undoesTheWorkOfACrashedDaemonWithoutALeader() {
    files.put("/run/ha-snapshots/ha=web.lvm", "ha/web");
    files.put(
        "/run/ha-snapshots/web.guest",
        """
        {"snapshot": "1", "sinceNanos": 0, "vm": "web", "xen": false, "domain": 7, "frozen": true,
         "paused": true}
        """);
    daemon.tasks.publish(
        new CoreSnapshot(
            ClusterRecord.EMPTY,
            Optional.empty(),
            Term.NONE,
            1,
            false,
            false,
            false,
            false,
            false,
            List.of()));
    daemon.scheduler.runDue();

    assertThat(commands).containsExactly("lvchange", "list", "resume", "domfsthaw");
    assertThat(files).isEmpty();
  }

  /** lvcreate first makes an ordinary logical volume, and then turns it into a snapshot. */
  @Test
  void deletesWhatAnInterruptedCreationHasLeft() {
    rows = FORGOTTEN.replace("\"web\"", "\"\"").replace("sri-a-s---", "-wi-a-----");
    tick(true);
    assertThat(commands).contains("lvremove");
  }

  @Test
  void keepsAnOrdinaryVolumeThatHasOnlyTheTagsOfASnapshot() {
    rows = FORGOTTEN.replace("\"web\"", "\"\"").replace("web_hasnap_1", "web");
    tick(true);
    assertThat(commands).contains("lvs").doesNotContain("lvremove");
  }

  private void tick(boolean mayDelete) {
    daemon.tasks.publish(VirtualTasks.leader(DEFINITIONS, RECORD, mayDelete, false));
    daemon.pass(Duration.ofMinutes(1));
  }

  private final class LvmHost implements StorageHost {
    @Override
    public CommandOutcome run(Command command, Duration timeout) {
      String verb =
          command.arguments().stream()
              .skip(1)
              .filter(word -> !word.startsWith("-"))
              .findFirst()
              .orElseThrow();
      commands.add(verb);
      rows = verb.equals("lvremove") ? "" : rows;
      String output =
          verb.equals("list") ? " 7   web   paused\n" : "{\"report\": [{\"lv\": [" + rows + "]}]}";
      return new CommandOutcome.Exited(0, output, Duration.ZERO);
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
}
