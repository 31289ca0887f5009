package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.Controller;
import ha.core.controller.state.Now;
import ha.membership.agreement.TakeoverPolicy.SoleWrites;
import ha.membership.ledger.LogEntry;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.definition.PairTopology.Fallback;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.Position;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Alice is the Primary. {@code own} is her view, and {@code ofPeer} is bob's view of her. */
final class TakeoverVolumesTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId DISK = new ResourceId("disk");
  private static final Instant AT = Instant.EPOCH;
  private static final String YAML =
      """
      cluster: {name: test, takeover-window: 45s}
      fence-devices: {one: {agent: fence_apc}, two: {agent: fence_apc}}
      resources:
        disk:
          agent: drbd
          with: {resource: disk}
          promotable: {clone-max: 2, notify: true, promote-for-migration: true}
        web: {agent: libvirt, with: {config: /etc/web.xml}, live-migration: true, depends-on: [disk]}
      nodes:
        alice: {links: [10.0.0.1], fence: [one]}
        bob: {links: [10.0.0.2], fence: [one]}
      """;

  private static Optional<Definitions> read(String yaml) {
    var result = new YamlReader(CronValidator.SHAPE_ONLY).read("cluster.yaml", yaml);
    assertThat(result.definitions()).as("%s", result.findings()).isPresent();
    return result.definitions();
  }

  private static LedgerEntry applied(String yaml) {
    return new LedgerEntry.DefinitionsApplied(AT, yaml, "root", "", List.of());
  }

  private static LedgerEntry role(NodeName node, String role) {
    String words = "role=" + role + " disk=UpToDate peer=peer,Connected,Secondary,UpToDate";
    return new LedgerEntry.AttributeChanged(AT, node, "drbd-disk", Optional.of(words), "agent");
  }

  private static TakeoverVolumes committed(LedgerEntry... more) {
    List<LedgerEntry> entries = new ArrayList<>(List.of(applied(YAML), role(ALICE, "Primary")));
    entries.addAll(List.of(more));
    ClusterRecord record = ClusterRecord.EMPTY;
    for (LedgerEntry entry : entries) {
      record = record.apply(new Position(new Term(1), record.position().index() + 1), entry);
    }
    Now now = new Now(new MonoTime(0), AT, false, false);
    var controller =
        new Controller(ALICE, new Incarnation(1), record, TakeoverVolumesTest::read, now);
    return new TakeoverVolumes(ALICE, controller, TakeoverVolumesTest::read);
  }

  private static List<LogEntry> pending(LedgerEntry entry) {
    return List.of(new LogEntry(9, new Term(1), entry));
  }

  private static SoleWrites after(long millis) {
    return new SoleWrites(Duration.ofMillis(millis), List.of(DISK));
  }

  static List<LedgerEntry> revocations() {
    return List.of(
        applied(YAML.replace("45s", "0s")),
        applied(YAML.replace("45s", "45s, last-man-standing: false")),
        applied(YAML.replace("[one]", "[[one], [two]]")),
        applied(YAML.replace("promote-for-migration: true", "promoted-max: 2")),
        applied(YAML + "  carol: {links: [10.0.0.3], kind: witness}\n"),
        role(ALICE, "Secondary"),
        role(BOB, "Primary"),
        new LedgerEntry.OverrideSet(AT, new ReplicaBehind(DISK, ALICE, 1), "cluster", ""),
        new LedgerEntry.VmOperationChanged(
            AT,
            new VmMigration(new ResourceId("web"), ALICE, BOB, MigrationPhase.PREPARING, true)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("revocations")
  void thePrimaryObeysARevocationBeforeItsPeerReliesOnIt(LedgerEntry entry) {
    assertThat(committed().own(pending(entry), Fallback.NONE)).isEmpty();
    assertThat(committed().ofPeer(ALICE, pending(entry), Fallback.NONE)).contains(after(45_000));
    assertThat(committed(entry).ofPeer(ALICE, List.of(), Fallback.NONE)).isEmpty();
  }

  @Test
  void thePeerObeysANewWindowBeforeThePrimaryReliesOnIt() {
    TakeoverVolumes disabled = committed(applied(YAML.replace("45s", "0s")));
    assertThat(disabled.own(pending(applied(YAML)), Fallback.NONE)).isEmpty();
    assertThat(disabled.ofPeer(ALICE, pending(applied(YAML)), Fallback.NONE))
        .contains(after(45_000));

    List<LogEntry> longer = pending(applied(YAML.replace("45s", "90s")));
    assertThat(committed().own(longer, Fallback.NONE)).contains(after(90_000));
    assertThat(committed().ofPeer(ALICE, longer, Fallback.NONE)).contains(after(45_000));
  }

  @Test
  void anUpgradedClusterGetsTheDefaultWindowOnlyWithItsConfirmation() {
    String absent = YAML.replace(", takeover-window: 45s", "");
    var confirmation =
        new LedgerEntry.DefinitionsApplied(AT, absent, "root", "").withNewDefaults(true);
    TakeoverVolumes upgraded = committed(applied(absent));
    assertThat(upgraded.own(List.of(), Fallback.NONE)).isEmpty();
    assertThat(upgraded.ofPeer(ALICE, pending(applied(absent + "# Edited.")), Fallback.NONE))
        .isEmpty();

    assertThat(upgraded.own(pending(confirmation), Fallback.NONE)).isEmpty();
    assertThat(upgraded.ofPeer(ALICE, pending(confirmation), Fallback.NONE))
        .contains(after(45_000));
    assertThat(committed(confirmation, applied(absent)).own(List.of(), Fallback.NONE))
        .contains(after(45_000));
  }

  @Test
  void aQueuedMigrationDoesNotKeepTheVolumeFrozen() {
    var queued = new VmMigration(new ResourceId("web"), ALICE, BOB, MigrationPhase.QUEUED, true);
    assertThat(
            committed(new LedgerEntry.VmOperationChanged(AT, queued)).own(List.of(), Fallback.NONE))
        .contains(after(45_000));
  }

  @Test
  void aSecondaryIsListedForEachStateThatMayBeCommitted() {
    TakeoverVolumes volumes = committed(role(BOB, "Secondary"));
    Position commit = volumes.controller().record().position();
    assertThat(volumes.secondaries(BOB, commit, pending(role(BOB, "Primary"))))
        .containsExactly(List.of(DISK), List.of());
    assertThat(volumes.secondaries(ALICE, commit, List.of())).containsExactly(List.of());
    assertThat(volumes.secondaries(BOB, new Position(new Term(2), 8), List.of()))
        .as("a snapshot that is not applied yet")
        .contains(List.of());
  }

  @Test
  void aReplicaThatHasNotBeenProbedIsNoSecondary() {
    TakeoverVolumes volumes = committed();
    assertThat(volumes.secondaries(BOB, volumes.controller().record().position(), List.of()))
        .containsExactly(List.of());
  }

  @Test
  void theRightOverAnIdlePeerDoesNotExpire() {
    assertThat(committed().ofPeer(BOB, List.of(), Fallback.NONE)).isEmpty();
  }

  @Test
  void theWindowCoversTheFenceDelay() {
    String slow = YAML.replace("45s", "45s, fence-delay: 30s, detection: 1s, lease: 800ms");
    assertThat(committed(applied(slow)).own(List.of(), Fallback.NONE)).contains(after(73_200));
  }
}
