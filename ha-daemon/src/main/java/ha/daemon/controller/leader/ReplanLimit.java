package ha.daemon.controller.leader;

import ha.model.MonoTime;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import java.time.Duration;
import java.util.Optional;

/**
 * Sees to it that plans are carried out, however much changes all the time. Whatever is recorded
 * while a plan is made may contradict it, so the next one is made at once; but after a while one is
 * used all the same, unless what people want, or who takes part, has changed.
 */
final class ReplanLimit {
  private static final Duration LONGEST = Duration.ofSeconds(2);

  private Optional<MonoTime> wantedSince = Optional.empty();
  private ClusterRecord ground = ClusterRecord.EMPTY;

  /** Another plan is needed. */
  void wanted(MonoTime now) {
    wantedSince = wantedSince.or(() -> Optional.of(now));
  }

  /** It is being made from this record. */
  void asked(ClusterRecord record) {
    ground = record;
  }

  /** A plan is being carried out. */
  void over() {
    wantedSince = Optional.empty();
  }

  /** Whether what happens now has to wait until a plan is carried out. */
  boolean isTooLong(MonoTime now) {
    return wantedSince.filter(since -> now.since(since).compareTo(LONGEST) >= 0).isPresent();
  }

  /** Whether the plan that has been made is good enough, though it knows nothing of the newest. */
  boolean makesDo(ClusterRecord record, MonoTime now) {
    return isTooLong(now)
        && record.overrides().equals(ground.overrides())
        && record.nodes().equals(ground.nodes())
        && record.revision().map(Revision::number).equals(ground.revision().map(Revision::number));
  }
}
