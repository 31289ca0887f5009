package ha.daemon.call;

import ha.api.ApiError;
import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.RequestError;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** What came of considering a call. */
public sealed interface Considered {
  /**
   * It is answered, and nothing else follows.
   *
   * @param bug for the log, if the call ran into one
   */
  record Answered(ApiReply reply, Optional<String> bug) implements Considered {
    /** Without a bug. */
    public Answered(ApiReply reply) {
      this(reply, Optional.empty());
    }
  }

  /** It is answered with this, written as JSON here. */
  static Considered answered(Record answer) {
    return new Answered(ApiReply.ok(answer));
  }

  /** The call is answered with an internal error, and the stack trace is logged. */
  static Considered bug(String where, Throwable cause) {
    StringWriter stack = new StringWriter();
    cause.printStackTrace(new PrintWriter(stack));
    return new Answered(
        ApiReply.failed(
            ApiError.Kind.INTERNAL,
            RequestError.INTERNAL_ERROR,
            "internal error: " + cause,
            Fix.run("journalctl", "-u", "had")),
        Optional.of("Bug in " + where + ": " + stack));
  }

  /** It is not done. */
  record Refused(ApiError error) implements Considered {}

  /**
   * It is recorded, if the cluster is still as it was when this was considered, then answered.
   *
   * @param definitions whether these are new definitions, which are recorded one at a time
   * @param answer from where the feed is and the record that has the entries
   */
  record ToRecord(
      List<LedgerEntry> entries,
      boolean definitions,
      BiFunction<String, ClusterRecord, Record> answer)
      implements Considered {
    public ToRecord {
      entries = List.copyOf(entries);
    }

    /** Such entries replace a whole job or volume, so they are recorded one at a time too. */
    public boolean changesJobs() {
      return entries.stream()
          .anyMatch(
              e -> e instanceof LedgerEntry.JobChanged || e instanceof LedgerEntry.VolumeChanged);
    }

    /** No definitions, and an answer that is known already. */
    public ToRecord(List<LedgerEntry> entries, Record answer) {
      this(entries, false, (_, _) -> answer);
    }
  }

  /**
   * It is answered when nodes were asked what they lack.
   *
   * @param answer from what they said; who did not answer soon is not among them
   */
  record Asking(SortedMap<NodeName, NodeNeeds> needs, Function<List<NodeLacks>, Record> answer)
      implements Considered {
    /** Answered at once if there is nothing to ask. */
    public static Considered of(
        SortedMap<NodeName, NodeNeeds> needs, Function<List<NodeLacks>, Record> answer) {
      return needs.isEmpty() ? answered(answer.apply(List.of())) : new Asking(needs, answer);
    }
  }

  /** A person's word or order where nobody leads, if still nobody does; {@code text} says it. */
  record Leaderless(List<ApiEffect> effects, String text) implements Considered {
    public Leaderless {
      effects = List.copyOf(effects);
    }
  }
}
