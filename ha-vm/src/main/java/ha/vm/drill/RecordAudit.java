package ha.vm.drill;

import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.job.DrillDetail;
import ha.model.job.DrillDetail.GuestPosition;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Compares what the guest has acknowledged with what it finds at its next boot. Thread-safe. */
final class RecordAudit {
  private final Set<Integer> endedBoots = new HashSet<>();
  private Optional<GuestPosition> position;
  private Optional<MonoTime> heard = Optional.empty();
  private Optional<String> violation = Optional.empty();
  private Duration longestGap = Duration.ZERO;
  private int requiredUpTo = Integer.MAX_VALUE;

  /** {@code earlier} is from the previous test, so that no restart goes unnoticed. */
  RecordAudit(Optional<GuestPosition> earlier) {
    position = earlier;
  }

  synchronized void accept(DrillGuest.Acknowledgment next, MonoTime now) {
    if (endedBoots.contains(next.boot())) {
      violation = Optional.of("two copies of the test VM were writing at the same time");
      return;
    }
    position
        .filter(last -> last.boot() != next.boot())
        .ifPresent(last -> {
          endedBoots.add(last.boot());
          int required = Math.min(last.record(), requiredUpTo);
          if (next.firstMissing() <= required) {
            violation =
                Optional.of(
                    "data was lost: the guest had written %d records, but record %d is missing"
                        .formatted(required, next.firstMissing()));
          }
        });
    heard.ifPresent(before -> longestGap = Durations.max(longestGap, now.since(before)));
    heard = Optional.of(now);
    position = Optional.of(new GuestPosition(next.boot(), next.record()));
  }

  /** A backup begins, and its restore may drop all later records. */
  synchronized void markBackup() {
    requiredUpTo = position.orElseThrow().record();
  }

  synchronized boolean hasWrittenAfter(MonoTime time) {
    return heard.filter(time::before).isPresent();
  }

  synchronized boolean hasRestarted() {
    return !endedBoots.isEmpty();
  }

  synchronized DrillDetail.DrillResult result(Optional<String> prediction) throws IOException {
    if (violation.isPresent()) {
      throw new IOException(violation.get());
    }
    return new DrillDetail.DrillResult(
        longestGap.truncatedTo(ChronoUnit.MILLIS), hasRestarted(), prediction, position);
  }
}
