package ha.membership.agreement;

import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import java.util.List;

/**
 * Lets a Primary with a majority resume its writes before its lost peer is fenced (ADR 16,
 * Resume.tla). The last committed state is on both disks, but a node may not know which state that
 * is. Both sides therefore assume the worst of all states from their commit index on.
 */
record LostReplicas(AgreementState state) {
  /**
   * Adds the node's certain Secondaries to the entry of its loss, because that entry deletes the
   * node's roles from the cluster state. Call this before the term's entries are appended.
   */
  LedgerEntry withSecondaries(LedgerEntry entry) {
    if (!(entry instanceof LedgerEntry.NodeLost lost)
        || state.twoNodes.other().isPresent()
        || state.log.committedMembership().format() < LedgerEntry.NodeLost.SECONDARIES_FORMAT) {
      return entry;
    }
    return state.takeover.secondariesInEachState(lost.node()).stream()
        .reduce((some, others) -> some.stream().filter(others::contains).toList())
        .filter(certain -> !certain.isEmpty())
        .map(lost::withSecondaries)
        .orElse(lost);
  }

  /** The outdated marks that the peer may have committed only with a witness that has lost them. */
  List<LedgerEntry> ownMarks(NodeName peer) {
    long epoch = state.log.last().index() + 1;
    String reason = "the witness has restarted, so " + peer + " may have continued alone";
    return state.takeover.secondariesInEachState(state.self).stream()
        .flatMap(List::stream)
        .distinct()
        .<LedgerEntry>map(volume ->
            new LedgerEntry.OverrideSet(
                state.wall,
                new ReplicaBehind(volume, state.self, epoch),
                LedgerEntry.CLUSTER,
                reason))
        .toList();
  }
}
