package ha.pacemaker.cib;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.snapshot.Snapshot;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The content of a Pacemaker cluster information base (CIB), converted to our model.
 *
 * @param executionDate the time to plan for, if the file sets one
 */
public record Cib(Definitions definitions, Snapshot snapshot, Optional<Instant> executionDate) {
  /** Evaluates attribute sets without a node and at the epoch. */
  public static SortedMap<String, String> values(List<AttributeSet> sets) {
    return AttributeSets.values(sets, RuleContext.at(Instant.EPOCH));
  }
}
