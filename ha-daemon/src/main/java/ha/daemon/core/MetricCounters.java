package ha.daemon.core;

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

/** Counts, for metrics, what happens while this daemon runs. */
final class MetricCounters {
  private static final Pattern CAPITAL = Pattern.compile("(?<=.)(?=[A-Z])");

  /** What entries are called, but for those that nobody reads of. */
  private static final Map<Class<?>, String> KINDS =
      Arrays.stream(LedgerEntry.class.getPermittedSubclasses())
          .filter(kind -> !kind.equals(LedgerEntry.AttributeChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.ServicesChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.JobChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VolumeChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VmOperationChanged.class))
          .filter(kind -> !kind.equals(LedgerEntry.VmOperationEnded.class))
          .filter(kind -> !kind.equals(LedgerEntry.VmChanged.class))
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
   * @param began what happened before, and is read from the disk, does not count
   */
  MetricCounters(Instant began) {
    this.began = began;
    // From the first scrape on, for what appears with a 1 is no increase to Prometheus.
    KINDS.values().forEach(kind -> history.put(kind, 0L));
  }

  void committed(LedgerEntry entry) {
    String kind = KINDS.get(entry.getClass());
    replayed |= !entry.at().isBefore(began);
    if (kind != null && replayed) {
      history.merge(kind, 1L, Long::sum);
    }
  }

  /** {@code node-lost} of a {@code NodeLost}. */
  private static String name(Class<?> kind) {
    return CAPITAL.matcher(kind.getSimpleName()).replaceAll("-").toLowerCase(Locale.ROOT);
  }

  /** A plan is being made. */
  void asked(long number, MonoTime now) {
    asked.put(number, now);
  }

  /** It is made; whichever were asked for before come no more. */
  void decided(long number, MonoTime now) {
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
