package ha.backup.restic;

import ha.model.backup.RepositoryStatus.PartRead;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The order in which a repository is read to find damaged data. One part is due on each day, also
 * on a day without a check. No backup may expire while a part is overdue (S19).
 */
public record CheckCycle(int parts, ZoneId zone) {
  /**
   * The parts to read now, in order. The time of each is on the day on which it was due, so a check
   * that is interrupted can store the last part that it has read, and continue from there.
   *
   * @param last absent if nothing is known about the data, which makes all parts overdue
   */
  public List<PartRead> overdue(Optional<PartRead> last, Instant now) {
    int count = last.map(read -> (int) Math.min(parts, daysBetween(read.at(), now))).orElse(parts);
    PartRead end = new PartRead(now, last.map(PartRead::part).orElse(0) + count);
    return IntStream.range(0, count).mapToObj(i -> before(end, count - 1 - i)).toList();
  }

  /** The part that was due this many days before another one. */
  public PartRead before(PartRead read, int days) {
    return new PartRead(
        read.at().atZone(zone).minusDays(days).toInstant(),
        Math.floorMod(read.part() - 1 - days, parts) + 1);
  }

  /** A clock that was ahead must not suspend the checks. */
  private long daysBetween(Instant one, Instant other) {
    return Math.abs(
        ChronoUnit.DAYS.between(LocalDate.ofInstant(one, zone), LocalDate.ofInstant(other, zone)));
  }
}
