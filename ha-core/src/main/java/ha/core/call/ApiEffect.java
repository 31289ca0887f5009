package ha.core.call;

import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.ShutdownRequest;
import java.util.List;
import java.util.function.Supplier;

/** An output of the API handler. */
public sealed interface ApiEffect {
  /** Answer the call that came in under {@code number}. */
  record Answer(long number, ApiReply reply) implements ApiEffect {}

  /** Runs the work on a worker thread and passes the result to {@link ApiHandler#evaluated}. */
  record Evaluate(long number, Lane lane, Supplier<CallResult> work) implements ApiEffect {}

  /** Ask the nodes, then answer the call. */
  record AskNodes(long number, CallResult.NeedsNodeQuery what) implements ApiEffect {}

  /** Appends log entries and passes the result to {@link ApiHandler#recorded}. */
  record Commit(long token, List<LedgerEntry> entries) implements ApiEffect {
    public Commit {
      entries = List.copyOf(entries);
    }
  }

  /** Logs an internal error in a call that had no effect. */
  record Bug(String text) implements ApiEffect {}

  /** An administrator confirms that a node is off while there is no leader. */
  record ConfirmNodeOff(NodeName node, String author, String reason) implements ApiEffect {}

  /** Shut down this node, which has no leader. */
  record ShutDownAlone(ShutdownRequest request) implements ApiEffect {}

  /** An administrator forces quorum on this node. */
  record ForceQuorum(String author, String reason) implements ApiEffect {}

  /** Reads a node's power state, and passes it to {@link ApiHandler#powerChecked}. */
  record CheckPower(NodeName node) implements ApiEffect {}

  /** Fence the peer, then answer the call. */
  record FenceWithoutLeader(long number, CallResult.NeedsFence what) implements ApiEffect {}
}
