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
 * What a Pacemaker cluster information base holds, in our terms.
 *
 * @param executionDate the moment for which it was to be decided, if the file names one
 */
public record Cib(Definitions definitions, Snapshot snapshot, Optional<Instant> executionDate) {
  /** What sets say where no node is looked at, and no date. */
  public static SortedMap<String, String> values(List<AttributeSet> sets) {
    return AttributeSets.values(sets, RuleContext.at(Instant.EPOCH));
  }
}
