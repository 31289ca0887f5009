package ha.daemon.call;

import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.ShutdownRequest;
import java.util.List;
import java.util.function.Supplier;

/** What the handler wants done. */
public sealed interface ApiEffect {
  /** Answer the call that came in under {@code number}. */
  record Answer(long number, ApiReply reply) implements ApiEffect {}

  /** Work this out elsewhere; {@link ApiHandler#considered} is told what came of it. */
  record Consider(long number, Lane lane, Supplier<Considered> work) implements ApiEffect {}

  /** Ask the nodes, then answer the call. */
  record AskNodes(long number, Considered.Asking what) implements ApiEffect {}

  /** Have the controller record these; {@link ApiHandler#recorded} is told what came of it. */
  record Commit(long token, List<LedgerEntry> entries) implements ApiEffect {
    public Commit {
      entries = List.copyOf(entries);
    }
  }

  /** Tell the log of a bug that a call ran into; nothing came of the call. */
  record Bug(String text) implements ApiEffect {}

  /** A person vouches, while nobody leads, that a node is off. */
  record VouchOff(NodeName node, String author, String reason) implements ApiEffect {}

  /** Shut down this node, which has no leader. */
  record ShutDownAlone(ShutdownRequest request) implements ApiEffect {}

  /** A person orders this node to lead without quorum. */
  record LeadAlone(String author, String reason) implements ApiEffect {}
}
