package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The pending and delivered alerts of one recipient. Every node has a copy. Copies can be merged
 * repeatedly and in any order, so a new sender continues where the previous one stopped.
 *
 * @param pending the undelivered alerts, oldest first
 * @param done for each source, the latest alert that was delivered or dropped; all earlier ones are
 *     finished too
 * @param told the last state that was reported for each problem
 * @param dropped the number of alerts whose delivery was abandoned
 */
public record Mailbox(
    List<Alert> pending, SortedMap<String, Mark> done, SortedMap<String, Said> told, long dropped) {
  public static final Mailbox EMPTY = new Mailbox(List.of(), new TreeMap<>(), new TreeMap<>(), 0);

  /** The maximum number of pending alerts, of tracked sources, and of tracked problems. */
  public static final int MAX_ENTRIES = 500;

  /** How far the clock of a witness may be ahead. */
  private static final Duration SKEW = Duration.ofDays(1);

  private static final Comparator<Alert> OLDEST_FIRST =
      Comparator.comparing(Alert::at)
          .thenComparing(alert -> alert.id().source())
          .thenComparingLong(alert -> alert.id().number());

  public Mailbox {
    pending = List.copyOf(pending);
    done = FixedMap.copyOf(done);
    told = FixedMap.copyOf(told);
  }

  /** The number and creation time of a source's latest finished alert. */
  public record Mark(long number, Instant at) {
    private Mark later(Mark other) {
      return other.number > number ? other : this;
    }
  }

  /** The latest alert about a problem. {@code count} orders alerts, because clocks can differ. */
  public record Said(long count, Alert alert) {
    private Said later(Said other) {
      int order =
          other.count == count
              ? OLDEST_FIRST.compare(other.alert, alert)
              : Long.compare(other.count, count);
      return order > 0 ? other : this;
    }
  }

  /** Queues the alerts that are not already queued or finished. */
  public Mailbox with(List<Alert> alerts) {
    List<Alert> all = undone(Stream.concat(pending.stream(), alerts.stream()), done);
    return new Mailbox(fitting(all), done, told, dropped + Math.max(0, all.size() - MAX_ENTRIES));
  }

  /** Queues an alert, and records it as the latest state of its problem. */
  public Mailbox saying(Alert alert) {
    SortedMap<String, Said> all = new TreeMap<>(told);
    all.merge(alert.about(), new Said(1, alert), (last, _) -> new Said(last.count + 1, alert));
    return new Mailbox(pending, done, remembered(all), dropped).with(List.of(alert));
  }

  /** The reported problems that are not resolved. */
  public List<Alert> open() {
    return told.values().stream().map(Said::alert).filter(alert -> !alert.over()).toList();
  }

  /** Removes delivered alerts from the queue. */
  public Mailbox delivered(Collection<Alert> alerts) {
    return without(alerts::contains, 0);
  }

  /** Removes the matching alerts from the queue, and counts them as dropped. */
  public Mailbox givenUp(Predicate<Alert> which) {
    return without(which, pending.stream().filter(which).count());
  }

  private Mailbox without(Predicate<Alert> which, long lost) {
    SortedMap<String, Mark> marks = new TreeMap<>(done);
    pending.stream()
        .filter(which)
        .forEach(a -> marks.merge(a.id().source(), new Mark(a.id().number(), a.at()), Mark::later));
    return new Mailbox(
        undone(pending.stream(), marks),
        newest(marks, Comparator.comparing(Mark::at)),
        told,
        dropped + lost);
  }

  public Mailbox merged(Mailbox other) {
    SortedMap<String, Mark> marks = new TreeMap<>(done);
    other.done.forEach((source, mark) -> marks.merge(source, mark, Mark::later));
    SortedMap<String, Said> words = new TreeMap<>(told);
    other.told.forEach((about, said) -> words.merge(about, said, Said::later));
    return new Mailbox(
        fitting(undone(Stream.concat(pending.stream(), other.pending.stream()), marks)),
        newest(marks, Comparator.comparing(Mark::at)),
        remembered(words),
        Math.max(dropped, other.dropped));
  }

  /**
   * Filters a mailbox from a witness, which may be compromised. Keeps only the problems that the
   * witness itself found. They must have plausible times, and no details, because details become
   * environment variables of an alert agent.
   */
  public Mailbox ofWitness(NodeName witness, Instant now) {
    Predicate<String> own = source -> source.startsWith(witness + " ");
    Predicate<Instant> possible = at -> at.isAfter(Instant.EPOCH) && at.isBefore(now.plus(SKEW));
    Predicate<Alert> found =
        alert ->
            own.test(alert.id().source())
                && alert.ofProblem()
                && !alert.over()
                && alert.details().isEmpty()
                && possible.test(alert.at())
                && possible.test(alert.since());
    SortedMap<String, Mark> marks = new TreeMap<>(done);
    marks
        .entrySet()
        .removeIf(mark -> !own.test(mark.getKey()) || !possible.test(mark.getValue().at));
    SortedMap<String, Said> words = new TreeMap<>(told);
    words.values().removeIf(said -> !found.test(said.alert));
    return new Mailbox(pending.stream().filter(found).toList(), marks, words, 0);
  }

  private static List<Alert> undone(Stream<Alert> alerts, SortedMap<String, Mark> marks) {
    Set<Alert.Serial> seen = new HashSet<>();
    return alerts
        .filter(alert -> seen.add(alert.id()))
        .filter(alert -> {
          Mark mark = marks.get(alert.id().source());
          return mark == null || alert.id().number() > mark.number();
        })
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /** If there are too many alerts, drops the least severe ones, oldest first. */
  private static List<Alert> fitting(List<Alert> alerts) {
    return alerts.stream()
        .sorted(Comparator.comparing(Alert::kind).thenComparing(OLDEST_FIRST.reversed()))
        .limit(MAX_ENTRIES)
        .sorted(OLDEST_FIRST)
        .toList();
  }

  /** Also keeps resolved problems, because a node that was offline still considers them open. */
  private static SortedMap<String, Said> remembered(SortedMap<String, Said> words) {
    return newest(
        words,
        Comparator.comparing((Said said) -> !said.alert.over())
            .thenComparing(Said::alert, OLDEST_FIRST));
  }

  private static <T> SortedMap<String, T> newest(SortedMap<String, T> all, Comparator<T> order) {
    SortedMap<String, T> kept = new TreeMap<>();
    all.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(order.reversed()))
        .limit(MAX_ENTRIES)
        .forEach(entry -> kept.put(entry.getKey(), entry.getValue()));
    return kept;
  }
}
