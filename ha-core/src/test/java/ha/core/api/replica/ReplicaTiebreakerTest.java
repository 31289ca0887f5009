package ha.core.api.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.MetricFacts;
import ha.core.api.view.ApiView;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeReport;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.model.plan.Plan;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which node keeps a dual-primary volume when the replication link is cut. A migration goes
 * from bob to alice.
 */
final class ReplicaTiebreakerTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId DISK = new ResourceId("disk");
  private static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "test.yaml",
              """
              cluster: {name: test}
              nodes:
                alice: {links: [127.0.0.1], fence: [pdu], preference: 1}
                bob: {links: [127.0.0.2], fence: [pdu]}
              fence-devices:
                pdu: {agent: fence_dummy}
              resources:
                disk: {agent: drbd, with: {resource: r0}, promotable: {promote-for-migration: true, notify: true}}
                vm: {agent: dummy, live-migration: true, depends-on: disk}
                important: {agent: dummy, priority: 100}
              """)
          .orElseThrow();

  private ClusterRecord record = ClusterRecord.EMPTY;

  @Test
  void theSourceWinsWhileItRunsTheVm() {
    assertThat(winners(report(done("important", "start", 1)), report(done("vm", "start", 1))))
        .containsExactly(BOB);
  }

  @Test
  void theTargetWinsAsSoonAsTheVmHasBeenSent() {
    NodeReport source =
        report(done("important", "start", 1), done("vm", "start", 2), done("vm", "migrate_to", 3));
    assertThat(winners(report(), source)).containsExactly(ALICE);
  }

  @Test
  void withoutTheVmTheUsualRuleDecides() {
    assertThat(winners(report(), report())).containsExactly(ALICE);
  }

  @ParameterizedTest
  @CsvSource({
    "disk=UpToDate stalled=disk, disk=UpToDate stalled=peer, bob",
    "disk=Unknown, disk=UpToDate, bob",
    "disk=Unknown stalled=disk, disk=Unknown, bob",
    "disk=Diskless, disk=UpToDate, bob",
    "disk=Inconsistent, disk=UpToDate, bob",
    "disk=UpToDate stalled=peer, disk=UpToDate, alice",
    "disk=UpToDate stalled=disk, disk=UpToDate stalled=disk, alice"
  })
  void aReplicaThatCanCompleteWritesOutranksThePriority(String alice, String bob, String winner) {
    reportReplica(ALICE, alice);
    reportReplica(BOB, bob);
    assertThat(winners(report(done("important", "start", 1)), report()))
        .containsExactly(new NodeName(winner));
  }

  @Test
  void aReplicaWithAnOutdatedMarkLoses() {
    reportReplica(ALICE, "disk=UpToDate");
    reportReplica(BOB, "disk=UpToDate");
    var mark = new OperatorOverride.ReplicaBehind(new ResourceId("disk"), ALICE, 1);
    commit(new LedgerEntry.OverrideSet(Instant.EPOCH, mark, LedgerEntry.CLUSTER, ""));
    assertThat(winners(report(done("important", "start", 1)), report())).containsExactly(BOB);
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk=UpToDate stalled=disk", "disk=Diskless", "disk=Outdated"})
  void aFaultOfAnotherVolumeOutranksThePriority(String fault) {
    reportReplica(ALICE, "disk=UpToDate");
    reportReplica(BOB, "disk=UpToDate");
    reportReplica(ALICE, "other", fault);
    ReplicaTiebreaker tiebreaker = tiebreaker(report(done("important", "start", 1)), report());
    assertThat(tiebreaker.keepsVolume(DISK, BOB, ALICE)).isTrue();
    assertThat(tiebreaker.wins(BOB, ALICE)).isTrue();
    assertThat(tiebreaker.wins(ALICE, BOB)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "disk=UpToDate, disk=UpToDate stalled=disk, alice",
    "disk=UpToDate, disk=Diskless, alice",
    "disk=UpToDate, disk=Unknown, bob",
    "disk=Diskless, disk=UpToDate stalled=disk, bob"
  })
  void aSourceWithAnUnfitReplicaMayEndItsMigrationButFencesNoHealthyTarget(
      String alice, String bob, String survivor) {
    reportReplica(ALICE, alice);
    reportReplica(BOB, bob);
    ReplicaTiebreaker tiebreaker = tiebreaker(report(), report(done("vm", "start", 1)));
    assertThat(tiebreaker.keepsVolume(DISK, BOB, ALICE)).isTrue();
    assertThat(tiebreaker.survivesFence(DISK, ALICE, BOB)).isEqualTo(survivor.equals("alice"));
    assertThat(tiebreaker.survivesFence(DISK, BOB, ALICE)).isEqualTo(survivor.equals("bob"));
  }

  private void reportReplica(NodeName node, String words) {
    reportReplica(node, "disk", words);
  }

  private void reportReplica(NodeName node, String volume, String words) {
    Optional<String> value = Optional.of("resource=r0 role=Primary " + words);
    commit(new LedgerEntry.AttributeChanged(Instant.EPOCH, node, "drbd-" + volume, value, "agent"));
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(new Position(new Term(1), record.position().index() + 1), entry);
  }

  private ReplicaTiebreaker tiebreaker(NodeReport alice, NodeReport bob) {
    LeaderView leader =
        new LeaderView(
            new Term(1),
            Plan.EMPTY,
            new TreeMap<>(Map.of(ALICE, alice, BOB, bob)),
            true,
            Set.of(),
            List.of(),
            FormerConfigurations.NONE,
            Set.of());
    ApiView view =
        new ApiView(
            Instant.EPOCH,
            ALICE,
            record,
            Optional.of(DEFINITIONS),
            new Term(1),
            Optional.of(ALICE),
            Optional.of(leader),
            alice,
            new QuorumStatus(true, 2, 2, 2, "", Optional.empty()),
            new TreeMap<>(),
            new TreeMap<>(),
            Build.NEWEST,
            MetricFacts.Counts.NONE,
            List.of(),
            Set.of(),
            List.of());
    return new ReplicaTiebreaker(view, DEFINITIONS);
  }

  private List<NodeName> winners(NodeReport alice, NodeReport bob) {
    ReplicaTiebreaker tiebreaker = tiebreaker(alice, bob);
    return Stream.of(ALICE, BOB)
        .filter(node -> tiebreaker.keepsVolume(DISK, node, node.equals(ALICE) ? BOB : ALICE))
        .toList();
  }

  private static NodeReport report(OperationRecord... history) {
    return new NodeReport(1, List.of(history), List.of(), new TreeMap<>(), false, List.of());
  }

  private static OperationRecord done(String resource, String operation, int call) {
    return new OperationRecord(
        new OperationKey(new ResourceId(resource), operation, Duration.ZERO),
        AgentRef.parse("dummy"),
        call,
        new OperationRecord.Answer(OperationRecord.Status.DONE, 0, 0, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }
}
