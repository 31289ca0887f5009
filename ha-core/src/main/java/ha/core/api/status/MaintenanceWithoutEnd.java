package ha.core.api.status;

import ha.api.StatusProblem;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A maintenance mode that may have been forgotten. It never expires, because somebody may still be
 * working on the servers.
 *
 * @param target the cluster, a node or a resource
 */
public record MaintenanceWithoutEnd(String target) implements ProblemKind {
  /** The time for which an override without an end needs no alert. */
  public static final Duration GRACE = Duration.ofHours(1);

  private static final String CLUSTER = "the cluster";

  static List<StatusProblem> problems(ClusterRecord record, Definitions definitions, Instant now) {
    return Stream.concat(
            record.overrides().stream()
                .filter(fact -> fact.override().expires().isEmpty())
                .flatMap(fact -> ofOverride(fact).stream()),
            record.revision().stream().flatMap(revision -> configured(definitions, revision.at())))
        .filter(problem -> !now.isBefore(problem.since().orElseThrow().plus(GRACE)))
        .toList();
  }

  private static Optional<StatusProblem> ofOverride(ClusterRecord.OverrideFact fact) {
    return switch (fact.override()) {
      case OperatorOverride.ClusterMaintenance _ -> Optional.of(overridden(CLUSTER, fact));
      case OperatorOverride.NodeMaintenance one ->
          Optional.of(overridden(one.node().value(), fact, "node/" + one.node()));
      case OperatorOverride.Unmanaged one ->
          Optional.of(overridden(one.resource().value(), fact, "resource/" + one.resource()));
      case OperatorOverride _ -> Optional.empty();
    };
  }

  private static StatusProblem overridden(
      String target, ClusterRecord.OverrideFact fact, Object... argument) {
    return problem(
        target,
        fact.since(),
        Fix.hactl("maintenance", "off").with(argument),
        Fix.hactl("maintenance", "on")
            .with(argument)
            .with("--until", "4h")
            .after("if the work continues, set an end"));
  }

  /** The log does not record when a key was set, so the time is that of the last revision. */
  private static Stream<StatusProblem> configured(Definitions definitions, Instant since) {
    String key = OptionNames.Cluster.MAINTENANCE;
    return Stream.concat(
            Stream.of(CLUSTER)
                .filter(_ -> AttributeSet.says(definitions.clusterOptions(), key, "true")),
            definitions.nodes().values().stream()
                .filter(node -> AttributeSet.says(node.attributes(), "maintenance", "true"))
                .map(node -> node.name().value()))
        .map(target ->
            problem(
                target, since, Fix.hactl("config", "edit").after("remove the maintenance with")));
  }

  private static StatusProblem problem(String target, Instant since, Fix... fixes) {
    return StatusProblem.of(Problem.Severity.WARNING, new MaintenanceWithoutEnd(target))
        .withTimes(Optional.of(since), Optional.empty())
        .withFixes(List.of(fixes));
  }

  @Override
  public Message message() {
    return Message.of(
            target + " is still in maintenance mode, which prevents restarts and failovers")
        .subject(target);
  }
}
