package ha.membership.agreement;

import ha.membership.ledger.LedgerSnapshot;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fetches the latest log from the members before a term opens. Locally committed entries that this
 * log lacks are replaced, as on any other member. Such entries exist only if forced quorum or a
 * restored disk let one node continue without the other.
 */
final class CatchUp {
  private final AgreementState state;
  private final Term term;
  private final NodeName source;
  private final Position newest;
  private MonoTime askedAt;
  private boolean taken;

  /** Selects the member with the latest log as the source, or this node if no log is newer. */
  CatchUp(AgreementState state, Term term, Map<NodeName, PeerMessage.Promise> promises) {
    NodeName best = state.self;
    Position last = state.log.last();
    for (var entry : promises.entrySet()) {
      if (entry.getValue().last().compareTo(last) > 0) {
        last = entry.getValue().last();
        best = entry.getKey();
      }
    }
    this.state = state;
    this.term = term;
    this.source = best;
    this.newest = last;
    this.askedAt = state.now;
  }

  /** Answers the proposer's fetch request. Runs on a member. */
  static void answer(
      AgreementState state, NodeName from, Incarnation incarnation, PeerMessage.Fetch fetch) {
    if (!state.role.isBoundTo(from, incarnation, fetch.term())) {
      return;
    }
    ReplicatedLog log = state.log;
    boolean known = log.has(fetch.after());
    state.send(
        from,
        new PeerMessage.Fetched(
            fetch.term(),
            known ? Optional.empty() : Optional.of(log.base()),
            known ? fetch.after() : log.base().position(),
            known ? log.batchAfter(fetch.after().index()) : List.of()));
  }

  NodeName source() {
    return source;
  }

  boolean isDone() {
    return state.log.last().equals(newest);
  }

  void fetch() {
    fetch(state.log.commitPosition());
  }

  private void fetch(Position after) {
    askedAt = state.now;
    state.send(source, new PeerMessage.Fetch(term, after));
  }

  /** Retries an unanswered request. */
  void upkeep() {
    if (state.hasElapsed(askedAt, state.settings.heartbeat().multipliedBy(2))) {
      fetch();
    }
  }

  /**
   * Accepts entries from a witness only if a leader authenticated them or this node already has
   * them. A witness can never replace locally committed entries.
   */
  private boolean isTrusted(PeerMessage.Fetched answer) {
    ReplicatedLog log = state.log;
    boolean back =
        !taken && answer.snapshot().filter(s -> s.position().index() <= log.commit()).isPresent();
    return !(back && state.electorate().isWitness(source))
        && answer.doubted().stream().allMatch(log::has);
  }

  /** Stores the fetched entries and requests more. Returns the reason if they are rejected. */
  Optional<String> store(PeerMessage.Fetched answer) {
    if (!isTrusted(answer)) {
      state.election.exclude(source);
      state.election.retryLater();
      String misfit =
          "the witness "
              + source
              + " has newer log entries that this node cannot authenticate; start the node that was"
              + " most recently the leader";
      state.logMessage("Could not start leader term " + term + ": " + misfit + ".");
      return Optional.of(misfit);
    }
    answer.snapshot().ifPresent(this::store);
    if (answer.snapshot().isEmpty() && !state.log.put(answer.after(), answer.entries())) {
      return Optional.of(
          "the replicated log of " + source + " does not match the log of this node");
    }
    if (!isDone()) {
      boolean partial = answer.snapshot().isEmpty() && !answer.entries().isEmpty();
      fetch(partial ? answer.entries().getLast().position() : state.log.commitPosition());
    }
    return Optional.empty();
  }

  /** The source sends a snapshot if its log lacks this node's last committed entry. */
  private void store(LedgerSnapshot snapshot) {
    if (snapshot.position().index() > state.log.commit()) {
      state.log.takeSnapshot(snapshot, () -> {});
    } else if (!taken) { // A later snapshot may be a delayed reply.
      state.logMessage(
          "Discarding committed log entries (up to %s) that are missing from the newer log of %s. The logs differ because an administrator let one node continue without the other."
              .formatted(state.log.commitPosition(), source));
      state.log.install(snapshot, () -> {});
    }
    taken = true;
  }
}
