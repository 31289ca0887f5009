package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AttributeSink;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedLvm;
import ha.storage.simulated.SimulatedLvm.LogicalVolume;
import ha.storage.simulated.ToolCall;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedLibvirt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SnapshotWatchTest implements AttributeSink {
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
  private static final long BYTES = 4 << 20;
  private static final List<String> TAGS = List.of("ha.snapshot-of=id", "ha.snapshot=tmp1");

  private final SimulatedHost host = new SimulatedHost();
  private final SimulatedLvm.Group group = host.lvm.addGroup("ha", "/dev/sda", 1 << 30);
  private final LogicalVolume origin = host.lvm.addVolume(group, "web", BYTES);
  private final VirtualTasks daemon = new VirtualTasks();
  private ClusterRecord reported = RECORD;

  SnapshotWatchTest() {
    SnapshotKeeper keeper = new SnapshotKeeper(host, ALICE, daemon.tasks::now);
    var _ = new SnapshotWatch(ALICE, keeper, daemon.tasks, this, _ -> {});
  }

  @Test
  void deletesNothingAfterTheLeaseHasExpired() {
    host.lvm.addSnapshot(origin, "web_hasnap_tmp1", BYTES).tags.addAll(TAGS);
    daemon.lease = false;
    tick(true);
    assertThat(commands()).contains("lvs").doesNotContain("lvremove");
  }

  @Test
  void deletesAForgottenSnapshotOnlyWithARecentStateAndThenStartsNoMorePrograms() {
    host.lvm.addSnapshot(origin, "web_hasnap_tmp1", BYTES).tags.addAll(TAGS);
    tick(false);
    assertThat(commands()).doesNotContain("lvremove");
    tick(true);
    assertThat(commands()).contains("lvremove");
    tick(true);
    host.clearCommands();
    tick(true);
    assertThat(commands()).isEmpty();
  }

  @Test
  void undoesTheWorkOfACrashedDaemonWithoutALeader() {
    SimulatedDomain guest = new SimulatedDomain(7, "web");
    guest.frozen = true;
    guest.paused = true;
    SimulatedLibvirt.installOn(host, guest);
    host.write("/run/ha-snapshots/ha=web.lvm", "ha/web");
    host.write(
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

    assertThat(commands()).containsExactly("lvchange", "list", "resume", "domfsthaw");
    assertThat(host.files.contents).isEmpty();
  }

  /** lvcreate first makes an ordinary logical volume, and then turns it into a snapshot. */
  @Test
  void deletesWhatAnInterruptedCreationHasLeft() {
    host.lvm.addVolume(group, "web_hasnap_tmp1", BYTES).tags.addAll(TAGS);
    tick(true);
    assertThat(commands()).contains("lvremove");
  }

  @Test
  void keepsAnOrdinaryVolumeThatHasOnlyTheTagsOfASnapshot() {
    origin.tags.addAll(TAGS);
    tick(true);
    assertThat(commands()).contains("lvs").doesNotContain("lvremove");
  }

  @Test
  void reportsANamedSnapshotThatIsNewerThanARestoredState() {
    host.lvm
        .addSnapshot(origin, "web_hasnap_2", BYTES)
        .tags
        .addAll(List.of("ha.snapshot-of=id", "ha.snapshot=2"));
    tick(true);
    assertThat(commands()).contains("lvs").doesNotContain("lvremove");
    assertThat(SnapshotProblems.of(reported, Instant.EPOCH))
        .singleElement()
        .matches(problem -> problem.text().endsWith("does not list: /dev/ha/web_hasnap_2"));
  }

  @Override
  public void set(String name, Optional<String> value) {
    reported =
        reported.apply(
            new Position(Term.NONE, 2),
            new LedgerEntry.AttributeChanged(
                Instant.EPOCH, ALICE, name, value, LedgerEntry.CLUSTER));
  }

  @Override
  public void promotionScore(ResourceId resource, Optional<Score> score) {}

  private void tick(boolean mayDelete) {
    daemon.tasks.publish(VirtualTasks.leader(DEFINITIONS, RECORD, mayDelete, false));
    daemon.pass(Duration.ofMinutes(1));
  }

  private List<String> commands() {
    return host.commands().stream().map(ToolCall::verb).toList();
  }
}
