package ha.core.controller.leader;

import ha.model.MonoTime;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import java.time.Duration;
import java.util.Optional;

/**
 * Guarantees progress under constant change. A plan is normally recomputed if the cluster state
 * changed while it was computed. After a time limit it is used anyway, unless the configuration,
 * overrides or membership have changed.
 */
final class ReplanLimit {
  private static final Duration LONGEST = Duration.ofSeconds(2);

  private Optional<MonoTime> wantedSince = Optional.empty();
  private ClusterRecord ground = ClusterRecord.EMPTY;

  /** Call this when a new plan is needed. */
  void wanted(MonoTime now) {
    wantedSince = wantedSince.or(() -> Optional.of(now));
  }

  /** Call this when a plan is requested from this cluster state. */
  void asked(ClusterRecord record) {
    ground = record;
  }

  /** Call this when a plan is executed. */
  void over() {
    wantedSince = Optional.empty();
  }

  /** Whether new reports must wait until a plan is executed. */
  boolean isTooLong(MonoTime now) {
    return wantedSince.filter(since -> now.since(since).compareTo(LONGEST) >= 0).isPresent();
  }

  /** Whether the computed plan may be used although it lacks the latest changes. */
  boolean acceptsStalePlan(ClusterRecord record, MonoTime now) {
    return isTooLong(now)
        && record.overrides().equals(ground.overrides())
        && record.nodes().equals(ground.nodes())
        && record.revision().map(Revision::number).equals(ground.revision().map(Revision::number));
  }
}
