package ha.backup.offsite;

import ha.backup.offsite.PullHistory.PullArrival;
import ha.backup.restic.CheckCycle;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The backups that an off-site copy keeps of each VM, volume or node. The source may be hostile, so
 * its times are not used, and no backup displaces an earlier one of the same period. Only periods
 * with an arrival count, and in the order of the pulls. A jump of the clock therefore counts as one
 * period, however far it goes. The periods are in UTC.
 *
 * @param daily keeps all arrivals of this many days; at least one
 * @param weekly keeps the first pull of each of this many weeks; likewise for months
 */
public record OffsiteRetention(int daily, int weekly, int monthly) {
  public static final OffsiteRetention DEFAULT = new OffsiteRetention(14, 8, 12);

  private static final int MAX_CHECK_DAYS = 30;

  /** The backups of one subject that one pull has copied. */
  private record SubjectArrival(LocalDate day, List<StoredBackup> backups) {}

  /**
   * The check must reach new data while the copy still has a backup from before its arrival, so a
   * short retention gives a short cycle.
   */
  CheckCycle checkCycle() {
    int days = Math.max(daily - 1, Math.max(7 * (weekly - 1), 28 * (monthly - 1)));
    return new CheckCycle(Math.clamp(days, 1, MAX_CHECK_DAYS), ZoneOffset.UTC);
  }

  /** A backup without an arrival does not expire. */
  List<StoredBackup> expired(PullHistory history, List<StoredBackup> backups) {
    Set<StoredBackup> expired = new HashSet<>();
    for (List<SubjectArrival> arrivals : bySubject(history, backups).values()) {
      List<SubjectArrival> kept = new ArrayList<>();
      periods(arrivals, Math.max(1, daily), day -> day).forEach(kept::addAll);
      periods(arrivals, weekly, day -> day.with(ChronoField.DAY_OF_WEEK, 1))
          .forEach(week -> kept.add(week.getFirst()));
      periods(arrivals, monthly, YearMonth::from).forEach(month -> kept.add(month.getFirst()));
      arrivals.forEach(arrival -> expired.addAll(arrival.backups()));
      kept.forEach(arrival -> arrival.backups().forEach(expired::remove));
      arrivals.reversed().stream()
          .map(arrival -> arrival.backups().stream().filter(OffsiteRetention::isFull).toList())
          .filter(full -> !full.isEmpty())
          .findFirst()
          .ifPresent(newestFull -> newestFull.forEach(expired::remove));
    }
    Set<String> needed = new HashSet<>();
    backups.stream()
        .filter(backup -> !expired.contains(backup) && !isFull(backup))
        .forEach(backup -> needed.addAll(backup.snapshots()));
    return backups.stream()
        .filter(expired::contains)
        .filter(
            backup -> !isFull(backup) || backup.snapshots().stream().noneMatch(needed::contains))
        .toList();
  }

  private static boolean isFull(StoredBackup backup) {
    return backup.differential().isEmpty();
  }

  private static Map<BackupSubject, List<SubjectArrival>> bySubject(
      PullHistory history, List<StoredBackup> backups) {
    Map<String, StoredBackup> byId = new HashMap<>();
    backups.forEach(backup -> byId.put(backup.id(), backup));
    Map<BackupSubject, List<SubjectArrival>> arrivals = new LinkedHashMap<>();
    for (PullArrival pull : history.pulls()) {
      LocalDate day = LocalDate.ofInstant(pull.time(), ZoneOffset.UTC);
      pull.backups().stream()
          .flatMap(id -> Optional.ofNullable(byId.get(id)).stream())
          .collect(Collectors.groupingBy(backup -> withoutVmName(backup.subject())))
          .forEach((subject, its) ->
              arrivals
                  .computeIfAbsent(subject, _ -> new ArrayList<>())
                  .add(new SubjectArrival(day, its)));
    }
    return arrivals;
  }

  /** A renamed VM remains the same subject. */
  private static BackupSubject withoutVmName(BackupSubject subject) {
    return subject.kind() == SubjectKind.VM
        ? new BackupSubject(SubjectKind.VM, "", subject.source())
        : subject;
  }

  /** The last {@code count} sequences of arrivals that are in the same period. */
  private static List<List<SubjectArrival>> periods(
      List<SubjectArrival> arrivals, int count, Function<LocalDate, ?> period) {
    List<List<SubjectArrival>> all = new ArrayList<>();
    for (SubjectArrival arrival : arrivals) {
      if (all.isEmpty()
          || !period.apply(all.getLast().getLast().day()).equals(period.apply(arrival.day()))) {
        all.add(new ArrayList<>());
      }
      all.getLast().add(arrival);
    }
    return all.subList(Math.max(0, all.size() - count), all.size());
  }
}
