package ha.core;

import ha.api.MetricFacts.Counts;
import ha.model.MonoTime;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts events for the metrics while this daemon runs. */
final class MetricCounters {
  private static final Pattern CAPITAL = Pattern.compile("(?<=.)(?=[A-Z])");

  /** The metric label of each entry type, except those that users never see. */
  private static final Map<Class<?>, String> KINDS =
      Arrays.stream(LedgerEntry.class.getPermittedSubclasses())
          .filter(kind -> !kind.equals(LedgerEntry.AttributeChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.ConsoleChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.ServicesChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.JobChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VolumeChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VmOperationChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VmOperationEnded.class))
          .filter(kind -> !kind.equals(LedgerEntry.ImageChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VmChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.BackupChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.RepositoryChanged.class))
          .collect(
              Collectors.toMap(
                  kind -> kind, MetricCounters::name, (a, _) -> a, LinkedHashMap::new));

  private final Instant began;

  /** True from the first new entry on, even if the clock is set back later. */
  private boolean replayed;

  private final TreeMap<String, Long> history = new TreeMap<>();
  private final TreeMap<Long, MonoTime> asked = new TreeMap<>();
  private long decisions;
  private Duration deciding = Duration.ZERO;

  /**
   * @param began entries before this time are replayed from disk and not counted
   */
  MetricCounters(Instant began) {
    this.began = began;
    // Start at 0, because Prometheus sees no increase in a counter that first appears as 1.
    KINDS.values().forEach(kind -> history.put(kind, 0L));
  }

  void committed(LedgerEntry entry) {
    String kind = KINDS.get(entry.getClass());
    replayed |= !entry.at().isBefore(began);
    if (kind != null && replayed) {
      history.merge(kind, 1L, Long::sum);
    }
  }

  /** Converts {@code NodeLost} to {@code node-lost}. */
  private static String name(Class<?> kind) {
    return CAPITAL.matcher(kind.getSimpleName()).replaceAll("-").toLowerCase(Locale.ROOT);
  }

  /** Records that a plan was requested. */
  void planRequested(long number, MonoTime now) {
    asked.put(number, now);
  }

  /** Records a finished plan. Earlier requests will no longer be answered. */
  void planComputed(long number, MonoTime now) {
    MonoTime since = asked.get(number);
    if (since != null) {
      decisions++;
      deciding = deciding.plus(now.since(since));
    }
    asked.headMap(number, true).clear();
  }

  Counts counts() {
    return new Counts(history, decisions, deciding);
  }
}
