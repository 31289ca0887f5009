package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Alert;
import ha.api.StatusProblem;
import ha.core.api.InlineVmSamples;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.definition.AlertKind;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.FrozenGuest;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.outage.ServiceChange;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The status problem of a failed thaw. */
final class GuestProblemsTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final Definitions DEFINITIONS =
      InlineVmSamples.read(
          """
          cluster: {name: test, fencing: false}
          nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
          vms: {web: {disks: {root: {size: 1G}}}}
          """);

  private ClusterRecord record = ClusterRecord.EMPTY;

  @Test
  void theReportsOfConfiguredNodesGiveOneError() {
    var running = new ServiceChange.Running(WEB, Instant.EPOCH, List.of(new NodeName("bob")));
    commit(new LedgerEntry.ServicesChanged(Instant.EPOCH, List.of(running)));
    assertThat(afterReportBy("removed")).isEmpty();

    List<StatusProblem> problems = afterReportBy("alice");
    assertThat(problems)
        .singleElement()
        .extracting(problem -> problem.code() + problem.remedy())
        .asString()
        .contains("guest-not-thawed", "hactl restart web", "hactl vm set web freeze=false");
    assertThat(Alert.kindOf(problems.getFirst())).isEqualTo(AlertKind.ERROR);
    assertThat(afterReportBy("bob")).isEqualTo(problems);
  }

  @Test
  void aStopThatOutlastsItsTimeoutIsReported() {
    NodeName bob = new NodeName("bob");
    var stop =
        new PlannedAction.Operation(
            WEB,
            WEB,
            AgentRef.parse("libvirt"),
            "stop",
            bob,
            Duration.ZERO,
            Duration.ofMinutes(3),
            false,
            0,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            0,
            true,
            Reason.of("target-role", ""));
    List<InFlight> running = List.of(new InFlight("1.1", Term.NONE, Instant.EPOCH, stop));
    Map<NodeName, NodeReport> reports =
        Map.of(
            bob,
            new NodeReport(1, List.of(), running, new TreeMap<>(), false, List.of(), List.of()));
    assertThat(GuestProblems.pendingShutdowns(reports, Instant.EPOCH.plusSeconds(179))).isEmpty();
    assertThat(GuestProblems.pendingShutdowns(reports, Instant.EPOCH.plusSeconds(181)))
        .singleElement()
        .extracting(StatusProblem::remedy)
        .asString()
        .contains("hactl vm stop web --force");
  }

  private List<StatusProblem> afterReportBy(String name) {
    NodeName node = new NodeName(name);
    String attribute = LastingAttributes.named(new FrozenGuest(WEB, node).attribute());
    commit(
        new LedgerEntry.AttributeChanged(Instant.EPOCH, node, attribute, Optional.of("true"), ""));
    return GuestProblems.of(DEFINITIONS, record, Instant.EPOCH);
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }
}
