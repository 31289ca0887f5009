package ha.core.controller.leader;

import ha.core.controller.state.IndexedDefinitions;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OperationDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.ledger.LedgerEntry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Clears failures that are obsolete because the resource's configuration has changed. */
public final class ObsoleteFailures {
  private ObsoleteFailures() {}

  /** The agent, parameters and operations of a resource, without source positions. */
  private record ResourceSettings(
      AgentRef agent, List<AttributeSet> parameters, Map<String, List<AttributeSet>> operations) {
    static ResourceSettings by(Primitive primitive) {
      Map<String, List<AttributeSet>> operations = new TreeMap<>();
      for (OperationDefinition o : primitive.operations()) {
        operations.put(o.name() + " " + o.interval() + " options", o.options());
        operations.put(o.name() + " " + o.interval() + " parameters", o.parameters());
      }
      return new ResourceSettings(primitive.agent(), primitive.parameters(), operations);
    }
  }

  /** The entries that are written automatically when {@code next} replaces {@code now}. */
  public static List<LedgerEntry> entries(
      Definitions now, Definitions next, ClusterRecord record, Instant at) {
    return entries(new IndexedDefinitions(now), new IndexedDefinitions(next), record, at);
  }

  /** Keeps failures after a failed stop, because the resource may still run. */
  public static List<LedgerEntry> entries(
      IndexedDefinitions before, IndexedDefinitions now, ClusterRecord record, Instant at) {
    return record.failures().stream()
        .filter(f -> f.fenced().isEmpty() && isAnother(f, before, now) && !hasFailedStop(f, record))
        .<LedgerEntry>map(f ->
            new LedgerEntry.FailuresCleared(
                at,
                f.resource(),
                Optional.of(f.node()),
                Execution.AUTHOR,
                "the configuration of the failed resource has changed"))
        .distinct()
        .toList();
  }

  private static boolean isAnother(
      FailureFact failure, IndexedDefinitions before, IndexedDefinitions now) {
    Optional<ResourceSettings> then =
        before.primitive(failure.resource()).map(ResourceSettings::by);
    return then.isPresent()
        && (!then.equals(now.primitive(failure.resource()).map(ResourceSettings::by))
            || !defaults(before).equals(defaults(now)));
  }

  /** Ignores sets with rules, which are agent-specific and grow with the agents in use. */
  private static List<AttributeSet> defaults(IndexedDefinitions indexed) {
    return indexed.definitions().operationDefaults().stream()
        .filter(set -> set.rule().isEmpty())
        .toList();
  }

  private static boolean hasFailedStop(FailureFact failure, ClusterRecord record) {
    return record.failures().stream()
        .anyMatch(f ->
            f.operation().equals("stop")
                && f.resource().equals(failure.resource())
                && f.node().equals(failure.node()));
  }
}
