package ha.core.call;

import ha.api.ApiError;
import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.RequestError;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The result of evaluating an API call. */
public sealed interface CallResult {
  /**
   * A reply without further effects.
   *
   * @param bug the log message for an internal error, if one occurred
   */
  record Answered(ApiReply reply, Optional<String> bug) implements CallResult {
    public Answered(ApiReply reply) {
      this(reply, Optional.empty());
    }
  }

  /** A successful reply, serialized on the calling thread. */
  static CallResult answered(Record answer) {
    return new Answered(ApiReply.ok(answer));
  }

  /** The call is answered with an internal error, and the stack trace is logged. */
  static CallResult bug(String where, Throwable cause) {
    return bug(where, "internal error", cause);
  }

  static CallResult bug(String where, String message, Throwable cause) {
    StringWriter stack = new StringWriter();
    cause.printStackTrace(new PrintWriter(stack));
    return new Answered(
        ApiReply.failed(
            RequestError.INTERNAL_ERROR,
            message + ": " + cause,
            Fix.run("journalctl", "-u", "had")),
        Optional.of("Bug in " + where + ": " + stack));
  }

  /** The result applies unless a fence device reports that the node is on. */
  record UnlessPoweredOn(NodeName node, ApiError refusal, CallResult result)
      implements CallResult {}

  /** Fences the peer while there is no leader. The reply waits for the result. */
  record NeedsFence(NodeName node, FenceMode mode, String reason) implements CallResult {}

  record Refused(ApiError error) implements CallResult {}

  /**
   * Entries to commit before replying, provided that the cluster state has not changed since the
   * evaluation.
   *
   * @param definitions whether they change the configuration; such changes are committed one at a
   *     time
   * @param answer builds the reply from the progress cursor and the state after the commit; an
   *     {@link ApiError} is sent as a refusal
   * @param checkedVms if present, the request is evaluated again when this state has changed
   */
  record ToCommit(
      List<LedgerEntry> entries,
      boolean definitions,
      BiFunction<String, ClusterRecord, Record> answer,
      Optional<CheckedVms> checkedVms)
      implements CallResult {
    public ToCommit {
      entries = List.copyOf(entries);
    }

    /** For entries that do not depend on the location of the VMs. */
    public ToCommit(
        List<LedgerEntry> entries,
        boolean definitions,
        BiFunction<String, ClusterRecord, Record> answer) {
      this(entries, definitions, answer, Optional.empty());
    }

    /** For entries that do not change the configuration and have a fixed reply. */
    public ToCommit(List<LedgerEntry> entries, Record answer) {
      this(entries, false, (_, _) -> answer);
    }
  }

  /**
   * The reply needs the nodes' missing prerequisites first.
   *
   * @param answer builds the reply from the responses that arrived in time
   */
  record NeedsNodeQuery(
      SortedMap<NodeName, NodeNeeds> needs, Function<List<NodeLacks>, Record> answer)
      implements CallResult {
    /** Replies immediately if no node has to be queried. */
    public static CallResult of(
        SortedMap<NodeName, NodeNeeds> needs, Function<List<NodeLacks>, Record> answer) {
      return needs.isEmpty()
          ? answered(answer.apply(List.of()))
          : new NeedsNodeQuery(needs, answer);
    }
  }

  /**
   * The effects of a request without a leader. They are executed only if the node still has no
   * leader.
   */
  record Leaderless(List<ApiEffect> effects, String text) implements CallResult {
    public Leaderless {
      effects = List.copyOf(effects);
    }
  }
}
