package ha.membership.agreement;

import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Schedules and builds this node's heartbeats. */
final class HeartbeatSender {
  /** Heartbeats per detection timeout to an unreachable node that this node does not watch. */
  private static final int CALLS = 4;

  private final AgreementState state;
  private final TreeMap<Long, Sent> sent = new TreeMap<>();
  private final TreeSet<NodeName> owed = new TreeSet<>();
  private final TreeMap<NodeName, Long> counts = new TreeMap<>();
  private long seq;
  private MonoTime dueAt;
  private MonoTime calledAt;

  /** The send time, term and announced lease of a heartbeat. */
  record Sent(MonoTime at, Term term, Duration lease) {}

  HeartbeatSender(AgreementState state) {
    this.state = state;
    this.dueAt = state.now;
    this.calledAt = state.now;
  }

  /** The sequence number of the latest heartbeat. */
  long seq() {
    return seq;
  }

  MonoTime dueAt() {
    return dueAt;
  }

  /** The heartbeat with that sequence number; empty if it has expired. */
  Optional<Sent> sent(long number) {
    return Optional.ofNullable(sent.get(number));
  }

  /** Discards the previous incarnation's heartbeats, so that their echoes are ignored. */
  void reset() {
    sent.clear();
  }

  /** Schedules an immediate heartbeat to the node. */
  void sendSoon(NodeName node) {
    owed.add(node);
  }

  /** Sends the heartbeats that are due. */
  void send() {
    dueAt = dueAt.min(state.now.plus(state.hubs.interval()));
    boolean due = !state.now.before(dueAt);
    boolean any = due || state.beatSoon || !owed.isEmpty();
    if (!any || state.needsNewIncarnation || state.awaitingFence.isSilent()) {
      return;
    }
    if (due || state.hubs.areAll()) {
      dueAt = state.now.plus(state.hubs.interval());
    }
    seq++;
    sent.put(
        seq,
        new Sent(
            state.now,
            state.role.isBound() ? state.role.term() : Term.NONE,
            state.settings.lease()));
    Duration old = state.settings.detection().plus(state.settings.detection());
    while (state.now.since(sent.firstEntry().getValue().at).compareTo(old) > 0) {
      sent.pollFirstEntry();
    }
    boolean leads = state.leaderTerm != null && state.role.mayAct(state.now);
    Duration authority = leads ? state.role.leaseUntil().since(state.now) : Duration.ofNanos(-1);
    if (state.hubs.areAll()) {
      PeerMessage.Beat beat =
          beat(authority, echoes(state.others()), state.detector.hears(), Optional.empty());
      state.out.add(new AgreementEffect.Beat(Optional.empty(), state.incarnation, beat));
    } else {
      sendOneByOne(due, authority);
    }
    state.beatSoon = false;
    owed.clear();
  }

  private void sendOneByOne(boolean due, Duration authority) {
    boolean calls = due && state.hasElapsed(calledAt, state.settings.detection().dividedBy(CALLS));
    calledAt = calls ? state.now : calledAt;
    TreeSet<NodeName> misses = new TreeSet<>(state.others());
    misses.removeIf(state.detector::alive);
    state.role.leader().filter(state.detector::isSilent).ifPresent(misses::add);
    boolean hub = state.hubs.includeSelf();
    for (NodeName node : state.others()) {
      boolean watched = state.hubs.watch(node) && state.detector.of(node).beat != null;
      boolean asks = watched || !state.detector.isIdle(node);
      boolean turn = watched ? due || state.beatSoon : misses.contains(node) ? calls : due && asks;
      if (turn || owed.contains(node)) {
        long count = counts.merge(node, 1L, Long::sum);
        PeerMessage.Beat beat =
            beat(
                authority,
                echoes(Collections.singleton(node)),
                Collections.emptySortedSet(),
                Optional.of(new PeerMessage.Personal(count, hub, asks, misses)));
        state.out.add(new AgreementEffect.Beat(Optional.of(node), state.incarnation, beat));
      }
    }
  }

  private SortedMap<NodeName, PeerMessage.Echo> echoes(Iterable<NodeName> of) {
    SortedMap<NodeName, PeerMessage.Echo> echoes = new TreeMap<>();
    for (NodeName node : of) {
      FailureDetector.Peer peer = state.detector.of(node);
      if (peer.beat != null) {
        echoes.put(node, new PeerMessage.Echo(peer.incarnation, peer.beat.seq()));
      }
    }
    return echoes;
  }

  private PeerMessage.Beat beat(
      Duration authority,
      SortedMap<NodeName, PeerMessage.Echo> echoes,
      SortedSet<NodeName> hears,
      Optional<PeerMessage.Personal> personal) {
    return new PeerMessage.Beat(
        seq,
        state.meta.promised(),
        state.role.leader(),
        state.role.leaderIncarnation(),
        state.role.advertisedRole(),
        state.log.last(),
        state.log.commit(),
        state.fencingPriority,
        state.twoNodes.rank(),
        state.disk.isHealthy(),
        state.shutdown.leaving(),
        state.meta.lastMan().isPresent(),
        authority,
        state.settings.lease(),
        echoes,
        hears,
        Optional.of(state.formats.own()),
        personal);
  }
}
