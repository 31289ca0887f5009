package ha.core.controller.member;

import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.NodeHistory;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Determines whether all configured resources were probed on a node. The result is cached because
 * it is queried constantly.
 */
final class ProbeCoverage {
  private Optional<IndexedDefinitions> indexed = Optional.empty();
  private long changes = -1;
  private boolean all;

  boolean isAll(NodeHistory history, Optional<IndexedDefinitions> defined) {
    if (changes != history.changes() || !indexed.equals(defined)) {
      changes = history.changes();
      indexed = defined;
      TreeSet<String> unseen = new TreeSet<>();
      defined.ifPresent(d -> unseen.addAll(d.names()));
      history.records().forEach(record -> unseen.remove(record.resource().base()));
      all = unseen.isEmpty();
    }
    return all;
  }
}
