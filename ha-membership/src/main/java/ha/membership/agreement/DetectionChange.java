package ha.membership.agreement;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import ha.model.definition.DetectionBounds;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Each node goes by another detection when it hears that this is committed, so for a moment they
 * differ, and for good if they are cut just then. Leases do not mind, for each is as long as the
 * beat said that it stems from. Here is what else has to allow for it.
 */
final class DetectionChange {
  /** Fence delays after which every rank has had its turn. */
  private static final int ALL_RANKS = 3;

  private final AgreementState state;

  /** Who has committed the log up to here goes by the same times as this node. */
  private long changedAt;

  /** When one who has not has had its turn, at the latest. */
  private Duration formerTurnsEnd = Duration.ZERO;

  /** The settings in the newest format. The lease in an older format may be shorter. */
  private ClusterSettings configured;

  DetectionChange(AgreementState state) {
    this.state = state;
    this.configured = state.settings;
    state.settings = active();
  }

  private ClusterSettings active() {
    return state.journal.committedMembership().format() < Build.AUTOMATIC_LEASE
        ? configured.withLeaseOfFormat4()
        : configured;
  }

  /** Follows a change of the format, whether it came with a log entry or with a snapshot. */
  void upkeep() {
    if (!active().lease().equals(state.settings.lease())) {
      take(configured);
    }
  }

  void take(ClusterSettings next) {
    configured = next;
    ClusterSettings settings = active();
    boolean otherDetection = !settings.detection().equals(state.settings.detection());
    boolean otherDelay =
        !settings.fenceDelay().equals(state.settings.fenceDelay())
            || !settings.fenceDelayInFormat4().equals(state.settings.fenceDelayInFormat4());
    if (otherDetection || otherDelay) {
      changedAt = state.journal.commit();
      formerTurnsEnd = turnsEnd();
      // Until the peer hears that this node has changed too, a split delays the fence.
      state.beatSoon = true;
    }
    if (otherDetection || !settings.lease().equals(state.settings.lease())) {
      state.say(
          "The failure detection timeout is now %s, and the membership lease is %s."
              .formatted(Durations.text(settings.detection()), Durations.text(settings.lease())));
    }
    Duration interval = longestInterval();
    state.settings = settings;
    state.hubs.upkeep();
    if (longestInterval().compareTo(interval) < 0) {
      // Beats were seldom, and are for so long yet where this is not known: no silence counts.
      state.resumedAt = state.now.plus(interval.multipliedBy(2));
      state.beatSoon = true;
    }
  }

  private Duration longestInterval() {
    return state.hubs.areAll() ? state.settings.heartbeat() : state.hubs.longestInterval();
  }

  /** A new format may change the default fence delay and the turns. */
  void formatRaised(long index) {
    changedAt = Math.max(changedAt, index);
  }

  /** What others may go by already: nothing is committed that is not in this log. */
  private Stream<Duration> coming() {
    return state.journal.pending().stream()
        .flatMap(one ->
            one.entry() instanceof LedgerEntry.DetectionReviewed review
                ? Stream.of(review.to())
                : Stream.empty())
        .filter(detection -> !detection.equals(state.settings.detection()));
  }

  /**
   * The longest lease that a previous incarnation of this node may have granted. Other nodes may
   * already use an entry that this node does not know to be committed.
   */
  Duration formerLease() {
    Stream<Duration> applied =
        state.journal.pending().stream()
            .flatMap(one ->
                one.entry() instanceof LedgerEntry.DefinitionsApplied next
                    ? state.config.leases().apply(next.yaml()).stream()
                    : Stream.empty());
    return Stream.of(Stream.of(configured.lease()), coming().map(DetectionBounds::leaseOf), applied)
        .flatMap(leases -> leases)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /**
   * Of two nodes: how much later this one takes the loss of the other to have been. Ranks tell two
   * apart only if they count from the same moment. So who cannot be sure that both have the same
   * detection counts from after the longest that there can be, and after all turns of one that is
   * sure. Where the two really differ, at least the one that has changed is not sure.
   */
  Duration doubt(NodeName other) {
    boolean behind = state.peers.says(other, beat -> beat.commit() < changedAt);
    ClusterSettings settings = state.settings;
    // The leader is the first to know of a commit, so its own pending entries leave no doubt.
    boolean led = state.journal.tailMembership().leader().equals(Optional.of(state.self));
    boolean expects = !led && settings.range().leaveChoice() && coming().findAny().isPresent();
    if (!behind && !expects) {
      return Duration.ZERO;
    }
    Duration end = turnsEnd();
    return (behind && formerTurnsEnd.compareTo(end) > 0 ? formerTurnsEnd : end)
        .minus(settings.detection());
  }

  /** So long after a cut every rank has had its turn, whatever detection is chosen. */
  private Duration turnsEnd() {
    return state.settings.range().most().plus(state.fenceDelay().multipliedBy(ALL_RANKS));
  }
}
