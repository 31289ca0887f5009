package ha.membership.agreement;

import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Handles a clean shutdown. The leaving node announces it in every heartbeat and never acts again
 * in this incarnation. It keeps replicating the log while the leader records the shutdown. Each
 * peer sends {@code Farewell} once the entry is committed. In a two-node cluster, the peer first
 * writes its last-man record.
 *
 * <pre>
 * from     to       when
 * here     leaving  the controller has stopped all resources and requests the shutdown
 * leaving  left     a peer sends Farewell
 *                   this is the last node, and the shutdown is recorded or no term can record it
 *                   three detection timeouts have passed, whether or not the shutdown is recorded
 * </pre>
 */
final class CleanShutdown {
  private static final int TIMEOUT_FACTOR = 3;

  private final AgreementState state;
  private boolean leaving;
  private boolean left;
  private MonoTime since;

  CleanShutdown(AgreementState state) {
    this.state = state;
    this.since = state.now;
  }

  boolean leaving() {
    return leaving;
  }

  void request() {
    if (!leaving) {
      leaving = true;
      since = state.now;
      state.beatSoon = true;
    }
  }

  void upkeep() {
    LeaderTerm leaderTerm = state.leaderTerm;
    if (leaderTerm != null && leaderTerm.open()) {
      record(leaderTerm);
    }
    if (!leaving || left) {
      return;
    }
    boolean recorded =
        state.log.committedMembership().isOneOf(state.self, state.incarnation, Standing.LEFT);
    boolean last =
        state.twoNodes.other().isEmpty()
            ? state.electorate().voters().size() <= 1
            : state.meta.lastMan().isPresent() && state.disk.durableMeta().lastMan().isPresent();
    // A leaving node joins no new term, so nobody can record the shutdown of one between two terms.
    if (last && (recorded || state.role.isFree())) {
      leave(recorded, "this was the last node online");
    } else if (state.hasElapsed(since, state.settings.detection().multipliedBy(TIMEOUT_FACTOR))) {
      leave(
          recorded,
          recorded
              ? "the shutdown was recorded but not acknowledged"
              : "no leader was available to record the shutdown");
    }
  }

  private void leave(boolean recorded, String detail) {
    left = true;
    // This daemon exits before the next heartbeat of a peer that is leaving too.
    for (NodeName node : state.others()) {
      Incarnation incarnation = state.latestIncarnation(node);
      if (state.twoNodes.announcedShutdown(node, incarnation) && state.detector.alive(node)) {
        acknowledge(node, incarnation);
      }
    }
    state.role.leave("left the cluster");
    state.out.add(new AgreementEffect.Left(recorded, detail));
  }

  /** Appends the announced shutdowns to the log, with the leader's own shutdown last. */
  private void record(LeaderTerm leaderTerm) {
    List<LedgerEntry> entries = new ArrayList<>();
    for (var member : leaderTerm.members().entrySet()) {
      NodeName node = member.getKey();
      Incarnation incarnation = member.getValue();
      if (!node.equals(state.self)
          && state.twoNodes.announcedShutdown(node, incarnation)
          && isUnrecorded(node, incarnation)) {
        entries.addAll(shutdownOf(node, incarnation, leaderTerm));
      }
    }
    if (leaving && isUnrecorded(state.self, state.incarnation)) {
      entries.addAll(shutdownOf(state.self, state.incarnation, leaderTerm));
    }
    if (!entries.isEmpty()) {
      leaderTerm.record(entries);
    }
  }

  private List<LedgerEntry> shutdownOf(NodeName node, Incarnation incarnation, LeaderTerm term) {
    Map<NodeName, Incarnation> staying = new TreeMap<>(term.members());
    staying
        .entrySet()
        .removeIf(member ->
            member.getKey().equals(state.self)
                ? leaving
                : state.twoNodes.announcedShutdown(member.getKey(), member.getValue()));
    List<LedgerEntry> entries = new ArrayList<>();
    state.tieBreaker.beforeShutdownOf(node, incarnation, staying).ifPresent(entries::add);
    entries.add(new LedgerEntry.NodeLeft(state.wall, node, incarnation));
    return entries;
  }

  private boolean isUnrecorded(NodeName node, Incarnation incarnation) {
    return state.log.tailMembership().isOneOf(node, incarnation, Standing.MEMBER);
  }

  /** Acknowledges a peer's shutdown once it is durably recorded. */
  void acknowledge(NodeName from, Incarnation incarnation) {
    if (!state.log.committedMembership().isOneOf(from, incarnation, Standing.LEFT)) {
      return;
    }
    boolean written = state.disk.durableMeta().lastMan().isPresent();
    if (!state.twoNodes.isOther(from) || written) {
      state.send(from, new PeerMessage.Farewell(incarnation));
    }
  }

  void farewell(PeerMessage.Farewell message) {
    if (leaving && !left && message.incarnation().equals(state.incarnation)) {
      leave(true, "the other nodes acknowledged the shutdown");
    }
  }
}
