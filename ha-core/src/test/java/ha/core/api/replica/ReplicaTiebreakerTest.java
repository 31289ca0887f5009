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

/**
 * Tests which node keeps a dual-primary volume when the replication link is cut during a migration
 * from bob to alice.
 */
final class ReplicaTiebreakerTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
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

  private static List<NodeName> winners(NodeReport alice, NodeReport bob) {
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
            ClusterRecord.EMPTY,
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
    ReplicaTiebreaker tiebreaker = new ReplicaTiebreaker(view, DEFINITIONS);
    return Stream.of(ALICE, BOB)
        .filter(node ->
            tiebreaker.keepsVolume(new ResourceId("disk"), node, node.equals(ALICE) ? BOB : ALICE))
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
