package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MaintenanceWithoutEndTest {
  private static final Instant START = Instant.parse("2026-03-01T03:00:00Z");
  private static final String YAML =
      "cluster: {name: test, fencing: false%s}\nnodes: {alice: {links: [127.0.0.1]%s}}\n";

  private static List<StatusProblem> after(
      int minutes, String yaml, OperatorOverride... overrides) {
    ClusterRecord record = ClusterRecord.EMPTY;
    record =
        record.apply(
            record.position(), new LedgerEntry.DefinitionsApplied(START, yaml, "root", ""));
    for (OperatorOverride one : overrides) {
      record = record.apply(record.position(), new LedgerEntry.OverrideSet(START, one, "root", ""));
    }
    return MaintenanceWithoutEnd.problems(
        record,
        YamlReader.definitionsIn("cluster.yaml", yaml).orElseThrow(),
        START.plus(Duration.ofMinutes(minutes)));
  }

  @Test
  void eachKindIsReportedAfterAnHour() {
    OperatorOverride[] all = {
      new OperatorOverride.ClusterMaintenance(Optional.empty()),
      new OperatorOverride.NodeMaintenance(new NodeName("alice"), Optional.empty()),
      new OperatorOverride.Unmanaged(new ResourceId("web"), Optional.empty())
    };

    assertThat(after(59, YAML.formatted("", ""), all)).isEmpty();
    assertThat(after(60, YAML.formatted("", ""), all))
        .map(problem -> problem.fixes().getFirst().text())
        .containsExactlyInAnyOrder(
            "hactl maintenance off",
            "hactl maintenance off node/alice",
            "hactl maintenance off resource/web");
  }

  @Test
  void aMaintenanceWithAnEndIsNoProblem() {
    var planned =
        new OperatorOverride.ClusterMaintenance(Optional.of(START.plus(Duration.ofHours(5))));

    assertThat(after(120, YAML.formatted("", ""), planned)).isEmpty();
  }

  @Test
  void theConfigurationCountsToo() {
    String yaml = YAML.formatted(", maintenance: true", ", attributes: {maintenance: true}");

    assertThat(after(59, yaml)).isEmpty();
    assertThat(after(60, yaml))
        .map(problem -> problem.subject().orElseThrow())
        .containsExactly("the cluster", "alice");
  }
}
