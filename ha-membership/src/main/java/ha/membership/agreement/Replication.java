package ha.membership.agreement;

import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.Position;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Replicates the leader's log and tracks how much of it each member has on disk. */
final class Replication {
  /** Limits the retry backoff, which grows from 2 to 32 times the answer time. */
  private static final int MAX_BACKOFF_EXPONENT = 4;

  private final AgreementState state;
  private final Term term;
  private final TreeMap<NodeName, Progress> members = new TreeMap<>();

  /** The position of the last snapshot sent to witnesses, or of the term's initial snapshot. */
  private Position shared;

  private static final class Progress {
    long next;
    long match;
    boolean reset;
    boolean snapshot;
    long toldCommit = -1;
    @Nullable MonoTime waitingSince;
    int repeats;
  }

  Replication(AgreementState state, Term term) {
    this.state = state;
    this.term = term;
    this.shared = state.log.base().position();
  }

  /** Starts replication to a member from the commit position in its promise. */
  void begin(NodeName member, PeerMessage.Promise promise) {
    if (!member.equals(state.self)) {
      Progress progress = new Progress();
      members.put(member, progress);
      start(member, progress, promise.commit());
    }
  }

  private void start(NodeName member, Progress progress, Position commit) {
    long base = state.log.base().position().index();
    boolean older = commit.index() < base;
    progress.reset = !older && !state.log.has(commit);
    progress.snapshot = older || progress.reset;
    progress.next = (progress.snapshot ? base : commit.index()) + 1;
    if (progress.reset) {
      state.logMessage(
          "Replacing committed log entries on %s (up to %s) that are missing from this node's log. The logs differ because an administrator let one node continue without the other."
              .formatted(member, commit));
    }
    send(member, progress);
  }

  /** Sends new entries to the members that have no outstanding request. */
  void send() {
    members.forEach((member, progress) -> {
      if (progress.waitingSince == null && progress.next <= state.log.last().index()) {
        send(member, progress);
      }
    });
  }

  void sendCommitIndex() {
    if (!state.hubs.areAll()) {
      // Heartbeats also carry the commit index and are much cheaper.
      members.values().forEach(progress -> progress.toldCommit = state.log.commit());
      state.beatSoon = true;
      return;
    }
    members.forEach((member, progress) -> {
      if (progress.waitingSince == null || lacksSnapshot(progress)) {
        send(member, progress);
      } else {
        // Do not resend the entries that are in flight.
        append(member, progress, List.of());
      }
    });
  }

  private void send(NodeName member, Progress progress) {
    if (lacksSnapshot(progress)) {
      progress.snapshot = true;
      progress.next = state.log.base().position().index() + 1;
      progress.waitingSince = state.now;
      progress.toldCommit = state.log.commit();
      state.send(member, new PeerMessage.Install(term, state.log.base(), progress.reset));
      return;
    }
    List<LogEntry> entries = state.log.batchAfter(progress.next - 1);
    // An empty append is not acknowledged, so the next entry must not wait for a reply.
    progress.waitingSince = entries.isEmpty() ? null : state.now;
    append(member, progress, entries);
  }

  private boolean lacksSnapshot(Progress progress) {
    return progress.snapshot || progress.next <= state.log.base().position().index();
  }

  private void append(NodeName member, Progress progress, List<LogEntry> entries) {
    progress.toldCommit = state.log.commit();
    Position after = state.log.at(progress.next - 1).orElseThrow();
    state.send(member, new PeerMessage.Append(term, after, entries, progress.toldCommit));
  }

  /** Handles an acknowledgment. Returns true if the member has made progress. */
  boolean appended(NodeName from, PeerMessage.Appended ack) {
    Progress progress = members.get(from);
    if (progress == null) {
      return false;
    }
    progress.repeats = 0;
    boolean more = ack.match() > progress.match;
    progress.match = Math.max(progress.match, ack.match());
    if (progress.snapshot && ack.match() >= progress.next - 1) {
      progress.snapshot = false;
      progress.reset = false;
      more = true;
    }
    if (!progress.snapshot && ack.match() + 1 > progress.next) {
      progress.next = ack.match() + 1;
    }
    if (more) {
      progress.waitingSince = null;
      if (progress.next <= state.log.last().index()) {
        send(from, progress);
      }
    }
    return more;
  }

  void mismatch(NodeName from, PeerMessage.Mismatch message) {
    Progress progress = members.get(from);
    if (progress != null && !progress.snapshot && progress.match < progress.next - 1) {
      start(from, progress, message.commit());
    }
  }

  /** Newest index that every member has on its disk. */
  long minMatchIndex() {
    long least = Long.MAX_VALUE;
    for (Progress one : members.values()) {
      least = Math.min(least, one.match);
    }
    return least;
  }

  /** Resends unacknowledged messages. */
  void upkeep() {
    shareSnapshot();
    members.forEach((member, progress) -> {
      boolean lacks =
          progress.snapshot
              || progress.match < state.log.last().index()
              || progress.toldCommit < state.log.commit();
      if (lacks && isDue(progress)) {
        progress.repeats++;
        send(member, progress);
      }
    });
  }

  /**
   * Sends a new snapshot to the witnesses, which create none themselves. If the message is lost, a
   * witness keeps its entries until the next snapshot.
   */
  private void shareSnapshot() {
    LedgerSnapshot base = state.log.base();
    if (base.position().equals(shared)) {
      return;
    }
    shared = base.position();
    members.forEach((member, progress) -> {
      if (state.electorate().isWitness(member) && progress.match >= shared.index()) {
        state.send(member, new PeerMessage.Install(term, base, false));
      }
    });
  }

  /** Backs off exponentially. Retries would slow a member that is reading a large configuration. */
  private boolean isDue(Progress progress) {
    long times = 2L << Math.min(progress.repeats, MAX_BACKOFF_EXPONENT);
    return progress.waitingSince == null
        || state.hasElapsed(progress.waitingSince, state.retryInterval().multipliedBy(times));
  }

  /** The members that do not have the log up to {@code index} yet. */
  SortedSet<NodeName> behind(long index) {
    SortedSet<NodeName> behind = new TreeSet<>();
    members.forEach((member, progress) -> {
      if (progress.match < index) {
        behind.add(member);
      }
    });
    if (state.log.durable() < index) {
      behind.add(state.self);
    }
    return behind;
  }
}
